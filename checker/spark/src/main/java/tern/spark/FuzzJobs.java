package tern.spark;

import java.io.Serializable;
import java.util.List;
import java.util.Map;
import tern.binding.Binding;
import tern.engine.fuzz.RemoteBatch;
import tern.engine.system.Subject;
import tern.engine.verdict.Skips;
import tern.harness.Fault;

/// Runs each round of a fuzzing campaign as a Spark job, with a task for each batch.
record FuzzJobs(SparkConnection session, Target target) implements RemoteBatch.Workers {
  /// The subject of a thread's last task. Its cache of steps makes the next task faster.
  private static final ThreadLocal<Map.Entry<Target, Subject>> LAST = new ThreadLocal<>();

  /// A protocol with the arguments for [Binding#fuzz].
  record Target(
      ShippedBinding shipped, String situation, List<Fault> faults, int times, Skips skips)
      implements Serializable {
    private Subject subject(Binding<?, ?, ?> binding) {
      var last = LAST.get();
      if (last == null || !last.getKey().shipped.id().equals(shipped.id())) {
        last = Map.entry(this, binding.fuzz(situation, faults, times, skips).fuzz().subject());
        LAST.set(last);
      }
      return last.getValue();
    }

    RemoteBatch.Result run(RemoteBatch batch, long[] known) {
      return shipped.apply(binding -> batch.run(subject(binding), known));
    }
  }

  @Override
  public int count() {
    return session.cores();
  }

  @Override
  public List<RemoteBatch.Result> run(List<RemoteBatch> batches, long[] known) {
    var sent = target; // a task must not capture the session
    return session.run(() -> {
      var shared = session.context().broadcast(known);
      var tasks = session.context().parallelize(batches, batches.size());
      var results = tasks.map(batch -> sent.run(batch, shared.value())).collect();
      shared.destroy();
      return results;
    });
  }
}
