package tern.ceph.fuzz;

import io.vavr.collection.HashMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.cache.Tree;
import tern.kernel.cluster.Cluster;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;

/// Chooses the moments at which a walk crashes a set of ranks: when the crash would leave a
/// situation that has seldom been tried. A situation names no rank and no directory, so it means
/// the same in every model. Not thread-safe.
public final class CrashAim {
  /// How often a situation is tried at first.
  private static final int FIRST_TRIES = 2;

  /// The number of walks after which each situation may be tried once more.
  private static final int WALKS_PER_RETRY = 2_000;

  /// A rank's part in the migration or the ownership of a directory.
  private enum Part {
    NONE,
    IMPORTED,
    PREPARED,
    EXPORTING,
    BYSTANDER,
    JOURNAL_OWNS,
    JOURNAL_DOUBTS
  }

  private enum Progress {
    SERVING,
    RESOLVING,
    REJOINING,
    CRASHED
  }

  /// The parts that a rank keeps in a directory and in its parent, and the state of that rank.
  private record Remains(Part dir, Part parent, Progress progress) {
    boolean isNothing() {
      return dir == Part.NONE
          && parent == Part.NONE
          && (progress == Progress.SERVING || progress == Progress.CRASHED);
    }
  }

  /// The number of ranks that keep each kind of remains.
  private record Situation(Map<Remains, Long> ranks) {}

  private final List<Situation> crashes = new ArrayList<>();
  private HashMap<Situation, Integer> tries = HashMap.empty();
  private int earlierWalks;
  private int walks;

  /// Returns an aim that knows all that this one has tried, and can be used on another thread.
  public CrashAim fork() {
    var fork = new CrashAim();
    fork.tries = tries;
    fork.earlierWalks = earlierWalks + walks;
    return fork;
  }

  /// Adds what a [#fork] has tried since it was created.
  public void join(CrashAim fork) {
    fork.crashes.forEach(this::count);
    walks += fork.walks;
  }

  void countWalk() {
    walks++;
  }

  /// Returns running ranks whose crash would leave a rare situation at a random directory, or no
  /// rank. The result fits into the budget of failures, and counts as tried.
  TreeSet<Rank> victims(Tree tree, Cluster cluster, SplittableRandom random) {
    var dirs = tree.parent().keySet().remove(Dir.ROOT).toVector();
    var d = dirs.get(random.nextInt(dirs.size()));
    var ranks =
        Vector.ofAll(cluster.mds().valuesIterator()).reject(m -> m.state() == State.STOPPED);
    var running = ranks.reject(Mds::halted);
    var victims = running.filter(_ -> random.nextBoolean());
    if (victims.isEmpty() || victims.size() > cluster.budget().failures()) {
      return TreeSet.empty();
    }
    var crashing = TreeSet.ofAll(victims.map(Mds::rank));
    var situation =
        new Situation(
            ranks
                .toJavaStream()
                .map(m -> remains(tree, m, d, m.halted() || crashing.contains(m.rank())))
                .filter(it -> !it.isNothing())
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting())));
    if (tries.getOrElse(situation, 0) >= FIRST_TRIES + (earlierWalks + walks) / WALKS_PER_RETRY) {
      return TreeSet.empty();
    }
    crashes.add(situation);
    count(situation);
    return crashing;
  }

  private void count(Situation situation) {
    tries = tries.put(situation, 1, Integer::sum);
  }

  private static Remains remains(Tree tree, Mds m, Dir d, boolean crashes) {
    var parent = tree.parentOf(d);
    return crashes
        ? new Remains(inJournal(m, d), inJournal(m, parent), Progress.CRASHED)
        : new Remains(inMemory(m, d), inMemory(m, parent), progress(m));
  }

  private static Part inJournal(Mds m, Dir d) {
    if (d.equals(Dir.ROOT) || !m.durable().containsKey(d)) {
      return Part.NONE;
    }
    return m.durableImports().contains(d) ? Part.JOURNAL_DOUBTS : Part.JOURNAL_OWNS;
  }

  private static Part inMemory(Mds m, Dir d) {
    if (m.imports().getOrElse(d, null) instanceof Import.Named entry) {
      return entry instanceof Import.Taken ? Part.IMPORTED : Part.PREPARED;
    }
    if (m.exports().getOrElse(d, null) instanceof Export.Notified) {
      return Part.EXPORTING;
    }
    return m.cache().get(d).exists(f -> f.dirAuth().isAmbiguous()) ? Part.BYSTANDER : Part.NONE;
  }

  private static Progress progress(Mds m) {
    return switch (m.state()) {
      case REPLAY, RESOLVE -> Progress.RESOLVING;
      case RECONNECT, REJOIN -> Progress.REJOINING;
      case STARTING, ACTIVE, STOPPING, STOPPED, FAILED -> Progress.SERVING;
    };
  }
}
