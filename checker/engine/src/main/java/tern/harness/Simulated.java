package tern.harness;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Move;
import tern.checker.engine.Subject;

/// Adapts a [Simulation] to the fuzzer's [Subject] interface.
final class Simulated<S extends Simulation> implements Subject {
  private final Supplier<S> start;
  private final List<Property<S>> invariants;
  private final Map<String, Choice> choices = new HashMap<>();
  private S simulation;
  private List<String> enabled = List.of();
  private List<String> violated = List.of();
  private @Nullable Throwable thrown;

  Simulated(Supplier<S> start, List<Property<S>> invariants) {
    this.start = start;
    this.invariants = invariants;
    this.simulation = start.get();
    look();
  }

  @Override
  public void reset() {
    simulation = start.get();
    thrown = null;
    look();
  }

  private void look() {
    enabled = List.copyOf(simulation.enabled());
    violated =
        invariants.stream().filter(it -> !it.test().test(simulation)).map(Property::name).toList();
  }

  @Override
  public int steps() {
    return enabled.size();
  }

  @Override
  public Choice choice(int step) {
    int key = choices.size();
    return choices.computeIfAbsent(
        enabled.get(step),
        name -> new Choice(name, Names.ofAction(name), key, key, 0, Move.FREE, true));
  }

  @Override
  public void take(int step) {
    try {
      simulation.take(enabled.get(step));
      look();
    } catch (RuntimeException | AssertionError e) {
      thrown = e;
      enabled = List.of();
      violated = List.of(Subject.thrown(e));
    }
  }

  @Override
  public List<String> violated() {
    return violated;
  }

  @Override
  public boolean hasFailed() {
    return thrown != null;
  }

  @Override
  public long outline() {
    return hasFailed() ? 0 : simulation.outline().hashCode();
  }

  @Override
  public @Nullable Object save() {
    return null;
  }

  @Override
  public boolean restore(Object saved) {
    return false;
  }

  @Override
  public Subject fork() {
    return new Simulated<>(start, invariants);
  }

  /// Replays the named steps on a fresh simulation, and returns the schedule.
  Schedule<S, String> schedule(List<String> steps) {
    reset();
    var text = new StringBuilder();
    for (int i = 0; i < steps.size(); i++) {
      take(require(steps, i));
      text.append("%3d  %s\n".formatted(i + 1, steps.get(i)));
    }
    text.append(thrown == null ? "" : Schedule.line(thrown));
    return new Schedule<>(steps, steps, List.of(simulation), violated, text::toString);
  }
}
