package tern.engine.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Move;
import tern.engine.actors.ActorNodes;
import tern.engine.actors.StableText;
import tern.engine.report.Happening;
import tern.engine.system.CurrentViolations;
import tern.engine.system.Thrown;
import tern.engine.trace.Interpreter.Delivery;
import tern.engine.usercode.ThrowSite;

/// Finds the steps that throw in a state, by trying them. A `StateMachine` has no such step, as it
/// throws before it names one.
public final class ThrowingStep<N, M, E> {
  private final Interpreter<?, N, M, E> interpreter;
  private final Snapshot<N, M> at;

  /// A step with its exception.
  public record Found(Happening step, Throwable exception) {}

  /// A call of the protocol, with the parts of its description.
  ///
  /// @param event the step's name, unless an actor's handler throws, whose step has its own name
  /// @param move the move whose effects the call applies, or null if it lists moves
  private record Candidate<M>(
      String event,
      int node,
      @Nullable Delivery<M> delivery,
      @Nullable Move<?, ?, ?> move,
      Runnable call) {}

  private ThrowingStep(Interpreter<?, N, M, E> interpreter, Snapshot<N, M> at) {
    this.interpreter = interpreter;
    this.at = at;
  }

  /// Returns the steps from the state `at` that throw.
  static <N, M, E> List<Found> all(Interpreter<?, N, M, E> interpreter, Snapshot<N, M> at) {
    boolean isStateMachine = at.nodes().size() == 1 && at.links().isEmpty();
    if (isStateMachine || !interpreter.mayContinue(at, OnThrow.OMIT)) {
      return List.of();
    }
    var search = new ThrowingStep<>(interpreter, at);
    var found = new ArrayList<Found>();
    for (var candidate : search.candidates()) {
      ActorNodes.failureOf(candidate.call())
          .ifPresent(it -> {
            CurrentViolations.requireViolation(it.exception());
            found.add(new Found(search.describe(candidate, it), it.exception()));
          });
    }
    return List.copyOf(found);
  }

  /// Describes the step from the state `at` whose exception `conclusion` names by its class, and if
  /// possible by its line. A trace keeps only the text of its conclusion.
  public static <N, M, E> Optional<Happening> find(
      Interpreter<?, N, M, E> interpreter, Snapshot<N, M> at, String conclusion) {
    Optional<Happening> best = Optional.empty();
    for (var it : conclusion.contains("throws") ? all(interpreter, at) : List.<Found>of()) {
      if (conclusion.contains(it.exception.getClass().getSimpleName())
          && (best.isEmpty() || namesLineOf(conclusion, it.exception))) {
        best = Optional.of(it.step);
      }
    }
    return best;
  }

  /// Returns the calls that list moves, followed by those that apply the moves' effects.
  private List<Candidate<M>> candidates() {
    var system = interpreter.system();
    var candidates = new ArrayList<Candidate<M>>();
    for (int node = 0; node < at.nodes().size(); node++) {
      int mover = node;
      var event = system.name(node) + " lists its steps";
      candidates.add(
          new Candidate<>(event, node, null, null, () -> interpreter.ownMoves(at, mover)));
    }
    for (var it : interpreter.deliveries(at)) {
      int node = interpreter.receiver(it);
      var event = system.name(node) + " receives " + StateLines.message(it.sent().message());
      candidates.add(
          new Candidate<>(event, node, it, null, () -> interpreter.receivingMoves(at, it)));
    }
    for (var it : interpreter.enabled(at, OnThrow.OMIT)) {
      var event = StableText.labelled(it.move().event());
      candidates.add(
          new Candidate<>(
              event, it.node(), it.delivery(), it.move(), () -> interpreter.next(at, it)));
    }
    return candidates;
  }

  private static boolean namesLineOf(String conclusion, Throwable e) {
    return ThrowSite.frames(e).stream()
        .anyMatch(it -> conclusion.contains(it.getFileName() + ":" + it.getLineNumber()));
  }

  private Happening describe(Candidate<M> candidate, ActorNodes.CallFailure failure) {
    var move = candidate.move();
    var chosen =
        move == null
            ? failure.step().flatMap(it -> ChosenValues.text(it.chosen()))
            : new ChosenValues(interpreter.system()).inMove(at.nodes().get(candidate.node()), move);
    return new Happening(
        failure.step().map(it -> StableText.labelled(it.event())).orElse(candidate.event()),
        candidate.node(),
        new TransitionDescriber<>(interpreter.system()).received(candidate.delivery()),
        Stream.concat(chosen.stream(), Stream.of(Thrown.ofProtocol(failure.exception()).name()))
            .toList(),
        List.of());
  }
}
