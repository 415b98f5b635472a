package tern.binding.user;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import tern.checker.engine.Path;
import tern.engine.system.Thrown;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.harness.Walk;

/// Describes the violations at the end of a path of a user's class, with a sentence for each.
record FinalViolations(UserBinding binding) {
  /// Returns the violations of a path's last state and last step, and any deadlock after them.
  Stream<String> of(Path<Object, Object> path) {
    return Stream.of(inState(path.last()), inLastStep(path), inNextSteps(path)).flatMap(it -> it);
  }

  /// Returns the number of steps after which a path first violates each safety property, by its
  /// name.
  Map<String, Integer> firstIn(Path<Object, Object> path) {
    var first = new LinkedHashMap<String, Integer>();
    var before = path.initial();
    for (int steps = 0; steps <= path.length(); steps++) {
      var state = steps == 0 ? before : path.steps().get(steps - 1).next();
      for (var property : binding.properties()) {
        if (!allows(property, before, state)) {
          first.putIfAbsent(property.name(), steps);
        }
      }
      before = state;
    }
    return first;
  }

  private static boolean allows(Property<Object> property, Object before, Object state) {
    try {
      return switch (property.kind()) {
        case ALWAYS -> property.test().test(state);
        case EVERY_STEP -> before.equals(state) || property.allows(before, state);
        default -> true;
      };
    } catch (RuntimeException | Error e) {
      var _ = describeThrow(property.name(), e);
      return false;
    }
  }

  /// Whether a state violates an invariant, or makes a property throw.
  boolean anyIn(Object state) {
    return inState(state).findAny().isPresent();
  }

  /// Returns a sentence for each invariant that a state violates, and for each property that throws
  /// in it.
  private Stream<String> inState(Object state) {
    return binding.properties().stream()
        .filter(it -> it.kind() != Kind.NO_DEADLOCK)
        .flatMap(it -> {
          try {
            return it.test().test(state) || it.kind() != Kind.ALWAYS
                ? Stream.of()
                : Stream.of(it.name() + " does not hold at the end");
          } catch (RuntimeException | Error e) {
            return Stream.of(describeThrow(it.name(), e));
          }
        });
  }

  /// Returns a sentence for each property of steps that forbids the last step of a path.
  private Stream<String> inLastStep(Path<Object, Object> path) {
    var before = path.length() < 2 ? path.initial() : path.steps().get(path.length() - 2).next();
    return binding
        .propertiesOf(Kind.EVERY_STEP)
        .flatMap(it -> {
          try {
            return before.equals(path.last()) || it.allows(before, path.last())
                ? Stream.of()
                : Stream.of(it.name() + " does not hold in the last step");
          } catch (RuntimeException | Error e) {
            return Stream.of(describeThrow(it.name(), e));
          }
        });
  }

  /// Returns a sentence about the deadlock, or the protocol's exception, at the end of a path.
  private Stream<String> inNextSteps(Path<Object, Object> path) {
    var walk = Walk.along(binding.system(), path);
    try {
      var _ = walk.steps();
      return binding
          .propertiesOf(Kind.NO_DEADLOCK)
          .filter(it -> walk.isDeadEnd() && !it.test().test(path.last()))
          .map(it -> it.name() + " does not hold at the end: " + walk.deadEndReason())
          .toList()
          .stream();
    } catch (RuntimeException | Error e) {
      return Stream.of(describeThrow("The protocol", e));
    }
  }

  /// Returns a sentence about an exception that counts as a violation, and rethrows any other.
  private static String describeThrow(String subject, Throwable e) {
    if (!Thrown.isViolation(e)) {
      if (e instanceof Error error) {
        throw error;
      }
      throw (RuntimeException) e;
    }
    return "%s throws at the end: %s".formatted(subject, Thrown.ofProtocol(e).description());
  }
}
