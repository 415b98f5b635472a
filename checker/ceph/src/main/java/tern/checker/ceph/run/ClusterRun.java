package tern.checker.ceph.run;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tern.checker.engine.Text;
import tern.runtime.Names;
import tern.runtime.daemon.ControlCommand;
import tern.runtime.daemon.StepLog;
import tern.tla.UserError;

/// One execution of `tern run`: starts the processes in an empty directory, applies load and
/// faults, and produces the verdict.
public final class ClusterRun {
  private static final long FRAME_NANOS = 50_000_000;
  private static final int FRAMES = 20;

  private record Count(long nanos, long writes) {}

  private final RunSettings plan;
  private final ProcessGroup fleet;
  private final StatusPoller poller;
  private final Load load;
  private final Consumer<String> out;
  private final Consumer<ClusterSnapshot> view;
  private final ArrayDeque<Count> counts =
      new ArrayDeque<>(List.of(new Count(System.nanoTime(), 0)));

  ClusterRun(
      RunSettings plan,
      Path home,
      ProcessGroup fleet,
      Consumer<String> out,
      Consumer<ClusterSnapshot> view)
      throws IOException {
    this.plan = plan;
    this.fleet = fleet;
    this.out = out;
    this.view = view;
    poller = new StatusPoller(plan, fleet);
    load = new Load(plan, home, fleet.caller());
  }

  /// Runs a plan, and leaves the journals, files, step logs and `merged.log` in `home`.
  ///
  /// @param out receives one line for each round
  /// @param view receives twenty snapshots a second
  public static RunResult run(
      RunSettings plan, Path home, Jvm jvm, Consumer<String> out, Consumer<ClusterSnapshot> view)
      throws IOException {
    ClusterRun trial;
    Optional<String> failure = Optional.empty();
    Optional<String> tooSlow = Optional.empty();
    try (var fleet = new ProcessGroup(plan.setup(), home, _ -> jvm)) {
      trial = new ClusterRun(plan, home, fleet, out, view);
      try {
        failure = trial.run(Chaos::run);
      } catch (StallTimeout.TooSlow e) {
        tooSlow = Optional.ofNullable(e.getMessage());
      }
    }
    var freezes = new FreezeStats(plan.first(), plan.handovers());
    var file = home.resolve("merged.log");
    try (var log = new PrintWriter(Files.newBufferedWriter(file))) {
      var replay = new LogReplay(plan.setup(), freezes, log).replay(StepLog.merged(home));
      if (log.checkError()) {
        throw new UserError("cannot write " + file);
      }
      return new RunResult(
          plan,
          trial.load,
          failure,
          tooSlow,
          plan.watched()
              .toVector()
              .map(d -> d + " at " + Names.of(trial.poller.owner(d)))
              .mkString("one per directory: ", ", ", ""),
          replay,
          freezes);
    }
  }

  /// Starts the processes and runs `script` under load. Returns the reason if the run ended early.
  Optional<String> run(Consumer<Chaos> script) throws IOException {
    var shape = plan.setup().shape();
    out.accept(
        Text.format(
            "ranks: %d, clients: %d, writers: %d, files in %s: %,d, random seed: %d",
            shape.ranks(),
            shape.clients().size(),
            Load.WRITERS,
            plan.first(),
            plan.files(),
            plan.seed()));
    plan.setup().names().forEach(fleet::start);
    fleet.whileWaiting(this::proceed);
    try {
      poller.awaitIdle();
      load.setRunning(true);
      script.accept(new Chaos(plan, fleet, poller, out));
      load.setRunning(false);
      fleet.await("the last writes to complete", load::isIdle);
      poller.ranks().map(Names::of).forEach(this::writeBack);
      poller.awaitIdle();
      poller.audit();
      view.accept(new ClusterSnapshot(poller.boxes(), 0));
      load.readBack();
      return Optional.empty();
    } catch (RunFailure e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private void writeBack(String rank) {
    for (int left = Integer.MAX_VALUE; left > 0; ) {
      int before = left;
      left =
          fleet
              .retryUntil(
                  rank,
                  new ControlCommand.WriteBack(),
                  rank + " to write its files back",
                  it -> it.dirtyFiles() < before)
              .dirtyFiles();
    }
  }

  private void proceed() {
    load.proceed();
    poller.proceed();
    long now = System.nanoTime();
    if (now - counts.getLast().nanos() > FRAME_NANOS) {
      var old = counts.size() < FRAMES ? counts.getFirst() : counts.removeFirst();
      counts.add(new Count(now, load.writes()));
      view.accept(
          new ClusterSnapshot(
              poller.boxes(),
              Math.round((load.writes() - old.writes()) * 1e9 / (now - old.nanos()))));
      fleet.ended().forEach(this::replace);
    }
  }

  /// Restarts a rank that exited because the monitor marked it as failed. An assertion failure ends
  /// the run instead, as it is terminal in the model, and so does a journal that has lost records.
  private void replace(String name) {
    var words = fleet.whyEnded(name);
    if (words.contains("aborts on assertion") || words.contains("has an outdated journal")) {
      throw new RunFailure(words);
    }
    if (!words.contains("has given it up")) {
      throw new UserError(words);
    }
    out.accept(words);
    fleet.replace(name);
  }
}
