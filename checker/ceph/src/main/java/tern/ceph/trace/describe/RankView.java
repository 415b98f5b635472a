package tern.ceph.trace.describe;

import io.vavr.collection.Vector;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.cluster.Cluster;
import tern.kernel.journal.Replay;

/// The state of one rank, as the browser page shows it.
///
/// @param state the rank's state in its own MDS map, or `halted`
/// @param incarnation the rank's incarnation
/// @param epoch the epoch of the rank's MDS map
/// @param failedAssertion the assertion that has failed at the rank, or an empty string
/// @param dirs the rank's view of each directory
/// @param waiting the blocked requests and the queued exports, one per line
/// @param durable the dirfrags that the rank owns or imports according to its durable journal
/// @param journal the journal entries that are not durable yet

public record RankView(
    Participant rank,
    String state,
    int incarnation,
    int epoch,
    String failedAssertion,
    List<OfDir> dirs,
    List<Migration> exports,
    List<Migration> imports,
    List<String> waiting,
    List<String> durable,
    List<String> journal) {

  /// A directory in the cache of a rank.
  ///
  /// @param auth whether the rank has the directory's auth bit
  /// @param subtreeRoot whether the directory is the root of a subtree
  /// @param owner the authority as the rank sees it: `(0)`, `(0,1)`, or `?` if unknown
  /// @param freeze `freezing`, `frozen` or an empty string
  /// @param pins the number of auth pins, which keep the directory from freezing
  /// @param request whether a client's request holds one of the pins
  /// @param replicas the ranks in the directory's replica map
  /// @param caps the clients to which the rank has issued a cap on the directory's file
  public record Cached(
      boolean auth,
      boolean subtreeRoot,
      String owner,
      String freeze,
      int pins,
      boolean request,
      List<String> replicas,
      List<String> caps) {}

  /// A rank's view of a directory; `cached` is empty if the directory is not in its cache.
  public record OfDir(String dir, Optional<Cached> cached) {}

  /// A migration that the rank takes part in.
  public record Migration(String dir, Participant peer, String phase) {}

  /// Returns the state of every rank, with its view of the given directories.
  public static List<RankView> in(Cluster state, List<String> dirs) {
    return state.mds().values().map(mds -> of(mds, dirs)).toJavaList();
  }

  /// Describes the caps that each client holds, by the client's name.
  public static Map<String, List<String>> capsOfClients(Cluster state) {
    var all = new TreeMap<String, List<String>>();
    state
        .clients()
        .forEach((client, it) ->
            all.put(
                Participant.of(client).toString(),
                it.caps()
                    .toList()
                    .flatMap(held -> held._2.keySet().map(rank -> held._1 + " from r" + rank))
                    .toJavaList()));
    return all;
  }

  /// Describes the monitor's current MDS map in everyday words.
  public static String map(Cluster state) {
    return MessageLabel.of(state.monitor().map()).says();
  }

  private static RankView of(Mds mds, List<String> dirs) {
    var paused = mds.exportQueue().maxSize() == 0 ? " (paused)" : "";
    var queued = mds.exportQueue().entries().map(it -> it.dir() + " waits in the queue" + paused);
    var blocked =
        mds.requests().map(it -> "the request in " + it._1 + " waits for a pin from r" + it._2);
    return new RankView(
        Participant.of(mds.rank()),
        RankQueries.state(mds),
        mds.incarnation(),
        mds.map().epoch(),
        Objects.toString(mds.assertion(), ""),
        dirs.stream().map(dir -> new OfDir(dir, cached(mds, new Dir(dir)))).toList(),
        migrations(MigrationSide.EXPORT.all(mds)),
        migrations(MigrationSide.IMPORT.all(mds)),
        blocked.appendAll(queued).toJavaList(),
        mds.durable()
            .map(it -> it._2 == Replay.Standing.OWNED ? it._1 + " is mine" : "I am taking " + it._1)
            .toJavaList(),
        mds.journal().map(entry -> EntryLabel.of(entry).says()).toJavaList());
  }

  private static Optional<Cached> cached(Mds mds, Dir dir) {
    return mds.cache()
        .get(dir)
        .toJavaOptional()
        .map(it ->
            new Cached(
                it.auth(),
                it.isSubtreeRoot(),
                RankQueries.authority(mds, dir),
                RankQueries.freeze(mds, dir),
                it.authPins(),
                RankQueries.works(mds, dir),
                it.replicas().keysIterator().map(rank -> "r" + rank).toJavaList(),
                mds.sessionMap()
                    .caps()
                    .get(dir)
                    .toList()
                    .flatMap(caps -> caps.keySet())
                    .map(client -> Participant.of(client).toString())
                    .toJavaList()));
  }

  private static List<Migration> migrations(Vector<MigrationSide.Migration> all) {
    return all.map(it -> new Migration(it.dir().path(), Participant.of(it.peer()), it.phase()))
        .toJavaList();
  }
}
