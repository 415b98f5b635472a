package tern.engine.system;

import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/// An expensive test on the global state that reads only a projection of that state. As the test of
/// a [Question.OfState], it runs once for each distinct projection.
///
/// Each node, each channel and the budget must contribute a part of their own to the projection,
/// which depends on nothing else. The engine then finds a known result without building the state.
public interface ProjectedTest<S> extends Predicate<S> {
  /// Returns a function that gives equal projections the same id, and others different ones.
  ///
  /// A call of [#test] may replace the function, and does so if it has read beyond the projection.
  /// Otherwise its result applies to every state with the same id.
  ToIntFunction<S> projection();

  /// Counts a state for which the engine has reused an earlier result.
  void countReuse();
}
