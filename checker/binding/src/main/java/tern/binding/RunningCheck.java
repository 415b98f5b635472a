package tern.binding;

import java.util.List;
import tern.engine.report.Paper;
import tern.harness.Check;
import tern.harness.Result;
import tern.harness.Violation;

/// The part of a command that accompanies a `Check`. It may check more beside the search.
public interface RunningCheck<S, E> extends AutoCloseable {
  /// Returns the search with any further properties that it is to check.
  default Check<S, E> extend(Check<S, E> search) {
    return search;
  }

  /// Whether a violation may be reported. If not, [#finish] says why.
  default boolean confirms(Violation<S, E> violation) {
    return true;
  }

  /// Returns the report on the search's result.
  ///
  /// @param seconds the duration of the search
  CommandResult finish(Result<S, E> result, double seconds);

  /// Returns the text with which a violation is printed as soon as it is known.
  default String text(Violation<S, E> violation, Paper paper) {
    return violation.text(paper) + "\n";
  }

  /// Returns the violations that have been found beside the search, or by [#finish], since the last
  /// call.
  default List<Violation<S, E>> newViolations() {
    return List.of();
  }

  @Override
  default void close() {}
}
