package tern.harness;

import java.util.List;
import tern.checker.engine.Bounded;

/// An interface through which a protocol declares the assumptions under which its properties are
/// checked: its [fairness][#fairness] and the [bounds][#bounds] of its search. [Check], [Fuzz],
/// [Walk] and the `tern` command apply them automatically.
///
/// @param <S> a state
public interface Assumes<S> extends Bounded<S> {

  /// Returns the fairness that the liveness properties assume. No other step is fair, so an empty
  /// list means no fairness (default: [Fairness#byDefault]).
  default List<Fairness<?>> fairness() {
    return List.of(Fairness.byDefault());
  }
}
