package tern.kernel;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.function.UnaryOperator;
import lombok.With;
import org.jspecify.annotations.Nullable;
import tern.kernel.cache.Dirfrag;
import tern.kernel.cache.PendingDiscover;
import tern.kernel.cache.Pin;
import tern.kernel.cache.Tree;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Durable;
import tern.kernel.journal.Entry;
import tern.kernel.journal.Replay;
import tern.kernel.journal.Replay.Standing;
import tern.kernel.pinning.RemoteRequests;
import tern.kernel.queue.ExportQueue;
import tern.kernel.recovery.Recovery;
import tern.kernel.session.SessionMap;

/// The complete state of one rank, that is, of one metadata server (MDS).
///
/// TLA+: `mds[r]`. Ceph: `MDSRank`, `MDCache`, `Migrator`.
///
/// @param rank the rank's number
/// @param incarnation the number of the daemon that holds the rank, or held it last
/// @param map the latest MDS map that the rank has received
/// @param cache the cached dirfrags
/// @param inodes the cached directory inodes, keyed by the name of their dirfrag, each with the
///   reasons (pins) for which migrations keep it cached
/// @param exports the exports in progress, by subtree root
/// @param exportQueue the queued exports, and the counters that throttle them
/// @param imports the imports in progress, by subtree root
/// @param ambiguousImports the imports whose outcome is unknown, each with its bounds (nested
///   subtree roots). Either the exporter failed during the import, or this rank replayed a journal
///   that records only the import's start
/// @param recovery the progress of the resolve and rejoin phases of a recovery
/// @param contexts the continuations that are ready to run
/// @param draining whether the rank must run all of `contexts` before it does anything else
/// @param waiting the continuations that wait for a condition
/// @param journal the submitted journal entries that are not durable yet
/// @param durable the dirfrags that the rank would own after a replay of its durable journal
/// @param durableImports the roots of the imports that such a replay would leave ambiguous
/// @param durableError the assertion that such a replay would fail, or null (the spec's "")
/// @param delayedExpires the cache expire messages that were put off, by subtree root
/// @param flushes the session flushes for which `ExportSessionsFlushed` is still to happen
/// @param clientPins the dirfrags in which a client request holds an auth pin
/// @param locked the inodes that a client request has locked, each with whether that request also
///   holds an auth pin
/// @param uncommitted the dirfrags whose inode has no committed dentry yet
/// @param lastTid the id of the rank's latest export attempt
/// @param importing how many imports are keeping client sessions open, as one count for all
///   sessions. Ceph: `Session::importing_count`
/// @param sessionMap the sessions and caps of the rank's clients
/// @param askedToStop whether the rank has asked the monitor to mark it as stopped
/// @param readonly whether the rank is read-only because a write was refused
/// @param requests the dirfrags in which a waiting client request holds an auth pin. Each maps to
///   the rank that was asked for a second pin, or to this rank if the request waits for another
///   subtree to unfreeze
/// @param remoteRequests the auth pin requests that are left over from this rank's ended exports,
///   and the auth pins granted to other ranks' exports
/// @param halted whether the rank's daemon has crashed and no other has started
/// @param assertion the assertion that the rank has failed, or null (the spec's "")
/// @param discovers the requests for replicas that have no reply yet, oldest first, by the rank
///   that was asked
public record Mds(
    Rank rank,
    int incarnation,
    @With MdsMap map,
    @With TreeMap<Dir, Dirfrag> cache,
    @With TreeMap<Dir, TreeSet<Pin>> inodes,
    @With TreeMap<Dir, Export> exports,
    @With ExportQueue exportQueue,
    @With TreeMap<Dir, Import> imports,
    @With TreeMap<Dir, TreeSet<Dir>> ambiguousImports,
    @With Recovery recovery,
    @With Vector<Context> contexts,
    @With boolean draining,
    @With Vector<Waiter> waiting,
    @With Vector<Entry> journal,
    @With TreeMap<Dir, Standing> durable,
    @With TreeSet<Dir> durableImports,
    @With @Nullable Assertion durableError,
    @With TreeMap<Dir, Vector<Late>> delayedExpires,
    @With TreeSet<Flush> flushes,
    @With TreeSet<Dir> clientPins,
    @With TreeMap<Dir, Boolean> locked,
    @With TreeSet<Dir> uncommitted,
    @With int lastTid,
    @With int importing,
    @With SessionMap sessionMap,
    @With boolean askedToStop,
    @With boolean readonly,
    @With TreeMap<Dir, Rank> requests,
    @With RemoteRequests remoteRequests,
    boolean halted,
    @With @Nullable Assertion assertion,
    @With TreeMap<Rank, Vector<PendingDiscover>> discovers) {

  /// Rebuilds the state of a crashed rank from its journal alone. The rank stays halted until the
  /// event `BootStart` starts its next incarnation. The size limit of an export is set to the
  /// largest that the rules allow.
  ///
  /// @param incarnation the incarnation that ran last
  /// @param entries the durable entries, beginning with [tern.kernel.journal.Segments#head]
  public static Mds recovered(Rules rules, Rank rank, int incarnation, Vector<Entry> entries) {
    var empty = empty(rank, incarnation, rules.firstMap(), rules.limits().last(), true);
    return empty.replaySegment(rules.tree(), entries);
  }

  /// Returns this rank's state after replaying the entries of a journal segment.
  @Internal
  public Mds replaySegment(Tree tree, Vector<Entry> entries) {
    var start =
        entries.headOption().getOrNull() instanceof Entry.ESubtreeMap(var dirs, var roots)
            ? withDurable(dirs).withDurableImports(roots)
            : this;
    return entries.foldLeft(start, (m, entry) -> m.replay(tree, entry));
  }

  /// Returns a copy in which one more journal entry is durable.
  Mds replay(Tree tree, Entry entry) {
    var next = Replay.replay(tree, durably(), entry);
    var replayed = withDurably(next);
    return next.error() == null ? replayed.withSessionMap(sessionMap.replay(entry)) : replayed;
  }

  /// Whether the dirfrag is in the cache. TLA+: `d \in Held(m)`.
  public boolean holds(Dir d) {
    return cache.containsKey(d);
  }

  /// Returns a dirfrag, which must be in the cache. TLA+: `m.cache[d]`.
  public Dirfrag dirfrag(Dir d) {
    return cache.get(d).getOrElseThrow(() -> absent("dirfrag", d));
  }

  /// Returns the reasons (pins) for which migrations keep the inode of `d` in the cache. The inode
  /// must be cached. TLA+: `m.inodes[d]`.
  public TreeSet<Pin> pins(Dir d) {
    return inodes.get(d).getOrElseThrow(() -> absent("inode", d));
  }

  /// Returns the export of subtree `d`, which must be in progress. TLA+: `m.exports[d]`.
  public Export exportOf(Dir d) {
    return exports.get(d).getOrElseThrow(() -> absent("export", d));
  }

  /// Returns the import of subtree `d`, which must be in progress. TLA+: `m.imports[d]`.
  public Import importOf(Dir d) {
    return imports.get(d).getOrElseThrow(() -> absent("import", d));
  }

  /// Whether the rank has closed its journal because it has asked to be marked as stopped. TLA+:
  /// `IsCapped`. Ceph: `MDLog::cap`.
  public boolean isCapped() {
    return askedToStop && state() == MdsMap.State.STOPPING;
  }

  /// Returns the rank's state in its own MDS map. TLA+: `State(m)`.
  public MdsMap.State state() {
    return map.stateOf(rank);
  }

  /// Returns the result of replaying the rank's durable journal.
  public Durable durably() {
    return new Durable(durable, durableImports, durableError);
  }

  /// Whether some continuation waits for the condition `on` at dirfrag `d`. TLA+: `Waits`.
  public boolean waits(Waiter.On on, Dir d) {
    return waiting.exists(w -> w.waits(on, d));
  }

  /// Returns the directories whose inodes are pinned by pending requests for replicas. TLA+:
  /// `DiscoverBases`.
  public TreeSet<Dir> discoverBases() {
    return TreeSet.ofAll(discovers.valuesIterator().flatMap(it -> it.map(PendingDiscover::base)));
  }

  /// Returns a copy with one cached dirfrag changed. TLA+: `[m EXCEPT !.cache[d] = ...]`.
  public Mds withDirfrag(Dir d, UnaryOperator<Dirfrag> change) {
    return withCache(cache.put(d, change.apply(dirfrag(d))));
  }

  /// Returns a copy with the export of `d` added or replaced.
  public Mds withExport(Dir d, Export export) {
    return withExports(exports.put(d, export));
  }

  /// Returns a copy with the import of `d` added or replaced.
  public Mds withImport(Dir d, Import entry) {
    return withImports(imports.put(d, entry));
  }

  /// Returns a copy with a pin added to a cached inode.
  public Mds pin(Dir d, Pin pin) {
    return withInodes(inodes.put(d, pins(d).add(pin)));
  }

  /// Returns a copy with a pin removed from a cached inode.
  public Mds unpin(Dir d, Pin pin) {
    return withInodes(inodes.put(d, pins(d).remove(pin)));
  }

  /// Returns a copy that records `next` as the result of replaying the durable journal. This sets
  /// the components `durable`, `durableImports` and `durableError`.
  public Mds withDurably(Durable next) {
    return withDurable(next.standing())
        .withDurableImports(next.imports())
        .withDurableError(next.error());
  }

  /// Returns the rank's state after a crash. Only the journal, `askedToStop` and the configuration
  /// survive. Pending `ExportGo` entries are dropped from the journal, since they only flush it and
  /// write nothing. TLA+: `Halted`.
  ///
  /// @param firstMap the MDS map to keep until the next incarnation starts
  public Mds blank(MdsMap firstMap) {
    return instance(
        incarnation,
        firstMap,
        journal.reject(Entry.ExportGo.class::isInstance),
        /* halted= */ true);
  }

  /// Returns the state of a new incarnation, which has only the given MDS map and the durable
  /// journal.
  public Mds begun(MdsMap firstMap) {
    return instance(firstMap.incarnationOf(rank), firstMap, Vector.empty(), /* halted= */ false);
  }

  private Mds instance(int incarnation, MdsMap map, Vector<Entry> journal, boolean halted) {
    return empty(rank, incarnation, map, exportQueue.maxSize(), halted)
        .withJournal(journal)
        .withDurably(durably())
        .withSessionMap(sessionMap.halted())
        .withAskedToStop(askedToStop);
  }

  private static Mds empty(Rank rank, int incarnation, MdsMap map, int maxSize, boolean halted) {
    return new Mds(
        rank,
        incarnation,
        map,
        /* cache= */ TreeMap.empty(),
        /* inodes= */ TreeMap.empty(),
        /* exports= */ TreeMap.empty(),
        ExportQueue.of(maxSize),
        /* imports= */ TreeMap.empty(),
        /* ambiguousImports= */ TreeMap.empty(),
        Recovery.NONE,
        /* contexts= */ Vector.empty(),
        /* draining= */ false,
        /* waiting= */ Vector.empty(),
        /* journal= */ Vector.empty(),
        /* durable= */ TreeMap.empty(),
        /* durableImports= */ TreeSet.empty(),
        /* durableError= */ null,
        /* delayedExpires= */ TreeMap.empty(),
        /* flushes= */ TreeSet.empty(),
        /* clientPins= */ TreeSet.empty(),
        /* locked= */ TreeMap.empty(),
        /* uncommitted= */ TreeSet.empty(),
        /* lastTid= */ 0,
        /* importing= */ 0,
        SessionMap.NONE,
        /* askedToStop= */ false,
        /* readonly= */ false,
        /* requests= */ TreeMap.empty(),
        RemoteRequests.NONE,
        halted,
        /* assertion= */ null,
        /* discovers= */ TreeMap.empty());
  }

  private IllegalStateException absent(String what, Dir d) {
    return new IllegalStateException("rank " + rank + " has no " + what + " " + d);
  }
}
