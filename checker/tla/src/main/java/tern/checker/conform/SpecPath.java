package tern.checker.conform;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.tla.referee.Transition;

/// A behaviour of a spec that explains the beginning of a Java path, as a list from its last state.
final class SpecPath {
  final Value state;

  /// The index in the Java path of the state that the last step helps to explain.
  final int position;

  /// Whether a constraint has cut off any of its steps or states.
  final boolean isOutside;

  /// The action of the last step, and the path before it. Both are null in an initial state.
  final @Nullable ActionCall action;

  final @Nullable SpecPath before;

  private SpecPath(
      Value state,
      int position,
      boolean isOutside,
      @Nullable ActionCall action,
      @Nullable SpecPath before) {
    this.state = state;
    this.position = position;
    this.isOutside = isOutside;
    this.action = action;
    this.before = before;
  }

  static SpecPath startingIn(Value state, boolean isOutside) {
    return new SpecPath(
        state, /* position= */ 0, isOutside, /* action= */ null, /* before= */ null);
  }

  SpecPath then(Transition step, int explained) {
    return new SpecPath(step.next(), explained, isOutside || step.isCutOff(), step.action(), this);
  }

  /// Returns the beginnings of this path whose last step explains the Java state with this index or
  /// a later one, shortest first.
  List<SpecPath> since(int index) {
    var paths = new ArrayList<SpecPath>();
    for (var it = this; it != null && it.position >= index; it = it.before) {
      paths.add(it);
    }
    return paths.reversed();
  }

  /// Returns the state that stands for the Java state with this index.
  Value witness(int index) {
    var it = this;
    while (it.position > index && it.before != null) {
      it = it.before;
    }
    return it.state;
  }
}
