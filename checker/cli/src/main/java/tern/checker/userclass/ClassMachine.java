package tern.checker.userclass;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.value.Value;
import tern.harness.Walk;
import tern.tla.trace.Behaviour;
import tern.tla.trace.Machine;

/// Adapts a user's class to the [Machine] interface, so that traces can be replayed on it. The
/// adapter only moves forwards: each call of [#moves] must pass either the same state as the
/// previous call, or a successor of that state.
final class ClassMachine implements Machine {
  private final Walk<Object, Object, Object, Object> walk;
  private final Value initial;
  private final Map<Value, Step<Object, Object>> next = new HashMap<>();
  private Value current;

  /// Creates a machine that starts in `begin` if that is an initial state of the protocol, and
  /// otherwise in the first initial state.
  ClassMachine(ClassBinding protocol, @Nullable Value begin) {
    this.walk = walk(protocol, begin);
    this.initial = ClassSteps.state(walk.state());
    this.current = initial;
  }

  @Override
  public Value initial() {
    return initial;
  }

  @Override
  public List<Behaviour.Move> moves(Value state) {
    var step = next.get(state);
    if (!state.equals(current) && step != null) {
      walk.take(step);
      current = state;
    }
    next.clear();
    return walk.steps().stream().map(this::move).toList();
  }

  private Behaviour.Move move(Step<Object, Object> step) {
    var move = ClassSteps.move(step);
    next.putIfAbsent(move.next(), step);
    return move;
  }

  private static Walk<Object, Object, Object, Object> walk(
      ClassBinding protocol, @Nullable Value begin) {
    return Walk.all(protocol.system()).stream()
        .filter(walk -> ClassSteps.state(walk.state()).equals(begin))
        .findFirst()
        .orElseGet(() -> new Walk<>(protocol.system()));
  }

  /// Converts a replayed behaviour, which consists of TLA+ values, to a path of the Java states and
  /// events of the user's class.
  static Path<Object, Object> path(ClassBinding binding, Behaviour behaviour) {
    var walk = walk(binding, behaviour.initial());
    var initial = walk.state();
    var steps = new ArrayList<Step<Object, Object>>();
    for (var move : behaviour.moves()) {
      steps.add(
          walk.steps().stream()
              .filter(step -> ClassSteps.move(step).equals(move))
              .findFirst()
              .orElseThrow());
      walk.take(steps.getLast());
    }
    return new Path<>(initial, steps);
  }
}
