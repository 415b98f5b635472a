package tern.lab.servers;

import io.vavr.Tuple;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.List;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.cluster.Shape;
import tern.kernel.session.Client;
import tern.runtime.daemon.Setup;

/// The load and the faults of a run of real processes. Most of the load goes to one directory,
/// `busiestDir()`.
///
/// @param files the number of files in `busiestDir()`
/// @param handovers the number of times that `busiestDir()` migrates before the faults begin
/// @param kills the number of times that a rank is killed
/// @param pauses the number of times that a rank is suspended until the monitor marks it as failed
/// @param stops the number of times that the last rank stops and starts again
/// @param monitorKills the number of times that the monitor is killed
/// @param mkdirs the number of times that a directory is created, renamed and removed
/// @param seed the seed of the random choices; timing still differs from run to run
public record RunSettings(
    Setup setup,
    int files,
    int handovers,
    int kills,
    int pauses,
    int stops,
    int monitorKills,
    int mkdirs,
    long seed) {

  /// The number of subdirectories of a directory in the subtree `/a`.
  private static final int FAN_OUT = 16;

  /// Returns the settings of a run that has load, but no migrations and no faults.
  static RunSettings loadOnly(Setup setup, int files) {
    return new RunSettings(
        setup,
        files,
        /* handovers= */ 0,
        /* kills= */ 0,
        /* pauses= */ 0,
        /* stops= */ 0,
        /* monitorKills= */ 0,
        /* mkdirs= */ 0,
        /* seed= */ 0);
  }

  /// Returns the default topology: a subtree `/a` with the given number of dirfrags, and the
  /// directories `/b`, `/b/n` and `/c`. These four directories can migrate to any rank, and every
  /// client has a cap in all four.
  public static Shape shape(int ranks, int dirfrags, int clients) {
    var tree = new ArrayList<>(List.of(new Dir("/a")));
    var parent =
        TreeMap.of(Dir.ROOT, Dir.NONE)
            .put(tree.getFirst(), Dir.ROOT)
            .put(new Dir("/b"), Dir.ROOT)
            .put(new Dir("/b/n"), new Dir("/b"))
            .put(new Dir("/c"), Dir.ROOT);
    var moving = TreeSet.ofAll(parent.keySet()).remove(Dir.ROOT);
    for (int i = 0; i < dirfrags - 1; i++) {
      var above = tree.get(i / FAN_OUT);
      tree.add(new Dir(above + "/d" + i % FAN_OUT));
      parent = parent.put(tree.getLast(), above);
    }
    var all = Vector.range(0, ranks).map(Rank::new);
    var exports =
        moving.flatMap(
            d -> all.flatMap(from -> all.remove(from).map(to -> new Rules.Wish(from, d, to))));
    var holding = new Shape.Holding(moving, TreeSet.empty(), TreeMap.empty());
    return Shape.plain(ranks, parent, TreeMap.of(Dir.ROOT, Rank.ROOT), TreeMap.empty(), exports)
        .withClients(
            TreeMap.ofEntries(
                Vector.rangeClosed(1, clients).map(i -> Tuple.of(new Client("c" + i), holding))));
  }

  /// Returns the root and every directory that can migrate. A run writes to these directories, and
  /// polls which rank serves them.
  TreeSet<Dir> watched() {
    return setup.shape().exports().map(Rules.Wish::dir).add(Dir.ROOT);
  }

  /// Returns the directory that receives most of the load. Of the directories that can migrate, it
  /// is the first in sorted order; if none can migrate, it is the root.
  Dir busiestDir() {
    return watched().remove(Dir.ROOT).headOption().getOrElse(Dir.ROOT);
  }
}
