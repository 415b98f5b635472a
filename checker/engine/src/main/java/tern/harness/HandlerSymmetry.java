package tern.harness;

import static java.util.stream.Collectors.toUnmodifiableSet;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.CurrentViolations;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.checker.engine.store.Interner;
import tern.checker.engine.store.PagedArray;

/// Tests that renaming the arguments of a handler renames its results, and changes nothing else.
/// From each call, the test applies the generators of the symmetry until no new call arises, and so
/// covers every renaming. Thread-safe.
final class HandlerSymmetry<M> {
  /// The most calls and outcomes that the test of one call may compute.
  private static final int MOST_FOR_PROOF = 2_000;

  /// The corresponding limit once a test has reached the first, so that no proof is possible.
  private static final int MOST_FOR_SAMPLE = 50;

  private final ActorSystem<M> system;
  private final Actors<M> actors;
  private final List<Generator> generators;

  /// The arguments of calls. Twins are kept apart, as a handler may depend on a set's order.
  private final Interner<Object> values = Interner.ofStates().withTwins("a value", null);

  private final Set<Call> tested = ConcurrentHashMap.newKeySet();
  private volatile boolean cutShort;

  /// Whether a renaming has changed the order of a step's updates of a history variable.
  private volatile boolean reordered;

  /// A renaming, with the id that it has given to each id of [#values].
  private record Generator(UnaryOperator<Address> renaming, PagedArray<Integer> ids) {}

  /// A call, with the ids of the node's value and of its optional message or note.
  private record Call(int node, int value, int input) {}

  /// A move without its event, whose label need not be symmetric.
  ///
  /// @param effects the effects, in groups within which their order matters
  private record Outcome(
      Object next, int cost, Map<Object, List<Object>> effects, List<Object> notes) {
    Outcome withoutOrder() {
      return new Outcome(next, cost, effects, List.of());
    }
  }

  HandlerSymmetry(ActorSystem<M> system, List<UnaryOperator<Address>> generators) {
    this.system = system;
    this.actors = ActorNodes.of(system).actors;
    this.generators = generators.stream().map(it -> new Generator(it, new PagedArray<>())).toList();
  }

  boolean isProved() {
    return !cutShort && !reordered;
  }

  void test(int node, Object value, @Nullable Object input) {
    if (input instanceof HandlerContext.Failure) {
      return;
    }
    var first = new Call(node, values.number(value), values.number(Optional.ofNullable(input)));
    var results = new HashMap<Call, Set<Outcome>>();
    var waiting = new ArrayDeque<>(tested.contains(first) ? List.of() : List.of(first));
    var done = new ArrayList<Call>();
    int left = cutShort ? MOST_FOR_SAMPLE : MOST_FOR_PROOF;
    while (!waiting.isEmpty() && left > 0) {
      var call = waiting.remove();
      var own = results.computeIfAbsent(call, this::outcomes);
      for (var generator : generators) {
        var other = rename(call, generator);
        if (!results.containsKey(other)) {
          waiting.add(other);
        }
        var expected = AddressRenaming.rename(own, generator.renaming);
        requireSame(call, expected, other, results.computeIfAbsent(other, this::outcomes));
      }
      done.add(call);
      left -= 1 + own.size();
    }
    if (!waiting.isEmpty()) {
      cutShort = true;
    }
    tested.addAll(done);
  }

  private Call rename(Call call, Generator by) {
    boolean isActor = call.node < actors.addresses.size();
    int node = isActor ? by.renaming.apply(actors.addresses.get(call.node)).node() : call.node;
    return new Call(node, rename(call.value, by), rename(call.input, by));
  }

  private int rename(int id, Generator by) {
    return by.ids.get(
        id, () -> values.number(AddressRenaming.rename(values.value(id), by.renaming)));
  }

  private void requireSame(Call call, Set<Outcome> expected, Call other, Set<Outcome> actual) {
    if (expected.equals(actual)) {
      return;
    }
    reordered = true;
    if (!withoutOrder(expected).equals(withoutOrder(actual))) {
      throw SymmetryReduction.broken(system, "their steps differ", text(call), text(other));
    }
  }

  private static Set<Outcome> withoutOrder(Set<Outcome> outcomes) {
    return outcomes.stream().map(Outcome::withoutOrder).collect(toUnmodifiableSet());
  }

  @SuppressWarnings("unchecked") // an actor's input is a message
  private Set<Outcome> outcomes(Call call) {
    var value = (ActorState) values.value(call.value);
    var input = ((Optional<?>) values.value(call.input)).orElse(null);
    var result =
        CurrentViolations.outcome(() ->
            input == null
                ? system.moves(call.node, value)
                : call.node < actors.addresses.size()
                    ? system.receive(call.node, value, (Envelope<M>) input, 1)
                    : system.told(call.node, value, input));
    if (!(result instanceof List<?> moves)) {
      return Set.of(new Outcome(result, Move.FREE, Map.of(), List.of()));
    }
    var outcomes = new HashSet<Outcome>();
    moves.forEach(move -> outcomes.add(outcome((Move<?, ?, ?>) move)));
    return outcomes;
  }

  private Outcome outcome(Move<?, ?, ?> move) {
    var outcome = new Outcome(move.next(), move.cost(), new HashMap<>(), new ArrayList<>());
    for (var effect : move.effects()) {
      Object content =
          switch (effect) {
            case Effect.Send<?> it -> it.message();
            case Effect.Tell<?>(int node, HandlerContext.Failure it) -> it.thrown().getClass();
            default -> effect;
          };
      var group =
          content instanceof Envelope<?> it && actors.network == Link.Kind.FIFO ? it.to() : content;
      outcome.effects.computeIfAbsent(group, unused -> new ArrayList<>()).add(content);
      if (content instanceof Effect.Tell) {
        outcome.notes.add(content);
      }
    }
    return outcome;
  }

  private String text(Call call) {
    var input =
        ((Optional<?>) values.value(call.input))
            .map(it ->
                it instanceof Envelope<?> mail
                    ? " on receiving " + ValueFormat.text(mail.message()) + " from " + mail.from()
                    : " on observing " + ValueFormat.text(it));
    var state = ValueFormat.text(((ActorState) values.value(call.value)).state());
    return system.name(call.node) + " in state " + state + input.orElse("");
  }
}
