package tern.harness;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import tern.checker.engine.IdleMessages;
import tern.checker.engine.StateGraph;
import tern.checker.engine.reflect.StructuralHash;

/// The figures of a sample of a search's states.
final class StateSample<S> {
  private static final int STATES = 1_000;

  /// A prime above the largest graph. Its multiples visit the states in a scattered order.
  private static final long STRIDE = 2_654_435_761L;

  final List<S> states = new ArrayList<>();

  /// The hashes of the values of each [part][StateFields#forEach].
  private final Map<String, Set<Long>> values = new TreeMap<>();

  /// The largest [magnitudes][StateFields#magnitudes].
  final Map<String, Long> largest = new HashMap<>();

  /// Samples the first `count` states of a graph, as far as time allows.
  StateSample(StateGraph<S, ?> graph, int count, BooleanSupplier isTimeUp) {
    for (int i = 0; i < Math.min(count, STATES) && (i == 0 || !isTimeUp.getAsBoolean()); i++) {
      var state = graph.state(count - 1 - (int) (i * STRIDE % count));
      states.add(state);
      StateFields.forEach(
          state,
          (name, value) ->
              values
                  .computeIfAbsent(name, unused -> new HashSet<>())
                  .add(StructuralHash.hash(value)));
      StateFields.magnitudes(state).forEach((name, it) -> largest.merge(name, it, Math::max));
    }
  }

  /// Returns the parts with more than one value, and their numbers of values, largest first.
  List<Map.Entry<String, Integer>> mostVaried() {
    return values.entrySet().stream()
        .map(it -> Map.entry(it.getKey(), it.getValue().size()))
        .filter(it -> it.getValue() > 1)
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .toList();
  }

  /// Returns the mean number of messages in a state that their receivers would ignore.
  <M> double ignoredMessages(ActorSystem<M> system, BooleanSupplier isTimeUp) {
    return states.stream()
        .takeWhile(unused -> !isTimeUp.getAsBoolean())
        .mapToLong(it -> ignoredIn(system, it))
        .average()
        .orElse(0);
  }

  @SuppressWarnings("unchecked") // the states of actors are worlds
  private static <M> long ignoredIn(ActorSystem<M> system, Object state) {
    var world = (World<M>) state;
    return world.messages().stream()
        .filter(
            mail -> IdleMessages.isIgnored(system, mail.to().node(), world.node(mail.to()), mail))
        .count();
  }
}
