package tern.engine.reduce;

import static java.util.stream.Collectors.toUnmodifiableSet;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Effect;
import tern.checker.engine.Link;
import tern.checker.engine.Move;
import tern.engine.actors.ActorDeclarations;
import tern.engine.actors.ActorNodes;
import tern.engine.actors.ActorState;
import tern.engine.actors.DeferredFailure;
import tern.engine.moves.Interner;
import tern.engine.report.ValueFormat;
import tern.engine.store.PagedArray;
import tern.engine.system.CurrentViolations;
import tern.harness.ActorSystem;
import tern.harness.Address;
import tern.harness.Envelope;

/// Tests that renaming the arguments of a handler renames its results, and changes nothing else.
/// From each call, the test applies the generators of the symmetry until no new call arises, and so
/// covers every renaming. Thread-safe.
final class HandlerSymmetry<M> {
  /// The maximum number of calls and outcomes that the test of one call may compute.
  private static final int MAX_WORK_FOR_PROOF = 2_000;

  /// The lower maximum that applies once a test was cut short, so that no proof is possible.
  private static final int MAX_WORK_FOR_SAMPLE = 50;

  private final ActorSystem<M> system;
  private final ActorDeclarations<M> actors;
  private final List<Generator> generators;

  /// The arguments of calls. Values that are equal but distinguishable are kept apart, as a handler
  /// may depend on a set's order.
  private final Interner<Object> values = Interner.separating();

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
  /// @param notes the notes to history variables, in order
  private record Outcome(
      Object next, int cost, Map<Object, List<Object>> effects, List<Object> notes) {
    Outcome withoutOrder() {
      return new Outcome(next, cost, effects, List.of());
    }
  }

  HandlerSymmetry(ActorSystem<M> system, List<UnaryOperator<Address>> generators) {
    this.system = system;
    this.actors = ActorNodes.of(system).actors();
    this.generators = generators.stream().map(it -> new Generator(it, new PagedArray<>())).toList();
  }

  boolean isProved() {
    return !cutShort && !reordered;
  }

  /// Throws unless a call and its renamings have corresponding results.
  ///
  /// @param input the message or the note, or null for the node's own moves
  void test(int node, Object value, @Nullable Object input) {
    if (input instanceof DeferredFailure) {
      return;
    }
    var first = new Call(node, values.intern(value), values.intern(Optional.ofNullable(input)));
    var results = new HashMap<Call, Set<Outcome>>();
    var waiting = new ArrayDeque<>(tested.contains(first) ? List.of() : List.of(first));
    var done = new ArrayList<Call>();
    int left = cutShort ? MAX_WORK_FOR_SAMPLE : MAX_WORK_FOR_PROOF;
    while (!waiting.isEmpty() && left > 0) {
      var call = waiting.remove();
      var own = results.computeIfAbsent(call, this::outcomes);
      for (var generator : generators) {
        var other = renameCall(call, generator);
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

  private Call renameCall(Call call, Generator by) {
    int node =
        isActor(call.node)
            ? by.renaming.apply(actors.roster().addressOf(call.node)).node()
            : call.node;
    return new Call(node, renameValue(call.value, by), renameValue(call.input, by));
  }

  /// Whether a node is that of an actor, rather than of a history variable.
  private boolean isActor(int node) {
    return node < actors.roster().size();
  }

  private int renameValue(int id, Generator by) {
    return by.ids.get(
        id, () -> values.intern(AddressRenaming.rename(values.value(id), by.renaming)));
  }

  private void requireSame(Call call, Set<Outcome> expected, Call other, Set<Outcome> actual) {
    if (expected.equals(actual)) {
      return;
    }
    reordered = true;
    if (!withoutOrder(expected).equals(withoutOrder(actual))) {
      throw SymmetryReduction.brokenSymmetry(system, "their steps differ", text(call), text(other));
    }
  }

  private static Set<Outcome> withoutOrder(Set<Outcome> outcomes) {
    return outcomes.stream().map(Outcome::withoutOrder).collect(toUnmodifiableSet());
  }

  private Set<Outcome> outcomes(Call call) {
    var value = (ActorState) values.value(call.value);
    var input = ((Optional<?>) values.value(call.input)).orElse(null);
    var result = CurrentViolations.outcome(() -> callSystem(call.node, value, input));
    if (!(result instanceof List<?> moves)) {
      return Set.of(new Outcome(result, Move.FREE, Map.of(), List.of()));
    }
    var outcomes = new HashSet<Outcome>();
    moves.forEach(move -> outcomes.add(outcome((Move<?, ?, ?>) move)));
    return Collections.unmodifiableSet(outcomes);
  }

  /// Returns the moves of an actor, or the next value of a history variable.
  @SuppressWarnings("unchecked") // an actor's input is a message
  private Object callSystem(int node, ActorState value, @Nullable Object input) {
    if (input == null) {
      return system.moves(node, value);
    }
    return isActor(node)
        ? system.receive(node, value, (Envelope<M>) input, /* place= */ 1)
        : system.told(node, value, input);
  }

  private Outcome outcome(Move<?, ?, ?> move) {
    var outcome = new Outcome(move.next(), move.cost(), new HashMap<>(), new ArrayList<>());
    for (var effect : move.effects()) {
      Object content =
          switch (effect) {
            case Effect.Send<?> it -> it.message();
            case Effect.Tell<?>(int node, DeferredFailure it) -> it.thrown().getClass();
            default -> effect;
          };
      var group =
          content instanceof Envelope<?> it && actors.network() == Link.Kind.FIFO
              ? it.to()
              : content;
      outcome.effects.computeIfAbsent(group, _ -> new ArrayList<>()).add(content);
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
