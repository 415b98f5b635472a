package tern.engine.verdict;

import static java.util.stream.Collectors.joining;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Bounded;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Step;
import tern.engine.actors.ActorNodes;
import tern.engine.reflect.FieldReader;
import tern.engine.reflect.ValueType;
import tern.engine.report.Happening;
import tern.engine.report.ValueFormat;
import tern.engine.system.Channels;
import tern.engine.system.CurrentViolations;
import tern.engine.system.Guard;
import tern.engine.system.Mistakes;
import tern.engine.system.Unreadable;
import tern.engine.usercode.Watchdog;
import tern.harness.StateMachine;
import tern.harness.Unreliable;
import tern.harness.Walk;

/// A quick test for two mistakes in a protocol that would invalidate every result: values that are
/// compared by identity, and methods that return different results for the same arguments.
public final class PurityCheck {
  /// The length of the trial run. Impurity nearly always shows in the first step.
  private static final int TRIAL_STEPS = 20;

  /// The protocols whose trial run was abandoned, and so is not repeated.
  private static final Set<Object> HANGING =
      Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));

  private PurityCheck() {}

  /// Runs the test, and returns a watch that has begun before it.
  public static <S, N, M, E> FieldWatch require(NodeSystem<S, N, M, E> protocol) {
    if (!Guard.runsUserCode(protocol)) {
      return new FieldWatch();
    }
    var unwrapped = Unreliable.unwrapped(protocol);
    ActorNodes.forget(unwrapped);
    if (HANGING.contains(protocol)) {
      return new FieldWatch();
    }
    var watch = new AtomicReference<>(new FieldWatch());
    Runnable trial =
        () -> {
          var begun = new FieldWatch(unwrapped);
          runTrial(protocol);
          requireUsedStart(unwrapped);
          watch.set(begun);
        };
    // The search meets a call that hangs again, and has a time limit with which to judge it.
    if (!Unreadable.refusingDeepValues(() -> Watchdog.attempt(trial))) {
      HANGING.add(protocol);
    }
    return watch.get();
  }

  private static <S, N, M, E> void runTrial(NodeSystem<S, N, M, E> protocol) {
    var guarded = Guard.of(protocol);
    var starts = Channels.starts(guarded);
    var again = Channels.starts(guarded);
    if (!starts.equals(again)) {
      requireNoIdentity(protocol, starts, again, "the initial state");
    }
    requireEqual(protocol, "different initial states", starts, again);
    Walk.all(guarded).forEach(walk -> requireRepeatableSteps(protocol, walk));
    requireStartWithinBound(guarded);
  }

  /// Throws if two results of a call differ in a part that is compared by identity.
  ///
  /// @param place the name of the nearest component around the two values
  private static void requireNoIdentity(
      NodeSystem<?, ?, ?, ?> protocol,
      @Nullable Object first,
      @Nullable Object second,
      String place) {
    if (first == null
        || second == null
        || first.equals(second)
        || first.getClass() != second.getClass()) {
      return;
    }
    var type = ValueType.of(first);
    if (type.byIdentity() && !(first instanceof Enum)) {
      throw new InvalidProtocolException(
          "%s has a value of the type %s in %s, which is compared by identity"
              .formatted(Guard.name(protocol), first.getClass().getSimpleName(), place),
          "use records and lists, not arrays or classes without equals and hashCode");
    }
    var others = type.parts(second).iterator();
    int index = 0;
    for (var part : type.parts(first)) {
      var name =
          type.fields().isEmpty() ? place : FieldReader.of(type.fields().get(index++)).name(place);
      requireNoIdentity(protocol, part, others.hasNext() ? others.next() : null, name);
    }
  }

  private static void requireUsedStart(NodeSystem<?, ?, ?, ?> protocol) {
    boolean isUsed;
    try {
      isUsed =
          !(protocol instanceof StateMachine<?, ?> it) || it.initialStates().contains(it.initial());
    } catch (RuntimeException ignored) {
      return; // a machine with several initial states may leave initial() unimplemented
    }
    Mistakes.require(
        isUsed,
        "initial() would be ignored",
        "add its state to initialStates(), or return one of those");
  }

  /// Throws if the system's bounds exclude every initial state, so that nothing would be explored.
  public static void requireStartWithinBound(NodeSystem<?, ?, ?, ?> system) {
    try {
      if (Bounded.of(system).isEmpty() || Walk.all(system).stream().anyMatch(Walk::isWithinBound)) {
        return;
      }
    } catch (Throwable e) {
      CurrentViolations.requireViolation(e);
      return; // the search reports the exception
    }
    throw new InvalidProtocolException(
        "every initial state is outside the bound",
        "a bound must be true in the states to explore");
  }

  private static <S, N, M, E> void requireRepeatableSteps(
      NodeSystem<S, N, M, E> protocol, Walk<S, N, M, E> walk) {
    var place = "from the initial state";
    for (int i = 0; i < TRIAL_STEPS; i++) {
      var steps = steps(walk);
      requireEqual(protocol, "different steps " + place, steps, steps(walk));
      if (steps.isEmpty()) {
        return;
      }
      var step = steps.get(i % steps.size());
      walk.take(step);
      place = "after " + ValueFormat.stored(step.event());
    }
  }

  /// Returns the steps that are enabled in the walk's current state. An exception from the protocol
  /// can be ignored here, because the full search meets it again and reports it with a trace.
  private static <S, E> List<Step<S, E>> steps(Walk<S, ?, ?, E> walk) {
    Watchdog.atStart();
    try {
      return walk.possibleSteps();
    } catch (InvalidProtocolException e) {
      throw e.after(walk.happenings().stream().map(Happening::event).collect(joining(", ")));
    }
  }

  /// Throws unless two calls of the protocol have had equal results.
  ///
  /// @param difference the results in words, in case they differ
  private static void requireEqual(
      NodeSystem<?, ?, ?, ?> protocol, String difference, Object first, Object second) {
    if (!first.equals(second) || first.hashCode() != second.hashCode()) {
      throw Mistakes.withoutRemedy(
          "%s returns %s on each call: use records or enums for states, messages and events, and keep its methods pure, without random numbers, clocks or static fields"
              .formatted(Guard.name(protocol), difference));
    }
  }
}
