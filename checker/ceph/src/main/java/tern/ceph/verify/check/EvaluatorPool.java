package tern.ceph.verify.check;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tern.ceph.model.file.RootModule;
import tern.tla.config.Config;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcJar;
import tern.tla.wire.Remark;

/// The TLC processes that resolve the spec for Tern's evaluator, and referee it. Reading the spec
/// costs more than comparing a small model, so a process gets the constants of one case after
/// another. Thread-safe.
final class EvaluatorPool implements AutoCloseable {
  /// The number of states up to which TLC is done before the evaluator has warmed up.
  private static final int FEW_STATES = 5_000;

  private final TlcJar jar;
  private final long expectedStates;
  private final List<Idle> idle = new ArrayList<>();
  private boolean isClosed;

  /// All that two cases must have in common to share a process.
  private record Key(Path module, Config.Behaviours behaviours, Set<String> constants) {}

  private record Idle(Key key, SpecEvaluator spec) {}

  /// Creates a pool for cases of which the manifest expects so many states in all.
  EvaluatorPool(TlcJar jar, long expectedStates) {
    this.jar = jar;
    this.expectedStates = expectedStates;
  }

  /// Whether the evaluator saves time on a case with so many states.
  boolean paysFor(int states) {
    return Math.max(states, expectedStates) > FEW_STATES;
  }

  /// Runs a job on the spec with this configuration.
  <T> T use(RootModule root, Config config, Function<SpecEvaluator, T> job) {
    var key = new Key(root.file(), config.behaviours(), Set.copyOf(config.constants().keySet()));
    var unstarted = SpecEvaluator.of(root.with(config.text()), jar);
    var kept = take(key);
    var spec = kept.orElse(unstarted);
    boolean isFit = false;
    try {
      kept.ifPresent(it -> it.change(unstarted.config(), config.constants()));
      var result = job.apply(spec);
      isFit = spec.isRunning() && spec.service().remarks().texts(Remark.Kind.TLC_WARNING).isEmpty();
      return result;
    } finally {
      if (!isFit || !giveBack(new Idle(key, spec))) {
        spec.close();
      }
    }
  }

  /// Takes a process that fits. Otherwise closes the oldest, so that their number does not grow.
  private synchronized Optional<SpecEvaluator> take(Key key) {
    var found = idle.stream().filter(it -> it.key().equals(key)).findFirst();
    if (found.isPresent()) {
      idle.remove(found.get());
    } else if (!idle.isEmpty()) {
      idle.removeFirst().spec().close();
    }
    return found.map(Idle::spec);
  }

  private synchronized boolean giveBack(Idle process) {
    return !isClosed && idle.add(process);
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    idle.forEach(it -> it.spec().close());
    idle.clear();
  }
}
