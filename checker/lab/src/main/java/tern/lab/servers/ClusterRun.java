package tern.lab.servers;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tern.engine.text.Text;
import tern.runtime.Names;
import tern.runtime.daemon.ControlCommand;
import tern.runtime.daemon.StepLog;
import tern.support.UserError;

/// One execution of `tern run`: starts the processes in an empty directory, applies load and
/// faults, and produces the verdict.
public final class ClusterRun {

  /// The interval between two snapshots for the live view.
  private static final long FRAME_NANOS = 50_000_000;

  /// The number of snapshots over which the rate of writes is averaged.
  private static final int FRAMES = 20;

  private record WriteCount(long nanos, long writes) {}

  private final RunSettings settings;
  private final ProcessGroup processes;
  private final StatusPoller poller;
  private final Load load;
  private final Consumer<String> out;
  private final Consumer<ClusterSnapshot> view;
  private final ArrayDeque<WriteCount> counts =
      new ArrayDeque<>(List.of(new WriteCount(System.nanoTime(), 0)));

  ClusterRun(
      RunSettings settings,
      Path home,
      ProcessGroup processes,
      Consumer<String> out,
      Consumer<ClusterSnapshot> view)
      throws IOException {
    this.settings = settings;
    this.processes = processes;
    this.out = out;
    this.view = view;
    poller = new StatusPoller(settings, processes);
    load = new Load(settings, home, processes.caller());
  }

  /// Runs a cluster, and leaves the journals, files, step logs and `merged.log` in `home`.
  ///
  /// @param out receives one line for each round
  /// @param view receives twenty snapshots a second
  public static RunResult run(
      RunSettings settings,
      Path home,
      Jvm jvm,
      Consumer<String> out,
      Consumer<ClusterSnapshot> view)
      throws IOException {
    ClusterRun run;
    Optional<String> failure = Optional.empty();
    Optional<String> tooSlow = Optional.empty();
    try (var processes = new ProcessGroup(settings.setup(), home, _ -> jvm)) {
      run = new ClusterRun(settings, home, processes, out, view);
      try {
        run.runScript(Chaos::run);
      } catch (RunFailure e) {
        failure = Optional.of(String.valueOf(e.getMessage()));
      } catch (StallTimeout.TooSlow e) {
        tooSlow = Optional.ofNullable(e.getMessage());
      }
    }
    var freezes = new FreezeStats(settings.busiestDir(), settings.handovers());
    var file = home.resolve("merged.log");
    try (var log = new PrintWriter(Files.newBufferedWriter(file))) {
      var replay = new LogReplay(settings.setup(), freezes, log).replay(StepLog.merged(home));
      if (log.checkError()) {
        throw new UserError("cannot write " + file);
      }
      return new RunResult(settings, run.load, failure, tooSlow, run.owners(), replay, freezes);
    }
  }

  /// Describes the last known owner of each directory.
  private String owners() {
    return settings
        .watched()
        .toVector()
        .map(d -> d + " at " + Names.of(poller.owner(d)))
        .mkString("one per directory: ", ", ", "");
  }

  /// Starts the processes and runs `script` under load. Throws a [RunFailure] if the cluster fails.
  void runScript(Consumer<Chaos> script) throws IOException {
    var shape = settings.setup().shape();
    out.accept(
        Text.format(
            "ranks: %d, clients: %d, writers: %d, files in %s: %,d, random seed: %d",
            shape.ranks(),
            shape.clients().size(),
            Load.WRITERS,
            settings.busiestDir(),
            settings.files(),
            settings.seed()));
    settings.setup().names().forEach(processes::start);
    processes.whileWaiting(this::proceed);
    poller.awaitIdle();
    load.setRunning(true);
    script.accept(new Chaos(settings, processes, poller, out));
    load.setRunning(false);
    processes.await("the last writes to complete", load::isIdle);
    poller.ranks().map(Names::of).forEach(this::writeBack);
    poller.awaitIdle();
    poller.audit();
    view.accept(new ClusterSnapshot(poller.boxes(), /* rate= */ 0));
    load.readBack();
  }

  /// Makes a rank write its changed files back, until none is left.
  private void writeBack(String rank) {
    for (int left = Integer.MAX_VALUE; left > 0; ) {
      int before = left;
      left =
          processes
              .retryUntil(
                  rank,
                  new ControlCommand.WriteBack(),
                  rank + " to write its files back",
                  it -> it.dirtyFiles() < before)
              .dirtyFiles();
    }
  }

  /// Advances the load and the polling, and at intervals updates the view and replaces exited
  /// ranks.
  private void proceed() {
    load.proceed();
    poller.proceed();
    long now = System.nanoTime();
    if (now - counts.getLast().nanos() > FRAME_NANOS) {
      var old = counts.size() < FRAMES ? counts.getFirst() : counts.removeFirst();
      counts.add(new WriteCount(now, load.writes()));
      view.accept(
          new ClusterSnapshot(
              poller.boxes(),
              Math.round((load.writes() - old.writes()) * 1e9 / (now - old.nanos()))));
      processes.ended().forEach(this::replace);
    }
  }

  /// Restarts a rank that exited because the monitor marked it as failed. An assertion failure ends
  /// the run instead, as it is terminal in the model, and so does a journal that has lost records.
  private void replace(String name) {
    var reason = processes.whyEnded(name);
    switch (processes.exitCause(name)) {
      case ABORTED, OUTDATED_JOURNAL -> throw new RunFailure(reason);
      case OTHER -> throw new UserError(reason);
      case GIVEN_UP -> out.accept(reason);
    }
    processes.replace(name);
  }
}
