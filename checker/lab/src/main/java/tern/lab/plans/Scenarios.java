package tern.lab.plans;

import static tern.lab.plans.Recipes.hasReplayed;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.kernel.KillPoint;
import tern.lab.cluster.LabCluster;
import tern.lab.cluster.PlanBlockedException;

/// The runs of `tern ceph record`. Unlike a finding's plan, a scenario delays no message and has no
/// symptom. Its seed fixes its random choices, but not Ceph's timing.
public final class Scenarios {
  private static final int RANKS = 3;
  private static final int MAX_EXPORTS = 200;

  /// The value of an export pin that removes the pin.
  private static final int NO_PIN = -1;

  private static final List<String> DIRS =
      List.of("/src", "/src/lib", "/src/lib/io", "/src/lib/net", "/doc", "/doc/api", "/out");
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
      SCRIPTS.put("kill-%s-%s".formatted(side(point), point.number()), it -> it.kill(point));
    }
  }

  private final LabCluster ceph;
  private final SplittableRandom random;

  private Scenarios(LabCluster ceph, long seed) {
    this.ceph = ceph;
    this.random = new SplittableRandom(seed);
  }

  /// Returns a scenario as a plan named `NAME:SEED`.
  public static Optional<Plan> of(String name, long seed) {
    return Optional.ofNullable(SCRIPTS.get(name))
        .map(script ->
            Plan.of(
                name + ":" + seed,
                ceph -> {
                  ceph.configure("debug_ms", 1);
                  ceph.configure("debug_client", 0);
                  script.accept(new Scenarios(ceph, seed));
                  ceph.settle();
                  return Optional.empty();
                }));
  }

  /// Returns the plan that [#of] has given a name.
  public static Plan named(String plan) {
    var parts = plan.split(":", 2);
    return of(parts[0], Long.parseLong(parts[1])).orElseThrow();
  }

  private void handover() {
    ceph.start(/* ranks= */ 2, /* clients= */ 0, "/a/f");
    ceph.mds("a").move("/a", 1);
    ceph.mds("b").move("/a", 0);
  }

  private void nested() {
    start(/* clients= */ 0);
    ceph.mds("a").move("/src/lib", 2);
    ceph.mds("c").move("/src/lib/io", 1);
    ceph.mds("a").move("/src", 1);
    ceph.mds("c").move("/src/lib", 1);
    ceph.mds("b").move("/src", 0);
  }

  /// Stops one or two ranks, in two runs of three while exports go on, and starts one again.
  private void stop() {
    start(/* clients= */ 0);
    exports(12);
    int left = 1 + random.nextInt(2);
    boolean quiet = random.nextInt(3) == 0;
    ceph.pass(quiet ? 1 : 0);
    ceph.set("max_mds", left);
    exports(quiet ? 0 : 20);
    for (int rank = RANKS - 1; rank >= left; rank--) {
      ceph.awaitState(rank, LabCluster.NONE);
    }
    ceph.set("max_mds", left + 1);
    ceph.awaitState(left, "active");
    ceph.settle();
    exports(6);
  }

  /// Sets four export pins and then removes them, with exports after each change.
  private void pins() {
    start(/* clients= */ 0);
    // This client asks a random rank first, which then learns of the new directory by a link.
    ceph.client("c1").mount();
    ceph.client("c1").call("mkdir", "/new");
    var dirs = Stream.generate(() -> any(DIRS)).limit(4).toList();
    for (var dir : dirs) {
      int rank = random.nextInt(RANKS);
      ceph.client("c1").call("pin", dir, rank);
      exports(3);
      ceph.within(3, () -> ceph.holder(rank).owns(dir));
    }
    ceph.pass(1);
    for (var dir : dirs) {
      ceph.client("c1").call("pin", dir, NO_PIN);
      exports(3);
    }
    ceph.until(
        "the end of a subtree that a pin has made",
        () ->
            IntStream.range(0, RANKS).anyMatch(r -> ceph.holder(r).hasLogged("clear auxsubtree")));
    ceph.client("c1").call("unmount");
  }

  /// Exports while two clients work. They make directories only in the root and in the leaves,
  /// since a split would make any other new directory a subtree, which is a departure.
  private void load() {
    var parents = List.of("", "/src/lib/io", "/doc/api", "/out");
    start(/* clients= */ 2);
    var clients = List.of(ceph.client("c1"), ceph.client("c2"));
    clients.forEach(client -> client.call("start_work", random.nextInt(), DIRS, parents));
    exports(30);
    clients.forEach(client -> client.call("stop_work"));
    clients.forEach(client -> client.call("unmount"));
  }

  /// Twice, exports until a rank dies at a random kill point. Half of the time, the monitor also
  /// fails a second rank, while migrations wait for the first or while the first recovers.
  private void failures() {
    start(/* clients= */ 0);
    var points =
        Stream.of(KillPoint.values()).filter(it -> it != KillPoint.ImportAborting).toList();
    for (int round = 0; round < 2; round++) {
      int rank = random.nextInt(RANKS);
      var victim = ceph.holder(rank).name();
      exports(6);
      arm(rank, any(points));
      for (int i = 0; i < MAX_EXPORTS && ceph.isRunning(victim); i++) {
        exports(1);
      }
      exports(3);
      replace(rank);
      if (random.nextBoolean()) {
        ceph.within(random.nextInt(2), () -> hasReplayed(ceph, rank));
        ceph.fail((rank + 1 + random.nextInt(RANKS - 1)) % RANKS);
      }
      recover();
    }
    exports(4);
  }

  /// Has rank 0 export `/a` to rank 1 while rank 2 is a bystander, and replaces the ranks that die.
  private void kill(KillPoint point) {
    ceph.start(RANKS, /* clients= */ 0, "/a/b/f");
    ceph.mds("a").move("/a/b", 2);
    // An importer aborts an import only after its exporter has died.
    var points =
        point == KillPoint.ImportAborting ? List.of(KillPoint.ExportWarned, point) : List.of(point);
    points.forEach(it -> arm(rankOf(it), it));
    export("/a", 1);
    points.forEach(it -> replace(rankOf(it)));
    recover();
  }

  /// Waits until a rank has died at its kill point, fails it, and starts a standby.
  private void replace(int rank) {
    if (ceph.diesWith(ceph.holder(rank).name(), "mds_kill_").isEmpty()) {
      throw new PlanBlockedException("rank %s does not die at its kill point".formatted(rank));
    }
    ceph.fail(rank);
    ceph.standby();
  }

  private static int rankOf(KillPoint point) {
    return point.role() == KillPoint.Role.EXPORTER ? 0 : 1;
  }

  private void start(int clients) {
    ceph.start(RANKS, clients, DIRS.stream().map(dir -> dir + "/f0").toArray(String[]::new));
  }

  /// Makes a rank abort when it reaches a kill point.
  private void arm(int rank, KillPoint point) {
    ceph.holder(rank).set("mds_kill_%s_at".formatted(side(point)), point.number());
  }

  private static String side(KillPoint point) {
    return point.role() == KillPoint.Role.EXPORTER ? "export" : "import";
  }

  private void recover() {
    IntStream.range(0, RANKS).forEach(rank -> ceph.awaitState(rank, "active"));
    ceph.settle();
  }

  /// Begins exports of random directories to random ranks, without waiting for their ends.
  private void exports(int count) {
    for (int i = 0; i < count; i++) {
      export(any(DIRS), 1 + random.nextInt(RANKS - 1));
      // Half of the exports follow at once, and the others after up to 80 ms.
      LockSupport.parkNanos(Math.max(0, random.nextInt(-80, 80)) * 1_000_000L);
    }
  }

  /// Asks a directory's authority to export it to the rank that is `distance` further on.
  private void export(String dir, int distance) {
    try {
      IntStream.range(0, RANKS)
          .filter(rank -> ceph.holder(rank).serves(dir))
          .findFirst()
          .ifPresent(rank -> ceph.holder(rank).export(dir, (rank + distance) % RANKS));
    } catch (PlanBlockedException _) {
      // A rank that has stopped or died does not answer. A crash is in the run's result.
    }
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
