package tern.engine.run;

import java.util.List;
import tern.engine.actors.DeadEnds;
import tern.engine.declare.PropertyLists;
import tern.engine.system.Question;
import tern.engine.walk.LivenessWatch;
import tern.harness.Property;

/// Turns properties into what a search and a random walk evaluate.
public final class Questions {
  private Questions() {}

  /// Returns the question of each property that is not about liveness, in order.
  public static <S, N> List<Question<S, N>> of(List<Property<S>> properties) {
    return PropertyLists.withoutLiveness(properties).stream()
        .map(Questions::<S, N>question)
        .toList();
  }

  /// Returns the watch with which a random walk follows the liveness properties.
  static <S> LivenessWatch<S> watch(List<Property<S>> properties) {
    return new LivenessWatch<>(
        PropertyLists.liveness(properties).stream().map(Questions::goal).toList());
  }

  private static <S> LivenessWatch.Goal<S> goal(Property<S> it) {
    var start =
        switch (it.kind()) {
          case INEVITABLY -> LivenessWatch.Start.ONCE;
          case LEADS_TO -> LivenessWatch.Start.AT_PREMISE;
          default -> LivenessWatch.Start.ALWAYS;
        };
    return new LivenessWatch.Goal<>(it.name(), start, it.premise(), it.test());
  }

  private static <S, N> Question<S, N> question(Property<S> it) {
    return switch (it.kind()) {
      case ALWAYS -> Question.ofState(it.name(), Question.Kind.INVARIANT, it.test());
      case EVERY_STEP ->
          new Question<>(it.name(), Question.Kind.STEP, new Question.OfStatePair<>(it.allows()));
      case NO_DEADLOCK ->
          new Question<>(
              it.name(),
              Question.Kind.INVARIANT,
              new Question.AtEnd<>(it.test(), DeadEnds::isIdle));
      case SOMETIMES -> Question.ofState(it.name(), Question.Kind.REACH, it.test());
      case LEADS_TO, INEVITABLY, EVENTUALLY, EVENTUALLY_ALWAYS ->
          throw new IllegalArgumentException(it.name() + " is a liveness property");
    };
  }
}
