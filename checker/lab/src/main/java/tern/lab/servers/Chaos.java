package tern.lab.servers;

import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import tern.engine.text.Text;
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

  /// One in this many of the kills that may interrupt a recovery does so.
  private static final int INTERRUPTION_ODDS = 4;

  /// The number of rounds of exports after each restart of a training run.
  private static final int WARM_UP_ROUNDS = 3;

  // The times for which the load runs undisturbed before a round begins.
  private static final int MILLIS_BEFORE_MIGRATION = 50;
  private static final int MILLIS_BEFORE_KILL_OF_OWNER = 100;
  private static final int MILLIS_BEFORE_EXPORTS = 20;

  /// The longest wait between the start of exports and a fault, if the disk is not slowed down.
  private static final int MAX_MILLIS_INTO_EXPORT = 300;

  private static final int MAX_MILLIS_INTO_RECOVERY = 700;

  private final RunSettings settings;
  private final ProcessGroup processes;
  private final StatusPoller poller;
  private final Consumer<String> out;
  private final Random random;
  private int killsDone;

  Chaos(RunSettings settings, ProcessGroup processes, StatusPoller poller, Consumer<String> out) {
    this.settings = settings;
    this.processes = processes;
    this.poller = poller;
    this.out = out;
    random = new Random(settings.seed());
  }

  /// Runs the requested migrations, and then the faults.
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
      for (int i = 0; i < WARM_UP_ROUNDS; i++) {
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
      var choice = pick(possibleExports(settings.busiestDir()));
      if (choice.isDefined()) {
        var wish = choice.get();
        processes.sleep(MILLIS_BEFORE_MIGRATION);
        processes.ask(Names.of(wish.from()), exportRequest(wish));
        poller.awaitIdle();
        done += poller.owner(wish.dir()).equals(wish.to()) ? 1 : 0;
        if (i < LOGGED_MIGRATIONS) {
          var outcome = describeOwner(wish.dir());
          out.accept("migration %s: %s; %s".formatted(i + 1, describe(wish), outcome));
        }
      }
    }
    out.accept(Text.format("migrations of %s under load: %,d", settings.busiestDir(), done));
  }

  /// Runs the requested kills, pauses, stops and directory changes in random order.
  private void runFaults() {
    var rounds = new ArrayList<Runnable>();
    rounds.addAll(Collections.<Runnable>nCopies(settings.kills(), this::killRank));
    rounds.addAll(Collections.<Runnable>nCopies(settings.pauses(), this::pauseRank));
    rounds.addAll(Collections.<Runnable>nCopies(settings.stops(), this::stopAndStartRank));
    rounds.addAll(Collections.<Runnable>nCopies(settings.monitorKills(), this::killMonitor));
    rounds.addAll(Collections.<Runnable>nCopies(settings.mkdirs(), this::changeTree));
    Collections.shuffle(rounds, random);
    rounds.forEach(Runnable::run);
  }

  private <T> Option<T> pick(Vector<T> some) {
    return some.isEmpty() ? Option.none() : Option.some(some.get(random.nextInt(some.size())));
  }

  private Vector<Rules.Wish> possibleExports(Dir d) {
    var owner = poller.owner(d);
    return settings
        .setup()
        .shape()
        .exports()
        .toVector()
        .filter(it -> it.dir().equals(d) && it.from().equals(owner));
  }

  private static Operation exportRequest(Rules.Wish wish) {
    return new Operation.Wish(new Event.ExportDir(wish.from(), wish.dir(), wish.to()));
  }

  private static String describe(Rules.Wish wish) {
    return "%s from r%s to r%s".formatted(wish.dir(), wish.from(), wish.to());
  }

  private String describeOwner(Dir d) {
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
            .flatMap(d -> pick(possibleExports(d)));
    Consumer<Answer> ignoreAnswer = _ -> {};
    for (var wish : exports) {
      processes.caller().ask(Names.of(wish.from()), exportRequest(wish), ignoreAnswer);
    }
    double longest = MAX_MILLIS_INTO_EXPORT + 4.0 * settings.setup().slowDisk();
    // The wait is log-uniform, except that the square root favours the longer ones.
    double millis = Math.pow(longest, Math.sqrt(random.nextDouble()));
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
  private void killRank() {
    if (killsDone == settings.kills()) {
      return; // earlier rounds have used up the kills
    }
    var description = killsDone % KILLS_PER_CYCLE == 0 ? killServingRank() : killDuringExports();
    while (drawInterruption()) {
      out.accept(description);
      description = killDuringRecovery();
    }
    awaitRecovery(description);
  }

  private String killServingRank() {
    var victim = Names.of(poller.owner(settings.busiestDir()));
    processes.sleep(MILLIS_BEFORE_KILL_OF_OWNER);
    return countedKill(victim, "while it serves " + settings.busiestDir());
  }

  private String killDuringExports() {
    var victim = anyRank();
    processes.sleep(MILLIS_BEFORE_EXPORTS);
    return countedKill(victim, startExports());
  }

  /// Draws whether the next kill comes before the cluster has recovered. That never happens in the
  /// first cycle, nor to the first kill of a cycle.
  private boolean drawInterruption() {
    return killsDone > KILLS_PER_CYCLE
        && killsDone % KILLS_PER_CYCLE != 0
        && killsDone < settings.kills()
        && random.nextInt(INTERRUPTION_ODDS) == 0;
  }

  private String killDuringRecovery() {
    int millis = random.nextInt(MAX_MILLIS_INTO_RECOVERY);
    processes.sleep(millis);
    return countedKill(anyRank(), millis + " ms after the previous kill");
  }

  /// Kills and restarts a rank, and returns a description for the log.
  private String countedKill(String victim, String when) {
    var description = "kill %s: %s, %s".formatted(++killsDone, victim, when);
    restart(victim);
    return description;
  }

  /// Waits until the cluster is idle, and logs the round. Logs it even if the cluster fails.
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
            description, (System.nanoTime() - start) / 1e9, describeOwner(settings.busiestDir())));
  }

  private void pauseRank() {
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

  private void stopAndStartRank() {
    var last = poller.ranks().last();
    var when = startExports();
    publish(new Event.PublishStopping(last));
    processes.await(Names.of(last) + " to stop", () -> poller.isPublished(last, State.STOPPED));
    poller.awaitIdle();
    publish(new Event.PublishStarting(last));
    awaitRecovery("stop and start: %s, %s".formatted(Names.of(last), when));
  }

  private void publish(Event event) {
    processes.retryUntilDone(
        Names.MONITOR,
        new ControlCommand.Take(event, TraceDriver.NO_EPOCH),
        "the monitor to take " + RunEvents.title(event));
  }

  /// Creates, renames and removes a directory. Its parent may be migrating, so some of these
  /// changes are refused.
  private void changeTree() {
    var parent = pick(settings.watched().toVector()).get();
    var name = parent.path().replaceFirst("/$", "") + "/new" + random.nextInt(10);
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
