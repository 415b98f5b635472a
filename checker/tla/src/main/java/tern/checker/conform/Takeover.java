package tern.checker.conform;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.engine.usercode.Watchdog;
import tern.tla.config.ConfigFile;
import tern.tla.load.SpecEvaluator;
import tern.tla.referee.Disagreement;
import tern.tla.tlc.Expansion;
import tern.tla.tlc.GraphListener;
import tern.tla.tlc.SpecOutline;
import tern.tla.wire.Fault;

/// Passes TLC's states to a [ClassExplorer], and lets Tern's evaluator take over once the graph has
/// proved large. A small graph is thus TLC's alone, which would have to recompute most of it
/// anyway.
///
/// TLC waits while the evaluator compares the graphs from their start, and goes on if that gives no
/// result.
final class Takeover<S, E> implements GraphListener {
  /// The number of states that TLC finds before the evaluator takes over.
  static final int STATES = 2_000;

  private final Supplier<ClassExplorer<S, E>> explorers;
  private final SpecEvaluator spec;
  private ClassExplorer<S, E> explorer;
  private SpecOutline outline = SpecOutline.EMPTY;
  private boolean hasTried;
  private EvaluatedComparison.@Nullable Result result;
  private @Nullable Disagreement disagreement;

  Takeover(Supplier<ClassExplorer<S, E>> explorers, SpecEvaluator spec) {
    this.explorers = explorers;
    this.spec = spec;
    this.explorer = explorers.get();
  }

  ConfigFile config() {
    return spec.config();
  }

  /// Returns the explorer that has the outcome.
  ClassExplorer<S, E> explorer() {
    return explorer;
  }

  /// Returns the evaluator's result, if that replaces TLC's.
  Optional<EvaluatedComparison.Result> result() {
    return Optional.ofNullable(result);
  }

  Optional<Disagreement> disagreement() {
    return Optional.ofNullable(disagreement);
  }

  @Override
  public boolean next(Expansion expansion) {
    if (!hasTried && explorer.found() > STATES) {
      hasTried = true;
      takeOver();
    }
    return result == null && explorer.next(expansion);
  }

  private void takeOver() {
    var other = explorers.get();
    other.outline(outline);
    Watchdog.inOwnCode(); // the comparison has its own watchdog
    try {
      result = other.evaluated(spec).run(timeLimit()).orElse(null);
    } catch (Disagreement e) {
      disagreement = e;
    }
    Watchdog.atStart();
    explorer = result == null ? explorer : other;
  }

  @Override
  public List<String> predicates() {
    return explorer.predicates();
  }

  @Override
  public boolean skipsUndefined() {
    return explorer.skipsUndefined();
  }

  @Override
  public boolean nestsActions() {
    return explorer.nestsActions();
  }

  @Override
  public Duration timeLimit() {
    return explorer.timeLimit();
  }

  @Override
  public void outline(SpecOutline outline) {
    this.outline = outline;
    explorer.outline(outline);
  }

  @Override
  public boolean begin(List<Value> initial) {
    return explorer.begin(initial);
  }

  @Override
  public void fail(Value state, Fault fault) {
    explorer.fail(state, fault);
  }
}
