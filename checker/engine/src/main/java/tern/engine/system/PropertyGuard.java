package tern.engine.system;

import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import tern.checker.engine.InvalidProtocolException;

/// Evaluates a user's properties, and throws an [InvalidProtocolException] for a mistake in one
/// that could otherwise give a false pass.
public final class PropertyGuard {
  private PropertyGuard() {}

  /// Throws if two properties have one name, as the result of one could then hide the other's.
  public static void requireDistinct(List<String> names) {
    var seen = new HashSet<String>();
    for (var name : names) {
      if (!seen.add(name)) {
        throw new InvalidProtocolException("two properties are named " + name, "rename one");
      }
    }
  }

  /// Evaluates a property in a state, and throws if that changes the state.
  public static <S> boolean test(String property, Predicate<S> test, S state) {
    return test(property, test, state, MutationFingerprint.of(state));
  }

  /// Evaluates a property in a state whose [MutationFingerprint] is known, and throws if that
  /// changes the state.
  public static <S> boolean test(String property, Predicate<S> test, S state, long fingerprint) {
    try {
      return test.test(state);
    } finally {
      requireUnchanged(property, state, fingerprint);
    }
  }

  private static void requireUnchanged(String property, Object state, long fingerprint) {
    if (MutationFingerprint.differs(fingerprint, state)) {
      throw MutationFingerprint.changed(
          "the property " + property + " changes the state that it tests");
    }
  }

  /// Whether a state violates one of `bounds`.
  public static <S> boolean excludes(List<Predicate<S>> bounds, S state) {
    for (var bound : bounds) {
      if (!test("that bounds the search", bound, state)) {
        return true;
      }
    }
    return false;
  }
}
