package tern.checker.ceph.run;

import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.ArrayList;
import java.util.Collections;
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
  private final RunSettings plan;
  private final ProcessGroup fleet;
  private final StatusPoller poller;
  private final Consumer<String> out;
  private final Random random;
  private int kills;

  Chaos(RunSettings plan, ProcessGroup fleet, StatusPoller poller, Consumer<String> out) {
    this.plan = plan;
    this.fleet = fleet;
    this.poller = poller;
    this.out = out;
    random = new Random(plan.seed());
  }

  /// Runs the plan's migrations, and then its faults.
  void run() {
    handovers();
    failures();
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

  /// Migrates one directory, `plan.first()`, from rank to rank repeatedly, without faults.
  private void handovers() {
    int done = 0;
    for (int i = 0; i < plan.handovers(); i++) {
      for (var wish : pick(exports(plan.first()))) {
        fleet.sleep(50);
        fleet.ask(Names.of(wish.from()), export(wish));
        poller.awaitIdle();
        done += poller.owner(wish.dir()).equals(wish.to()) ? 1 : 0;
        if (i < 3) {
          out.accept("migration %s: %s; %s".formatted(i + 1, words(wish), owner(wish.dir())));
        }
      }
    }
    out.accept(Text.format("migrations of %s under load: %,d", plan.first(), done));
  }

  /// Runs the plan's kills, pauses, stops and directory changes in random order.
  private void failures() {
    var rounds = new ArrayList<Runnable>();
    rounds.addAll(Collections.<Runnable>nCopies(plan.kills(), this::kill));
    rounds.addAll(Collections.<Runnable>nCopies(plan.pauses(), this::pause));
    rounds.addAll(Collections.<Runnable>nCopies(plan.stops(), this::stop));
    rounds.addAll(Collections.<Runnable>nCopies(plan.monitorKills(), this::killMonitor));
    rounds.addAll(Collections.<Runnable>nCopies(plan.mkdirs(), this::mkdir));
    Collections.shuffle(rounds, random);
    rounds.forEach(Runnable::run);
  }

  private <T> Option<T> pick(Vector<T> some) {
    return some.isEmpty() ? Option.none() : Option.some(some.get(random.nextInt(some.size())));
  }

  private Vector<Rules.Wish> exports(Dir d) {
    var owner = poller.owner(d);
    return plan.setup()
        .shape()
        .exports()
        .toVector()
        .filter(it -> it.dir().equals(d) && it.from().equals(owner));
  }

  private static Operation export(Rules.Wish wish) {
    return new Operation.Wish(new Event.ExportDir(wish.from(), wish.dir(), wish.to()));
  }

  private static String words(Rules.Wish wish) {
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
        plan.watched()
            .toVector()
            .filter(d -> d.equals(plan.first()) || random.nextBoolean())
            .flatMap(d -> pick(exports(d)));
    exports.forEach(wish -> fleet.caller().ask(Names.of(wish.from()), export(wish), _ -> {}));
    double millis = Math.pow(300 + 4.0 * plan.setup().slowDisk(), Math.sqrt(random.nextDouble()));
    fleet.sleep(millis);
    return exports.isEmpty()
        ? "with nothing to export"
        : Text.format(
            "%.0f ms into the export of %s", millis, exports.map(Rules.Wish::dir).mkString(", "));
  }

  private String anyRank() {
    return Names.of(pick(poller.ranks()).get());
  }

  private void restart(String name) {
    fleet.kill(name);
    fleet.start(name);
  }

  /// Kills and restarts a rank. Most kills happen during a migration, and some interrupt the
  /// recovery from the previous kill. Every fourth kill instead hits the owner of `plan.first()`
  /// while it is serving writes, to test for lost writes. A kill during a migration may not test
  /// that, because a frozen subtree accepts no writes.
  private void kill() {
    if (kills == plan.kills()) {
      return;
    }
    boolean serving = kills % 4 == 0;
    var victim = serving ? Names.of(poller.owner(plan.first())) : anyRank();
    fleet.sleep(serving ? 100 : 20);
    var description =
        "kill %s: %s, %s"
            .formatted(
                ++kills, victim, serving ? "while it serves " + plan.first() : startExports());
    restart(victim);
    while (kills > 4 && kills % 4 != 0 && kills < plan.kills() && random.nextInt(4) == 0) {
      out.accept(description);
      int millis = random.nextInt(700);
      fleet.sleep(millis);
      victim = anyRank();
      description = "kill %s: %s, %s ms after the previous kill".formatted(++kills, victim, millis);
      restart(victim);
    }
    recover(description);
  }

  private void recover(String description) {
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
            description, (System.nanoTime() - start) / 1e9, owner(plan.first())));
  }

  private void pause() {
    var victim = pick(poller.ranks()).get();
    var when = startExports();
    fleet.signal(Names.of(victim), "STOP");
    fleet.await(
        "the monitor to mark " + Names.of(victim) + " as failed",
        () -> poller.isPublished(victim, State.FAILED));
    fleet.signal(Names.of(victim), "CONT");
    recover("pause: %s, %s".formatted(Names.of(victim), when));
  }

  private void killMonitor() {
    var when = startExports();
    restart(Names.MONITOR);
    recover("kill of the monitor, " + when);
  }

  private void stop() {
    var last = poller.ranks().last();
    var when = startExports();
    publish(new Event.PublishStopping(last));
    fleet.await(Names.of(last) + " to stop", () -> poller.isPublished(last, State.STOPPED));
    poller.awaitIdle();
    publish(new Event.PublishStarting(last));
    recover("stop and start: %s, %s".formatted(Names.of(last), when));
  }

  private void publish(Event event) {
    fleet.retryUntil(
        Names.MONITOR,
        new ControlCommand.Take(event, 0),
        "the monitor to take " + RunEvents.title(event),
        _ -> true);
  }

  /// Creates, renames and removes a directory. Its parent may be migrating, so some of these
  /// changes are refused.
  private void mkdir() {
    var name =
        pick(plan.watched().toVector()).get().path().replaceFirst("/$", "")
            + "/new"
            + random.nextInt(10);
    var renamed = new Dir(name + "x");
    startExports();
    recover(
        Vector.of(
                TreeChange.make(new Dir(name)),
                new TreeChange(new Dir(name), renamed),
                TreeChange.remove(renamed))
            .foldLeft(
                "",
                (description, change) ->
                    description.contains("refused")
                        ? description
                        : description + ", " + reshape(change))
            .substring(2));
  }

  private String reshape(TreeChange change) {
    return change
        + (fleet.ask(Names.MONITOR, new Operation.Reshape(change))
                instanceof Answer.Refused(var why)
            ? " is refused: " + why
            : "");
  }
}
