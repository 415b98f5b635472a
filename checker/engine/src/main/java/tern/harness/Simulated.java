package tern.harness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Move;
import tern.checker.engine.Subject;
import tern.checker.engine.Violated;
import tern.harness.Property.Kind;

/// Adapts a [Simulation] to the fuzzer's [Subject] interface. It has no steps until it is reset.
final class Simulated<S extends Simulation> implements Subject {
  private final Supplier<S> start;
  private final List<Property<S>> invariants;
  private final Map<String, Choice> choices = new HashMap<>();
  private final Violated violated = new Violated();

  /// The instance of the current walk, or null if the walk has ended or could not begin.
  private @Nullable S simulation;

  private List<String> enabled = List.of();
  private int outline;
  private boolean failed;

  Simulated(Supplier<S> start, List<Property<S>> invariants) {
    this.start = start;
    this.invariants = invariants;
  }

  @Override
  public void reset() {
    end();
    advance(() -> simulation = Objects.requireNonNull(start.get(), "the factory returned null"));
  }

  @Override
  public void take(int step) {
    var name = enabled.get(step);
    advance(() -> Objects.requireNonNull(simulation).take(name));
  }

  private void advance(Runnable change) {
    violated.clear();
    failed = false;
    try {
      change.run();
      var now = Objects.requireNonNull(simulation);
      test(Kind.ALWAYS, now);
      var names = new ArrayList<>(now.enabled());
      names.sort(null); // the simulation's own order may come from a hash table
      enabled = names;
      if (names.isEmpty()) {
        test(Kind.NO_DEADLOCK, now);
      }
      outline = now.outline().hashCode();
    } catch (Throwable e) {
      violated.add("", e);
      failed = true;
      enabled = List.of();
      outline = 0;
    }
  }

  private void test(Kind kind, S now) {
    for (var it : invariants) {
      if (it.kind() == kind) {
        violated.test(it.name(), it.test(), now);
      }
    }
  }

  @Override
  public void end() {
    var last = simulation;
    simulation = null;
    enabled = List.of();
    try {
      if (last instanceof AutoCloseable closeable) {
        closeable.close();
      }
    } catch (Throwable e) {
      violated.add(CLOSE, e);
    }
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
  public List<String> violated() {
    return violated.names();
  }

  @Override
  public @Nullable Throwable exception(String violation) {
    return violated.exception(violation);
  }

  @Override
  public boolean hasFailed() {
    return failed;
  }

  @Override
  public long outline() {
    return outline;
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

  /// Replays the named steps on a fresh simulation.
  Replayer.Run<S, String> run(List<String> steps) {
    reset();
    for (int i = 0; i < steps.size(); i++) {
      take(require(steps, i));
    }
    return new Replayer.Run<>(
        steps.size(),
        steps,
        simulation == null ? List.of() : List.of(simulation),
        () -> Schedule.numbered(steps));
  }
}
