package tern.checker.run;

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

/// What a run is to do.
///
/// @param files how many are in the first directory that migrates
/// @param handovers how often that migrates before anything fails
/// @param kills of ranks
/// @param pauses of ranks, until the monitor gives them up
/// @param stops how often the last rank stops and starts again
/// @param monitorKills of the monitor
/// @param mkdirs how often a directory is made, renamed and removed
/// @param seed of the choices; timing differs from run to run
public record Plan(
    Setup setup,
    int files,
    int handovers,
    int kills,
    int pauses,
    int stops,
    int monitorKills,
    int mkdirs,
    long seed) {
  private static final int FAN_OUT = 16;

  /// The tree `/a` of so many dirfrags, `/b` with `/b/n` in it, and `/c`; any may go to any rank,
  /// and each client has a capability in each.
  public static Shape shape(int ranks, int dirfrags, int clients) {
    var tree = new ArrayList<>(List.of(new Dir("/a")));
    var parent =
        TreeMap.of(
            Dir.ROOT,
            Dir.NONE,
            tree.getFirst(),
            Dir.ROOT,
            new Dir("/b"),
            Dir.ROOT,
            new Dir("/b/n"),
            new Dir("/b"),
            new Dir("/c"),
            Dir.ROOT);
    var moving = TreeSet.ofAll(parent.keySet()).remove(Dir.ROOT);
    for (int i = 0; i < dirfrags - 1; i++) {
      var above = tree.get(i / FAN_OUT);
      tree.add(new Dir(above + "/d" + i % FAN_OUT));
      parent = parent.put(tree.getLast(), above);
    }
    var links =
        Vector.range(0, ranks)
            .map(Rank::new)
            .crossProduct()
            .filter(it -> !it._1.equals(it._2))
            .toVector();
    var exports = moving.flatMap(d -> links.map(it -> new Rules.Wish(it._1, d, it._2)));
    var holding = new Shape.Holding(moving, TreeSet.empty(), TreeMap.empty());
    return Shape.plain(ranks, parent, TreeMap.of(Dir.ROOT, Rank.ROOT), TreeMap.empty(), exports)
        .withClients(
            TreeMap.ofEntries(
                Vector.rangeClosed(1, clients).map(i -> Tuple.of(new Client("c" + i), holding))));
  }

  /// The directories that are watched and written to: those that may migrate, and the root.
  TreeSet<Dir> watched() {
    return setup.shape().exports().map(Rules.Wish::dir).add(Dir.ROOT);
  }

  /// The first that may migrate.
  Dir first() {
    return watched().remove(Dir.ROOT).headOption().getOrElse(Dir.ROOT);
  }
}
