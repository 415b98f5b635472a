package tern.harness;

import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.Internal;
import tern.engine.declare.ObservedStep;
import tern.engine.liveness.LivenessProblem.Condition;
import tern.engine.system.PropertyGuard;

/// A fairness assumption for chosen steps, for [Check#fair] and [Assumes#fairness]. Immutable.
///
/// Under weak fairness, one of the steps is eventually taken if some of them are enabled in every
/// state from some point on (`WF_vars` in TLA+). Under strong fairness, it is enough that some are
/// enabled again and again (`SF_vars`). Steps that change nothing do not count.
///
/// The chosen steps form one condition as a whole, unless a method such as [#each()] splits them.
/// These methods combine.
///
/// ```java
/// Fairness.strong(Grant.class).each("client", Grant::client)
/// ```
///
/// A step that two events both produce satisfies the conditions of both. The check takes about
/// linear time in the number of steps, but may examine a part of the graph again for each strong
/// condition.
///
/// @param <T> the type of the chosen steps' events
public final class Fairness<T> {
  private enum Strength {
    NONE,
    DEFAULT,
    WEAK,
    STRONG
  }

  /// A way to split the chosen steps into conditions.
  private record Split(String name, Function<ObservedStep, ?> key) {}

  private static final Fairness<Object> NONE = choosing(Strength.NONE, "", step -> false);
  private static final Fairness<Object> DEFAULT =
      new Fairness<>(
          Strength.DEFAULT, "", step -> true, List.of(new Split("action", ObservedStep::action)));

  private final Strength strength;
  private final String subject;
  private final Predicate<ObservedStep> chosen;
  private final List<Split> splits;

  private Fairness(
      Strength strength, String subject, Predicate<ObservedStep> chosen, List<Split> splits) {
    this.strength = strength;
    this.subject = Objects.requireNonNull(subject, "name");
    this.chosen = chosen;
    this.splits = splits;
  }

  private static <T> Fairness<T> choosing(
      Strength strength, String name, Predicate<ObservedStep> test) {
    return new Fairness<>(strength, name, test, List.of());
  }

  /// Returns the assumption that no step is fair, so that a behaviour may stop in any state.
  public static Fairness<Object> none() {
    return NONE;
  }

  /// Returns the assumption that applies if none is declared: weak fairness of each action as a
  /// whole, and none for optional moves, which are those that are not
  /// [owed][tern.checker.engine.Move#owed]. In an [ActorSystem], it stands for the [default of
  /// actors][Actors#fair].
  public static Fairness<Object> byDefault() {
    return DEFAULT;
  }

  /// Returns weak fairness of all steps of a [StateMachine], or of all non-optional moves of nodes.
  public static Fairness<Object> weak() {
    return choosing(Strength.WEAK, "non-optional steps", ObservedStep::weaklyFair);
  }

  /// Returns weak fairness of the steps whose events are instances of `type`.
  public static <T> Fairness<T> weak(Class<T> type) {
    return choosing(Strength.WEAK, type.getSimpleName(), step -> type.isInstance(step.event()));
  }

  /// Returns weak fairness of the steps of the [action][StateMachine#action] with this name.
  public static Fairness<Object> weak(String action) {
    return choosing(Strength.WEAK, action, step -> step.action().equals(action));
  }

  /// Returns weak fairness of the steps whose event is this constant.
  public static <T extends Enum<T>> Fairness<T> weak(T event) {
    return choosing(Strength.WEAK, event.toString(), step -> step.event().equals(event));
  }

  /// Returns weak fairness of the steps whose events satisfy `test`, which must accept every event
  /// of the protocol.
  ///
  /// @param name the name of these steps in reports
  public static <T> Fairness<T> weak(String name, Predicate<T> test) {
    return choosing(Strength.WEAK, name, step -> !step.isFault() && test.test(event(step)));
  }

  /// Returns strong fairness of the steps that [#weak()] chooses.
  public static Fairness<Object> strong() {
    return weak().strengthened();
  }

  /// Returns strong fairness of the steps whose events are instances of `type`.
  public static <T> Fairness<T> strong(Class<T> type) {
    return weak(type).strengthened();
  }

  /// Returns strong fairness of the steps of the [action][StateMachine#action] with this name.
  public static Fairness<Object> strong(String action) {
    return weak(action).strengthened();
  }

  /// Returns strong fairness of the steps whose event is this constant.
  public static <T extends Enum<T>> Fairness<T> strong(T event) {
    return weak(event).strengthened();
  }

  /// Returns strong fairness of the steps that [#weak(String, Predicate)] chooses.
  public static <T> Fairness<T> strong(String name, Predicate<T> test) {
    return weak(name, test).strengthened();
  }

  private Fairness<T> strengthened() {
    return new Fairness<>(Strength.STRONG, subject, chosen, splits);
  }

  /// Narrows the chosen steps to those whose events satisfy `test`.
  ///
  /// @param name the name of the remaining steps in reports
  public Fairness<T> where(String name, Predicate<? super T> test) {
    return narrowed(name, step -> test.test(Fairness.<T>event(step)));
  }

  /// Narrows the chosen steps by their event and the state from which they are taken. Give the
  /// lambda's parameters their types, as in `(State s, Return e) -> ...`.
  ///
  /// @param name the name of the remaining steps in reports
  @SuppressWarnings("unchecked") // a wrong type is reported as an exception of the declaration
  public <S> Fairness<T> where(String name, BiPredicate<S, ? super T> test) {
    return narrowed(
        name,
        step ->
            PropertyGuard.test(
                name, state -> test.test(state, Fairness.<T>event(step)), (S) step.state().get()));
  }

  private Fairness<T> narrowed(String name, Predicate<ObservedStep> test) {
    requireChosen();
    return new Fairness<>(strength, name, chosen.and(test), splits);
  }

  /// Makes a separate condition of each event: each action with each value of its parameters.
  public Fairness<T> each() {
    return split("event", ObservedStep::event);
  }

  /// Makes a separate condition of the events that have equal keys.
  public Fairness<T> each(Function<? super T, ?> key) {
    return each("key", key);
  }

  /// Makes a separate condition of the events that have equal keys.
  ///
  /// @param name the name of a key in reports, such as `client`
  public Fairness<T> each(String name, Function<? super T, ?> key) {
    return split(name, step -> key.apply(Fairness.<T>event(step)));
  }

  /// Makes a separate condition of the steps of each node, or of each actor.
  public Fairness<T> eachNode() {
    return split("node", ObservedStep::node);
  }

  /// Makes a separate condition of the steps of each action.
  public Fairness<T> eachAction() {
    return split("action", ObservedStep::action);
  }

  private Fairness<T> split(String name, Function<ObservedStep, ?> key) {
    requireChosen();
    var more = Stream.concat(splits.stream(), Stream.of(new Split(name, key))).toList();
    return new Fairness<>(strength, subject, chosen, more);
  }

  private void requireChosen() {
    if (strength == Strength.NONE || strength == Strength.DEFAULT) {
      throw new IllegalStateException(
          "none() and byDefault() cannot be narrowed or split: begin with weak(...) or strong(...)");
    }
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the step has been chosen
  private static <T> T event(ObservedStep step) {
    return (T) step.event();
  }

  /// Returns the condition that a step belongs to, or null if the step is not chosen.
  @Internal
  public @Nullable Condition condition(ObservedStep step) {
    if (!chosen.test(step)) {
      return null;
    }
    var key = List.of(this, splits.stream().map(it -> it.key.apply(step)).toList());
    boolean enables = strength != Strength.DEFAULT || step.weaklyFair();
    return new Condition(key, strength == Strength.STRONG, enables);
  }

  /// Returns the assumption in words, such as `strong fairness of Grant for each client`.
  @Override
  public String toString() {
    var names = splits.stream().map(Split::name).toList();
    var scope = names.isEmpty() ? " as a whole" : " for each " + String.join(" and ", names);
    return switch (strength) {
      case NONE -> "no fairness";
      case DEFAULT -> "weak fairness of each action as a whole";
      case WEAK -> "weak fairness of " + subject + scope;
      case STRONG -> "strong fairness of " + subject + scope;
    };
  }
}
