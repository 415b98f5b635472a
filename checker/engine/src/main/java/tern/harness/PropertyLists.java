package tern.harness;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import tern.checker.engine.Guard;
import tern.checker.engine.Internal;
import tern.checker.engine.LivenessWatch;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.PropertyGuard;
import tern.checker.engine.Question;

/// Joins lists of properties, and turns properties into the questions that a search evaluates.
@Internal
public final class PropertyLists {
  private PropertyLists() {}

  /// Returns the properties that a protocol declares through [Promises], if it does.
  @SuppressWarnings("unchecked") // a protocol declares properties of its own state type
  static <S> List<Property<S>> declaredBy(NodeSystem<S, ?, ?, ?> protocol) {
    if (!(protocol instanceof Promises<?> promises)) {
      return List.of();
    }
    var declared = ((Promises<S>) promises).properties();
    if (declared == null || declared.stream().anyMatch(Objects::isNull)) {
      throw Mistakes.withoutRemedy(Guard.name(protocol) + " returns null from properties()");
    }
    return declared;
  }

  /// Returns the properties that a protocol declares, followed by `others`.
  public static <S> List<Property<S>> all(
      NodeSystem<S, ?, ?, ?> protocol, List<Property<S>> others) {
    return union(declaredBy(protocol), others);
  }

  /// Joins two lists of properties. A property that is in both lists counts once.
  ///
  /// @throws InvalidProtocolException if two other properties have one name
  static <S> List<Property<S>> union(List<Property<S>> first, List<Property<S>> more) {
    var all =
        Stream.concat(first.stream(), more.stream().filter(it -> !first.contains(it))).toList();
    PropertyGuard.requireDistinct(names(all));
    return all;
  }

  static <S> List<String> names(List<Property<S>> properties) {
    return properties.stream().map(Property::name).toList();
  }

  static <S> List<Property<S>> liveness(List<Property<S>> properties) {
    return properties.stream().filter(it -> it.kind().isLiveness()).toList();
  }

  static <S> List<Property<S>> withoutLiveness(List<Property<S>> properties) {
    return properties.stream().filter(it -> !it.kind().isLiveness()).toList();
  }

  /// Returns the question of each property that is not about liveness, in order.
  public static <S, N> List<Question<S, N>> questions(List<Property<S>> properties) {
    return withoutLiveness(properties).stream().map(PropertyLists::<S, N>question).toList();
  }

  /// Returns the watch with which a random walk follows the liveness properties.
  static <S> LivenessWatch<S> watch(List<Property<S>> properties) {
    return new LivenessWatch<>(liveness(properties).stream().map(PropertyLists::goal).toList());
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
          new Question<>(it.name(), Question.Kind.STEP, new Question.OfStatePair<>(it::allows));
      case NO_DEADLOCK ->
          new Question<>(
              it.name(),
              Question.Kind.INVARIANT,
              new Question.AtEnd<>(it.test(), DeadEnds::isIdle));
      default -> Question.ofState(it.name(), Question.Kind.REACH, it.test());
    };
  }
}
