package tern.engine.system;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The violations in a [Subject]'s current state, with the exceptions behind them.
public final class CurrentViolations {
  /// The end of the name of an invariant that stands for a `sometimes` property, so that its
  /// violation is not taken for a failure of the same name.
  public static final String GOAL = " (a goal)";

  private final List<String> names = new ArrayList<>();
  private final Map<String, Throwable> exceptions = new HashMap<>();

  public void clear() {
    names.clear();
    exceptions.clear();
  }

  /// Adds a violation without an exception.
  public void add(String name) {
    names.add(name);
  }

  /// Adds an exception from a user's code, and returns the violation's name, such as `Small throws
  /// AssertionError at Server.java:25`. Rethrows an exception that is no violation.
  ///
  /// @param source the property or method that threw, or [Thrown#NO_PROPERTY]
  public String add(String source, Throwable e) {
    requireViolation(e);
    return add(Thrown.of(source.replace(GOAL, ""), e));
  }

  /// Like [#add(String, Throwable)], for an exception that no single property has thrown.
  public String addOfProtocol(Throwable e) {
    return add(Thrown.NO_PROPERTY, e);
  }

  /// Adds an exception from a step, and returns true, since the walk goes on.
  public boolean recover(Throwable e) {
    addOfProtocol(e);
    return true;
  }

  public String add(Thrown thrown) {
    var name = thrown.key();
    if (exceptions.putIfAbsent(name, thrown.exception()) == null) {
      names.add(name);
    }
    return name;
  }

  /// Rethrows an exception that is no violation; see [Thrown#isViolation].
  public static void requireViolation(Throwable e) {
    if (!Thrown.isViolation(e)) {
      if (e instanceof Error error) {
        throw error;
      }
      throw (RuntimeException) e;
    }
  }

  /// Returns the result of a user's code, or the class of its exception if that is a violation.
  public static Object outcome(Supplier<?> code) {
    try {
      return code.get();
    } catch (Throwable e) {
      requireViolation(e);
      return e.getClass();
    }
  }

  /// Evaluates an invariant, and adds a violation if it is false or throws.
  public <S> void test(String name, Predicate<S> invariant, S state) {
    try {
      if (!invariant.test(state)) {
        add(name);
      }
    } catch (Throwable e) {
      add(name, e);
    }
  }

  public List<String> names() {
    return names.isEmpty() ? List.of() : List.copyOf(names);
  }

  /// Returns the exception behind a violation, or null if there is none.
  public @Nullable Throwable exception(String name) {
    return exceptions.get(name);
  }
}
