package tern.spark;

import java.util.List;
import java.util.function.Consumer;
import tern.binding.Binding;
import tern.binding.user.ClassBinding;
import tern.cli.command.SparkCommands;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.engine.fuzz.RemoteBatch;
import tern.engine.verdict.Skips;
import tern.harness.ActorSystem;
import tern.harness.Fault;
import tern.support.StatusLine;
import tern.support.UserError;

/// Provides this module's services to the command line.
public final class Commands implements SparkCommands {
  @Override
  public RemoteBatch.Workers fuzz(
      String master,
      Binding<?, ?, ?> binding,
      String situation,
      List<Fault> faults,
      int times,
      Skips skips) {
    var session = SparkConnection.of(master);
    return new FuzzJobs(
        session, new FuzzJobs.Target(session.ship(binding), situation, faults, times, skips));
  }

  @Override
  public <S, E> StateGraph<S, E> explore(
      String master,
      Binding<S, ?, E> binding,
      String directory,
      Limits limits,
      StatusLine progress,
      Consumer<String> notes) {
    if (binding instanceof ClassBinding own
        && own.symmetry()
        && own.system() instanceof ActorSystem) {
      throw new UserError(
          "--symmetry for actors does not run on Spark, since every process would hold every state; leave out --symmetry or --spark");
    }
    var session = SparkConnection.of(master);
    try (var work = new WorkDirectory(directory, session.context().hadoopConfiguration())) {
      return new DistributedSearch<>(session, binding, work, notes).run(limits, progress);
    }
  }
}
