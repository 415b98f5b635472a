package tern.checker.lab.plans;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import tern.checker.lab.cluster.Blocked;
import tern.checker.lab.cluster.Cluster;
import tern.kernel.KillPoint;

/// The runs of `tern ceph record`. Unlike a finding's plan, a scenario delays no message and has no
/// symptom. Its seed fixes its random choices, but not Ceph's timing.
public final class Scenarios {
  private static final int RANKS = 3;
  private static final List<String> DIRS = List.of("/a", "/a/b", "/a/b/c", "/a/d", "/e", "/e/f");
  private static final List<Integer> PAUSES_IN_MILLISECONDS = List.of(0, 0, 10, 100);
  private static final Map<String, Consumer<Scenarios>> SCRIPTS = new LinkedHashMap<>();

  static {
    SCRIPTS.put("handover", Scenarios::handover);
    SCRIPTS.put("nested", Scenarios::nested);
    SCRIPTS.put("stop", Scenarios::stop);
    SCRIPTS.put("pins", Scenarios::pins);
    SCRIPTS.put("load", Scenarios::load);
    SCRIPTS.put("failures", Scenarios::failures);
    SCRIPTS.put("kill", it -> it.kill(it.any(List.of(KillPoint.values()))));
    for (var point : KillPoint.values()) {
      SCRIPTS.put("kill-%s-%d".formatted(side(point), point.number()), it -> it.kill(point));
    }
  }

  private final Cluster c;
  private final SplittableRandom random;

  private Scenarios(Cluster c, long seed) {
    this.c = c;
    this.random = new SplittableRandom(seed);
  }

  /// Returns a scenario as a plan named `NAME:SEED`.
  public static Optional<Plan> of(String name, long seed) {
    return Optional.ofNullable(SCRIPTS.get(name))
        .map(script ->
            Plan.of(
                name + ":" + seed,
                c -> {
                  c.configure("debug_ms", 1);
                  c.configure("debug_client", 0);
                  script.accept(new Scenarios(c, seed));
                  c.settle();
                  return Optional.empty();
                }));
  }

  /// Returns the plan that [#of] has given a name.
  public static Plan named(String plan) {
    var parts = plan.split(":", 2);
    return of(parts[0], Long.parseLong(parts[1])).orElseThrow();
  }

  private void handover() {
    c.start(2, 0, "/a/f");
    c.mds("a").move("/a", 1);
    c.mds("b").move("/a", 0);
  }

  private void nested() {
    start(0);
    c.mds("a").move("/a", 1);
    c.mds("b").move("/a/b", 2);
    c.mds("c").move("/a/b/c", 0);
    c.mds("b").move("/a", 2);
    c.mds("c").move("/a", 0);
  }

  /// Stops one or two ranks that own subtrees, and starts rank 1 or 2 again.
  private void stop() {
    start(0);
    exports(12);
    c.pass(1);
    int left = 1 + random.nextInt(2);
    c.set("max_mds", left);
    for (int rank = RANKS - 1; rank >= left; rank--) {
      c.awaitState(rank, Cluster.NONE);
    }
    c.set("max_mds", left + 1);
    c.awaitState(left, "active");
    c.settle();
    exports(6);
  }

  private void pins() {
    start(1);
    for (int i = 0; i < 4; i++) {
      var dir = any(DIRS);
      int rank = random.nextInt(RANKS);
      c.client("c1").call("pin", dir, rank);
      c.within(5, () -> c.holder(rank).owns(dir));
    }
    c.client("c1").call("unmount");
  }

  private void load() {
    start(2);
    var clients = List.of(c.client("c1"), c.client("c2"));
    for (int i = 0; i < 30; i++) {
      for (var client : clients) {
        var operation = any(List.of("create", "stat", "unlink", "chmod"));
        client.begin(
            operation, any(DIRS) + (operation.equals("chmod") ? "" : "/f" + random.nextInt(2)));
      }
      exports(1);
    }
    clients.forEach(client -> client.call("unmount"));
  }

  /// Fails two ranks in turn amid migrations, each at a kill point or by the monitor's decision.
  private void failures() {
    start(0);
    for (int i = 0; i < 2; i++) {
      int rank = random.nextInt(RANKS);
      var victim = c.holder(rank);
      exports(8);
      if (random.nextInt(3) > 0) {
        arm(rank, any(List.of(KillPoint.values())));
        exports(8);
      }
      c.fail(rank);
      c.standby();
      recover();
      if (!c.isRunning(victim.name())) {
        c.diesWith(victim.name(), "mds_kill_");
      }
    }
    exports(4);
  }

  /// Has rank 0 export `/a` to rank 1 while rank 2 is a bystander, and replaces the ranks that die.
  private void kill(KillPoint point) {
    c.start(RANKS, 0, "/a/b/f");
    c.mds("a").move("/a/b", 2);
    // An importer aborts an import only after its exporter has died.
    var points =
        point == KillPoint.ImportAborting ? List.of(KillPoint.ExportWarned, point) : List.of(point);
    points.forEach(it -> arm(rankOf(it), it));
    export(0, "/a", 1);
    for (var each : points) {
      int rank = rankOf(each);
      if (c.diesWith(c.holder(rank).name(), "mds_kill_").isEmpty()) {
        throw new Blocked("rank %d does not die at its kill point".formatted(rank));
      }
      c.fail(rank);
      c.standby();
    }
    recover();
  }

  private static int rankOf(KillPoint point) {
    return point.role() == KillPoint.Role.EXPORTER ? 0 : 1;
  }

  private void start(int clients) {
    c.start(RANKS, clients, DIRS.stream().map(dir -> dir + "/f0").toArray(String[]::new));
  }

  private void arm(int rank, KillPoint point) {
    c.holder(rank).set("mds_kill_%s_at".formatted(side(point)), point.number());
  }

  private static String side(KillPoint point) {
    return point.role() == KillPoint.Role.EXPORTER ? "export" : "import";
  }

  private void recover() {
    IntStream.range(0, RANKS).forEach(rank -> c.awaitState(rank, "active"));
    c.settle();
  }

  /// Begins exports of random directories to random ranks, without waiting for their ends.
  private void exports(int count) {
    int ranks = c.state(2).equals(Cluster.NONE) ? 2 : RANKS;
    for (int i = 0; i < count; i++) {
      var dir = any(DIRS);
      int distance = 1 + random.nextInt(ranks - 1);
      IntStream.range(0, ranks)
          .filter(rank -> c.holder(rank).serves(dir))
          .findFirst()
          .ifPresent(rank -> export(rank, dir, (rank + distance) % ranks));
      LockSupport.parkNanos(any(PAUSES_IN_MILLISECONDS) * 1_000_000L);
    }
  }

  private void export(int from, String dir, int to) {
    try {
      c.holder(from).export(dir, to);
    } catch (Blocked _) {
      // A daemon that dies at a kill point does not answer. Any other crash is in the run's result.
    }
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
