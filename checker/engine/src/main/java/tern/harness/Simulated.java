package tern.harness;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tern.checker.engine.Move;
import tern.checker.engine.Subject;

/// Adapts a [Simulation] to the fuzzer's [Subject] interface.
final class Simulated<S extends Simulation> extends MutableSubject<S> {
  private final Supplier<S> start;
  private final Map<String, Choice> choices = new HashMap<>();

  Simulated(Supplier<S> start, List<Property<S>> invariants) {
    super(invariants);
    this.start = start;
  }

  @Override
  public void reset() {
    begin(start, () -> {});
  }

  @Override
  public void take(int step) {
    var name = choice(step).name();
    advance(() -> {
      instance().take(name);
      testInvariants();
    });
  }

  @Override
  List<Choice> list(S current) {
    // The simulation's own order may come from a hash table.
    return current.enabled().stream().sorted().map(this::named).toList();
  }

  private Choice named(String step) {
    int key = choices.size();
    return choices.computeIfAbsent(
        step, name -> new Choice(name, Names.ofAction(name), key, key, 0, Move.FREE, true));
  }

  @Override
  long summarise(S current) {
    return current.outline().hashCode();
  }

  @Override
  public Subject fork() {
    return new Simulated<>(start, invariants);
  }

  /// Replays the named steps on a fresh simulation.
  Replayer.Run<S, String> run(List<String> steps) {
    reset();
    for (int i = 0; i < steps.size(); i++) {
      take(require(steps, i));
    }
    return new Replayer.Run<>(steps.size(), steps, states(), () -> Schedule.numbered(steps));
  }
}
