package tern.engine.trace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tern.checker.engine.NodeSystem;
import tern.engine.actors.StableText;
import tern.engine.system.CurrentViolations;
import tern.engine.trace.Interpreter.Transition;

/// Lists the steps of a protocol's states for the browser page, in an order and with titles that
/// are the same in every JVM. Not thread-safe.
public final class PageSteps<S, N, M, E> {
  private final NodeSystem<S, N, M, E> system;

  /// The interpreter that keeps a node's moves for all the states in which the node has that value.
  private final Interpreter<S, N, M, E> sharedInterpreter;

  private final boolean hasSingleNode;
  private final Map<E, EventName> eventNames = new HashMap<>();

  /// The steps of a state.
  ///
  /// @param steps the steps for which the protocol does not throw
  /// @param thrown the first exception of the protocol, if it throws for any step
  public record Listing<N, M, E>(List<PageStep<N, M, E>> steps, Optional<Throwable> thrown) {
    public static <N, M, E> Listing<N, M, E> empty() {
      return new Listing<>(List.of(), Optional.empty());
    }
  }

  private record UntitledStep<N, M, E>(Transition<N, M, E> transition, StateParts<N, M> next) {}

  private record EventName(String text, String withoutSpaces) {}

  public PageSteps(NodeSystem<S, N, M, E> system) {
    this.system = system;
    this.sharedInterpreter = newInterpreter();
    this.hasSingleNode = system.nodes().size() == 1;
  }

  private Interpreter<S, N, M, E> newInterpreter() {
    return Interpreter.caching(system, new HashMap<>());
  }

  /// Lists the steps of a state. An exception that is no violation goes to the caller.
  public Listing<N, M, E> list(StateParts<N, M> state) {
    // The value of a single node occurs in no other state, so its moves are not worth keeping.
    var interpreter = hasSingleNode ? newInterpreter() : sharedInterpreter;
    List<UntitledStep<N, M, E>> steps;
    Optional<Throwable> thrown = Optional.empty();
    try {
      steps = enabled(interpreter, state, OnThrow.PROPAGATE);
    } catch (RuntimeException | Error e) {
      CurrentViolations.requireViolation(e);
      thrown = Optional.of(e);
      steps = enabled(interpreter, state, OnThrow.OMIT); // the other steps are still possible
    }
    return new Listing<>(titled(state, sorted(steps)), thrown);
  }

  public List<ThrowingStep.Found> throwing(StateParts<N, M> state) {
    return ThrowingStep.all(
        newInterpreter(), Snapshot.of(state.nodes(), state.links(), state.budgets()));
  }

  private List<UntitledStep<N, M, E>> enabled(
      Interpreter<S, N, M, E> interpreter, StateParts<N, M> state, OnThrow onThrow) {
    var from = Snapshot.of(state.nodes(), state.links(), state.budgets());
    var steps = new ArrayList<UntitledStep<N, M, E>>();
    for (var transition : interpreter.enabled(from, onThrow)) {
      onThrow
          .result(() -> interpreter.next(from, transition))
          .map(next -> new StateParts<>(next.nodes(), next.messages(), next.budgets()))
          .ifPresent(next -> steps.add(new UntitledStep<>(transition, next)));
    }
    return steps;
  }

  private List<UntitledStep<N, M, E>> sorted(List<UntitledStep<N, M, E>> steps) {
    var order =
        Comparator.<UntitledStep<N, M, E>>comparingInt(it -> it.transition.node())
            .thenComparing(it -> nameOf(it).text)
            .thenComparing(it -> sortKey(it.next));
    return steps.stream().sorted(order).toList();
  }

  /// Returns a text by which states are sorted in the same way in every JVM.
  public String sortKey(StateParts<N, M> state) {
    return new StableText<>(system).contents(state);
  }

  /// Gives each step the first title with its event's name that no earlier step has.
  private List<PageStep<N, M, E>> titled(StateParts<N, M> from, List<UntitledStep<N, M, E>> steps) {
    var titled = new ArrayList<PageStep<N, M, E>>();
    var taken = new HashSet<String>();
    for (var step : steps) {
      var name = nameOf(step);
      int occurrence = 1;
      while (!taken.add(new StepTitle(name.withoutSpaces, occurrence).text())) {
        occurrence++;
      }
      titled.add(
          new PageStep<>(new StepTitle(name.text, occurrence), from, step.transition, step.next));
    }
    return titled;
  }

  private EventName nameOf(UntitledStep<N, M, E> step) {
    return eventNames.computeIfAbsent(
        step.transition.move().event(),
        event -> {
          var name = StepTitle.nameOf(event);
          return new EventName(name, StepTitle.withoutSpaces(name));
        });
  }
}
