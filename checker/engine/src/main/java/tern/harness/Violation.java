package tern.harness;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.engine.Internal;
import tern.engine.report.Paper;

/// A violated property or a fatal failure, with a counterexample. It is a shortest one, unless
/// [stale messages were dropped][Check#dropStaleMessages].
///
/// @param <S> a state
/// @param <E> an event
public final class Violation<S, E> {
  private final String property;
  private final String what;
  private final Path<S, E> path;
  private final List<Step<S, E>> cycle;
  private final Function<Paper, String> text;

  /// Saves the trace, and returns the lines that say how to open it.
  @Internal public final Supplier<String> save;

  /// Creates a violation whose trace no test saves.
  ///
  /// @param text draws the [#text]
  @Internal
  public Violation(
      String property,
      String what,
      Path<S, E> path,
      List<Step<S, E>> cycle,
      Function<Paper, String> text) {
    this(property, what, path, cycle, text, () -> "");
  }

  @Internal
  public Violation(
      String property,
      String what,
      Path<S, E> path,
      List<Step<S, E>> cycle,
      Function<Paper, String> text,
      Supplier<String> save) {
    this.property = property;
    this.what = what;
    this.path = path;
    this.cycle = List.copyOf(cycle);
    this.text = text;
    this.save = save;
  }

  /// Returns the name of the property or failure.
  public String property() {
    return property;
  }

  /// Returns a one-line description of the violation.
  public String what() {
    return what;
  }

  /// Returns the steps from the initial state; none for a `sometimes` property that was never
  /// satisfied.
  public Path<S, E> path() {
    return path;
  }

  /// Returns the steps that repeat forever after the [#path] to a violation of liveness.
  public List<Step<S, E>> cycle() {
    return cycle;
  }

  /// Returns the path followed by one round of the cycle.
  @Internal
  public Path<S, E> withCycle() {
    return path.then(cycle);
  }

  /// Draws the counterexample as a diagram, followed by the description.
  public String text() {
    return text(Paper.PLAIN);
  }

  /// Like [#text()], with a width and colours.
  @Internal
  public String text(Paper paper) {
    return text.apply(paper);
  }

  @Override
  public String toString() {
    return text();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Violation<?, ?> it
        && property.equals(it.property)
        && what.equals(it.what)
        && path.equals(it.path)
        && cycle.equals(it.cycle);
  }

  @Override
  public int hashCode() {
    return Objects.hash(property, what, path, cycle);
  }
}
