package tern.checker.ceph.run;

import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import tern.checker.engine.Text;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.MdsMap.State;
import tern.kernel.Rules;
import tern.runtime.Answer;
import tern.runtime.Names;
import tern.runtime.Operation;
import tern.runtime.TreeChange;
import tern.runtime.daemon.ControlCommand;

/// Injects migrations and faults into a cluster under load. It works in rounds: each round injects
/// a migration or a fault, then waits until the cluster is idle again.
final class Chaos {
  /// The length of a cycle of kills. The first kill of each cycle hits a rank that serves writes.
  private static final int KILLS_PER_CYCLE = 4;

  /// The number of migrations that get a line of their own in the log.
  private static final int LOGGED_MIGRATIONS = 3;

  private final RunSettings settings;
  private final ProcessGroup processes;
  private final StatusPoller poller;
  private final Consumer<String> out;
  private final Random random;
  private int kills;

  Chaos(RunSettings settings, ProcessGroup processes, StatusPoller poller, Consumer<String> out) {
    this.settings = settings;
    this.processes = processes;
    this.poller = poller;
    this.out = out;
    random = new Random(settings.seed());
  }

  /// Runs the requested migrations, and then its faults.
  void run() {
    runMigrations();
    runFaults();
  }

  /// Runs a short training workload for the JVM's ahead-of-time cache (see [WarmStart]). Restarts
  /// each rank in turn, with exports in between. The process that replaces rank 0 thus runs all the
  /// code worth caching: it recovers, migrates subtrees, and takes part in another rank's recovery.
  void warmUp() {
    for (var r : poller.ranks()) {
      startExports();
      restart(Names.of(r));
      for (int i = 0; i < 3; i++) {
        poller.awaitIdle();
        startExports();
      }
    }
    poller.awaitIdle();
  }

  /// Migrates one directory, `settings.busiestDir()`, from rank to rank repeatedly, without faults.
  private void runMigrations() {
    int done = 0;
    for (int i = 0; i < settings.handovers(); i++) {
      for (var wish : pick(exports(settings.busiestDir()))) {
        processes.sleep(50);
        processes.ask(Names.of(wish.from()), export(wish));
        poller.awaitIdle();
        done += poller.owner(wish.dir()).equals(wish.to()) ? 1 : 0;
        if (i < LOGGED_MIGRATIONS) {
          out.accept("migration %s: %s; %s".formatted(i + 1, describe(wish), owner(wish.dir())));
        }
      }
    }
    out.accept(Text.format("migrations of %s under load: %,d", settings.busiestDir(), done));
  }

  /// Runs the requested kills, pauses, stops and directory changes in random order.
  private void runFaults() {
    var rounds = new ArrayList<Runnable>();
    rounds.addAll(Collections.<Runnable>nCopies(settings.kills(), this::kill));
    rounds.addAll(Collections.<Runnable>nCopies(settings.pauses(), this::pause));
    rounds.addAll(Collections.<Runnable>nCopies(settings.stops(), this::stop));
    rounds.addAll(Collections.<Runnable>nCopies(settings.monitorKills(), this::killMonitor));
    rounds.addAll(Collections.<Runnable>nCopies(settings.mkdirs(), this::mkdir));
    Collections.shuffle(rounds, random);
    rounds.forEach(Runnable::run);
  }

  private <T> Option<T> pick(Vector<T> some) {
    return some.isEmpty() ? Option.none() : Option.some(some.get(random.nextInt(some.size())));
  }

  private Vector<Rules.Wish> exports(Dir d) {
    var owner = poller.owner(d);
    return settings
        .setup()
        .shape()
        .exports()
        .toVector()
        .filter(it -> it.dir().equals(d) && it.from().equals(owner));
  }

  private static Operation export(Rules.Wish wish) {
    return new Operation.Wish(new Event.ExportDir(wish.from(), wish.dir(), wish.to()));
  }

  private static String describe(Rules.Wish wish) {
    return "%s from r%s to r%s".formatted(wish.dir(), wish.from(), wish.to());
  }

  private String owner(Dir d) {
    return "r%s owns %s".formatted(poller.owner(d), d);
  }

  /// Starts several exports together, waits for a random time, and returns a description for the
  /// log. The wait varies widely, from 1 to 300 ms, because an export takes ten times longer in a
  /// newly started process than in a warm one.
  private String startExports() {
    var exports =
        settings
            .watched()
            .toVector()
            .filter(d -> d.equals(settings.busiestDir()) || random.nextBoolean())
            .flatMap(d -> pick(exports(d)));
    exports.forEach(wish -> processes.caller().ask(Names.of(wish.from()), export(wish), _ -> {}));
    double millis =
        Math.pow(300 + 4.0 * settings.setup().slowDisk(), Math.sqrt(random.nextDouble()));
    processes.sleep(millis);
    return exports.isEmpty()
        ? "with nothing to export"
        : Text.format(
            "%.0f ms into the export of %s", millis, exports.map(Rules.Wish::dir).mkString(", "));
  }

  private String anyRank() {
    return Names.of(pick(poller.ranks()).get());
  }

  private void restart(String name) {
    processes.kill(name);
    processes.start(name);
  }

  /// Kills and restarts a rank. Most kills happen during a migration, and some interrupt the
  /// recovery from the previous kill. Every fourth kill instead hits the owner of
  /// `settings.busiestDir()` while it is serving writes, to test for lost writes. A kill during a
  /// migration may not test that, because a frozen subtree accepts no writes.
  private void kill() {
    if (kills == settings.kills()) {
      return; // earlier rounds have used up the kills
    }
    var description = kills % KILLS_PER_CYCLE == 0 ? killServingRank() : killDuringExports();
    while (interruptsRecovery()) {
      out.accept(description);
      description = killDuringRecovery();
    }
    awaitRecovery(description);
  }

  private String killServingRank() {
    var victim = Names.of(poller.owner(settings.busiestDir()));
    processes.sleep(100);
    return countedKill(victim, "while it serves " + settings.busiestDir());
  }

  private String killDuringExports() {
    var victim = anyRank();
    processes.sleep(20);
    return countedKill(victim, startExports());
  }

  /// Decides whether the next kill comes before the cluster has recovered. That never happens in
  /// the first cycle, nor to the first kill of a cycle.
  private boolean interruptsRecovery() {
    return kills > KILLS_PER_CYCLE
        && kills % KILLS_PER_CYCLE != 0
        && kills < settings.kills()
        && random.nextInt(4) == 0;
  }

  private String killDuringRecovery() {
    int millis = random.nextInt(700);
    processes.sleep(millis);
    return countedKill(anyRank(), millis + " ms after the previous kill");
  }

  /// Kills and restarts a rank, and returns a description for the log.
  private String countedKill(String victim, String when) {
    var description = "kill %s: %s, %s".formatted(++kills, victim, when);
    restart(victim);
    return description;
  }

  private void awaitRecovery(String description) {
    long start = System.nanoTime();
    try {
      poller.awaitIdle();
    } catch (RunFailure e) {
      out.accept(description);
      throw e;
    }
    out.accept(
        Text.format(
            "%s; recovered after %.1f s, %s",
            description, (System.nanoTime() - start) / 1e9, owner(settings.busiestDir())));
  }

  private void pause() {
    var victim = pick(poller.ranks()).get();
    var when = startExports();
    processes.signal(Names.of(victim), "STOP");
    processes.await(
        "the monitor to mark " + Names.of(victim) + " as failed",
        () -> poller.isPublished(victim, State.FAILED));
    processes.signal(Names.of(victim), "CONT");
    awaitRecovery("pause: %s, %s".formatted(Names.of(victim), when));
  }

  private void killMonitor() {
    var when = startExports();
    restart(Names.MONITOR);
    awaitRecovery("kill of the monitor, " + when);
  }

  private void stop() {
    var last = poller.ranks().last();
    var when = startExports();
    publish(new Event.PublishStopping(last));
    processes.await(Names.of(last) + " to stop", () -> poller.isPublished(last, State.STOPPED));
    poller.awaitIdle();
    publish(new Event.PublishStarting(last));
    awaitRecovery("stop and start: %s, %s".formatted(Names.of(last), when));
  }

  private void publish(Event event) {
    processes.retryUntil(
        Names.MONITOR,
        new ControlCommand.Take(event, 0),
        "the monitor to take " + RunEvents.title(event),
        _ -> true);
  }

  /// Creates, renames and removes a directory. Its parent may be migrating, so some of these
  /// changes are refused.
  private void mkdir() {
    var name =
        pick(settings.watched().toVector()).get().path().replaceFirst("/$", "")
            + "/new"
            + random.nextInt(10);
    var renamed = new Dir(name + "x");
    startExports();
    var changes =
        List.of(
            TreeChange.make(new Dir(name)),
            new TreeChange(new Dir(name), renamed),
            TreeChange.remove(renamed));
    var descriptions = new ArrayList<String>();
    for (var change : changes) {
      if (processes.ask(Names.MONITOR, new Operation.Reshape(change))
          instanceof Answer.Refused(var why)) {
        descriptions.add(change + " is refused: " + why);
        break;
      }
      descriptions.add(change.toString());
    }
    awaitRecovery(String.join(", ", descriptions));
  }
}
