package tern.ceph.fuzz.generated;

import io.vavr.collection.Vector;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Model;
import tern.kernel.session.Client;

/// Picks random faults and external events for a large cluster. It does not enumerate the enabled
/// events, so many of its picks are not enabled. Evenly spread load would cause no races, so nearly
/// all events go to a hot spot: a few subtrees, which change over time.
final class Workload {
  /// The kinds of event that the workload generates frequently. A kind that is listed several times
  /// is picked that many times as often.
  static final List<Kind> FREQUENT =
      List.of(
          Kind.EXPORTS,
          Kind.EXPORTS,
          Kind.EXPORTS,
          Kind.EXPORTS,
          Kind.EXPORTS,
          Kind.EXPORTS,
          Kind.PINS,
          Kind.LOCKS,
          Kind.WAITERS,
          Kind.TRIMS,
          Kind.TRIMS);

  /// The average interval, in random events, between attempts to generate a rare event such as a
  /// failure. A rare event is generated only if the budgets allow its kind.
  private static final int RARE_INTERVAL = 1_000;

  /// The size of the hot spot, the part of the cluster that receives most of the load. The hot spot
  /// is a range of this many consecutive entries in `wishes`, the list of possible exports. On
  /// average, it moves once every `HOT_SPOT_LIFETIME` random events.
  private static final int HOT_SPOT_SIZE = 24;

  private static final int HOT_SPOT_LIFETIME = 2_000;

  /// The average interval between random events that may happen anywhere in the cluster. All other
  /// events go to the hot spot (see `HOT_SPOT_SIZE`).
  private static final int COLD_INTERVAL = 50;

  private int spot;
  private final Model model;
  private final List<Rules.Wish> wishes;
  private final List<Client> clients;

  Workload(Model model) {
    this.model = model;
    this.wishes =
        model
            .rules()
            .exports()
            .toJavaStream()
            .sorted(Comparator.comparing(Rules.Wish::dir))
            .toList();
    this.clients = model.rules().clients().toJavaList();
  }

  /// Returns a random event. Returns null if the pick is an export that clearly cannot start, which
  /// is true of most exports.
  @Nullable Event draw(Cluster cluster, SplittableRandom random) {
    spot = random.nextInt(HOT_SPOT_LIFETIME) == 0 ? random.nextInt(wishes.size()) : spot;
    var wish =
        random.nextInt(COLD_INTERVAL) == 0
            ? any(wishes, random)
            : wishes.get((spot + random.nextInt(HOT_SPOT_SIZE)) % wishes.size());
    var r = wish.from();
    var d = wish.dir();
    var rare = random.nextInt(RARE_INTERVAL) == 0 ? rare(cluster, r, random) : List.<Event>of();
    if (!rare.isEmpty()) {
      return any(rare, random);
    }
    return switch (any(FREQUENT, random)) {
      case PINS -> new Event.AuthPin(r, d);
      case LOCKS -> new Event.TakeLock(r, d);
      case WAITERS -> new Event.RemoteWaiter(r, d);
      case TRIMS -> random.nextBoolean() ? new Event.TrimDirfrag(r, d) : new Event.TrimInode(r, d);
      default ->
          cluster.mds().get(r).get().cache().get(d).exists(it -> it.auth() && !it.inFreeze())
              ? new Event.ExportDir(r, d, wish.to())
              : null;
    };
  }

  private List<Event> rare(Cluster cluster, Rank r, SplittableRandom random) {
    var budget = cluster.budget();
    for (var kind : FREQUENT) {
      budget = budget.with(kind, 0);
    }
    if (budget.equals(Budget.NONE)) {
      return List.of();
    }
    var m = cluster.mds().get(r).get();
    Vector<? extends Event> events =
        switch (random.nextInt(clients.isEmpty() ? 3 : 4)) {
          case 0 -> Enabled.environment(model.rules(), m, budget);
          case 1 -> Enabled.halt(m, cluster.monitor().map().stateOf(r), budget);
          case 2 -> Enabled.monitor(cluster.monitor(), cluster.instances(), budget);
          default -> Enabled.wishes(model.rules(), any(clients, random), budget);
        };
    return List.copyOf(events.asJava());
  }

  private static <T> T any(List<T> list, SplittableRandom random) {
    return list.get(random.nextInt(list.size()));
  }
}
