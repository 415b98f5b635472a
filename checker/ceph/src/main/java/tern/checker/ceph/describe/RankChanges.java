package tern.checker.ceph.describe;

import io.vavr.collection.Traversable;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.ceph.codec.ClusterCodec;
import tern.checker.value.Diff;
import tern.checker.value.Value;
import tern.kernel.Dir;
import tern.kernel.Late;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.Waiter;
import tern.kernel.cache.Dirfrag;
import tern.kernel.cache.Pin;
import tern.kernel.cluster.Cluster;
import tern.kernel.journal.Entry;
import tern.kernel.journal.Replay;
import tern.kernel.pinning.Grant;
import tern.kernel.queue.ExportQueue;
import tern.kernel.recovery.Recovery;
import tern.tla.trace.Fields;

/// Describes how one step has changed a rank: first its migrations, then its cache, then the rest.
///
/// Bookkeeping is omitted: the fields `draining` and `lastTid`, and the nonces of the rank's own
/// replicas. The flags EXPORTING and IMPORTING are omitted too, because they follow from the
/// migrations.

public final class RankChanges extends Changes<Mds> {
  private static final ClusterCodec CLUSTERS = new ClusterCodec();

  /// The fields of a rank's state that are left out when changes are printed field by field.
  /// `contexts` changes in most steps, `draining` is bookkeeping, `discovers` follows from the
  /// messages, and a change to `askedToStop` is already described as a request to the monitor.
  private static final List<String> OMITTED =
      List.of("contexts", "draining", "discovers", "askedToStop");

  private RankChanges(Mds before, Mds after) {
    super(before, after);
  }

  static List<String> between(Cluster before, Cluster after, Participant rank) {
    var changes = new RankChanges(rank.mds(before), rank.mds(after));
    if (changes.after.halted() && !changes.before.halted()) {
      changes.halt();
    } else {
      changes.all();
    }
    if (changes.lines.isEmpty() && !changes.before.equals(changes.after)) {
      Diff.between(encode(before, rank), encode(after, rank)).stream()
          .filter(it -> OMITTED.stream().noneMatch(it.path()::startsWith))
          .forEach(it -> changes.say(it.toString()));
    }
    changes.beacon(before, after);
    return changes.lines;
  }

  /// Describes only the changes that an operator could follow in Ceph: to the rank's state, its
  /// migrations, its journal and its sessions.
  public static List<String> outline(Cluster before, Cluster after, Participant rank) {
    var changes = new RankChanges(rank.mds(before), rank.mds(after));
    if (!changes.after.halted()) {
      changes.outline();
      changes.beacon(before, after);
    }
    return changes.lines;
  }

  private void outline() {
    sayIf(differs(Mds::state), "enters the state " + after.state());
    lines.addAll(MigrationChanges.between(before, after));
    queue(before.exportQueue(), after.exportQueue());
    ambiguousImports();
    entries();
    locks();
    sessions();
    each(Mds::delayedExpires, this::expires);
    recovery();
    remotePins();
  }

  private void beacon(Cluster old, Cluster now) {
    var asked = now.monitor().asked().get(after.rank());
    for (var state : asked.filter(it -> !old.monitor().asked().get(after.rank()).contains(it))) {
      say(
          "asks the monitor "
              + (state == MdsMap.State.STOPPED ? "to mark it stopped" : "for the state " + state));
    }
  }

  /// Returns a rank's state as a TLA+ value. Changes that have no hand-written description are
  /// printed by comparing two such values field by field.
  private static Value encode(Cluster state, Participant rank) {
    return Fields.at(Fields.field(CLUSTERS.encode(state), "mds"), rank.rank());
  }

  private void halt() {
    say("✗ crashes");
    lines.addAll(MigrationChanges.between(before, after));
    after
        .journal()
        .forEach(it -> say(EntryLabel.of(it).title() + " may or may not have reached the journal"));
  }

  private void all() {
    sayIf(differs(Mds::incarnation), "incarnation " + after.incarnation() + " starts");
    sayIf(differs(Mds::map), Phrases.map(after.map()));
    after
        .map()
        .targets()
        .forEach((r, targets) -> {
          var old = before.map().targetsOf(r);
          targets.diff(old).forEach(it -> say("r" + r + " may now export to r" + it));
          if (!differs(Mds::incarnation)) {
            old.diff(targets).forEach(it -> say("r" + r + " may no longer export to r" + it));
          }
        });
    lines.addAll(MigrationChanges.between(before, after));
    queue(before.exportQueue(), after.exportQueue());
    ambiguousImports();
    each(Mds::cache, this::cache);
    each(Mds::inodes, this::inode);
    waiters();
    entries();
    claims();
    locks();
    sessions();
    each(Mds::delayedExpires, this::expires);
    recovery();
    remotePins();
    sayIf(differs(Mds::readonly), "becomes read-only");
    sayIf(differs(Mds::assertion), "✗ aborts on assertion " + after.assertion());
  }

  private void ambiguousImports() {
    each(
        Mds::ambiguousImports,
        (dir, was, is) -> {
          sayIf(was == null, "import " + dir + ": ambiguous");
          sayIf(is == null, "import " + dir + ": no longer ambiguous");
        });
  }

  /// Describes the changes to the export queue. The queue's counters are omitted, because they can
  /// be derived from the rank's exports.
  private void queue(ExportQueue old, ExportQueue now) {
    sayIf(old.maxSize() != now.maxSize(), "size limit for one export: " + now.maxSize());
    for (var split : without(now.splits(), old.splits())) {
      say(split._2.dir() + " is exported in parts; unfinished parts: " + split._2.pending());
    }
    for (var split : old.splits().rejectKeys(now.splits()::containsKey)) {
      say("all parts of " + split._2.dir() + " have ended");
    }
    var entries = now.entries().map(it -> it.dir() + " to r" + it.dest());
    sayIf(!old.entries().equals(now.entries()), "export queue: " + Phrases.list(entries, "empty"));
    sayIf(
        old.gen() != now.gen(),
        old.splits().isEmpty()
            ? "earlier queued exports are discarded"
            : "the remaining parts of split exports are discarded");
  }

  private void cache(Dir dir, @Nullable Dirfrag was, @Nullable Dirfrag is) {
    if (is == null) {
      say(dir + " leaves the cache");
    } else if (was == null) {
      var frozen = is.frozen() ? ", frozen" : "";
      say(dir + " enters the cache" + frozen + ", authority " + Phrases.auth(is.dirAuth()));
    } else {
      lines.addAll(new DirfragChanges(was, is).describe(dir));
    }
  }

  private void inode(Dir dir, @Nullable TreeSet<Pin> was, @Nullable TreeSet<Pin> is) {
    if (is == null) {
      say("drops the inode of " + dir);
    } else if (was == null) {
      say("caches the inode of " + dir);
    } else {
      var pins = is.isEmpty() ? " no longer pinned" : " pinned: " + is.mkString(", ");
      say("inode of " + dir + pins);
    }
  }

  private void waiters() {
    var queued = added(Mds::contexts);
    for (var context : removed(Mds::waiting).map(Waiter::context)) {
      boolean kept =
          queued.contains(context) || after.waiting().map(Waiter::context).contains(context);
      sayIf(!kept, CallbackLabels.title(context) + " is cancelled");
    }
    for (var waiter : added(Mds::waiting)) {
      say(
          CallbackLabels.title(waiter.context())
              + " waits until "
              + CallbackLabels.condition(waiter));
    }
    queued.forEach(context -> say("ready to run: " + CallbackLabels.title(context)));
  }

  /// Describes the journal entries that the step has submitted, made durable or lost.
  private void entries() {
    boolean restarts = differs(Mds::incarnation);
    for (var entry : removed(Mds::journal)) {
      if (!(entry instanceof Entry.ExportGo)) {
        say(EntryLabel.of(entry).title() + (restarts ? " is lost" : " is durable"));
      } else if (!restarts) {
        say("the journal is flushed");
      }
    }
    for (var entry : added(Mds::journal)) {
      say(
          entry instanceof Entry.ExportGo
              ? "waits for its journal to be flushed"
              : "journals " + EntryLabel.of(entry).title());
    }
  }

  /// Describes any change in the subtrees that the rank would claim after replaying its journal.
  private void claims() {
    var now = added(Mds::durable);
    durable(
        now.filter(it -> it._2 == Replay.Standing.AMBIGUOUS).map(it -> it._1),
        "an ambiguous import of");
    durable(removed(mds -> mds.durable().keySet()), "no claim to");
    durable(now.filter(it -> it._2 == Replay.Standing.OWNED).map(it -> it._1), "authority for");
  }

  private void durable(Vector<Dir> dirs, String conclusion) {
    sayIf(!dirs.isEmpty(), "its journal now records " + conclusion + " " + dirs.mkString(", "));
  }

  private void locks() {
    each(
        Mds::locked,
        (dir, was, is) -> {
          sayIf(is == null, "lock of " + dir + " released");
          sayIf(was == null, "lock of " + dir + " taken by a request");
        });
    sayIf(
        !removed(Mds::flushes).isEmpty() && !lines.contains(MigrationChanges.FLUSHED),
        MigrationChanges.FLUSHED + ", but no export is waiting for it");
    removed(Mds::uncommitted).forEach(dir -> say(dir + " is committed"));
  }

  /// Describes the changes to the rank's client sessions.
  ///
  /// An import marks sessions to keep them open, and the rank counts these marks. A change in the
  /// count is reported only if no other line reports a change in the marks.
  private void sessions() {
    lines.addAll(new SessionChanges(before.sessionMap(), after.sessionMap()).describe());
    if (differs(Mds::importing)
        && lines.stream().noneMatch(it -> it.startsWith(SessionChanges.MARKS))) {
      say(
          after.importing() > before.importing()
              ? "an import marks the clients' sessions, so they cannot be closed"
              : "an import removes its mark from the clients' sessions");
    }
  }

  private void expires(Dir dir, @Nullable Vector<Late> was, @Nullable Vector<Late> is) {
    if (is == null || is.isEmpty()) {
      say("the deferred cache expires for " + dir + " are processed or dropped");
      return;
    }
    for (var late : was == null ? is : without(is, was)) {
      say("defers the cache expire from r" + late.from() + " until the export ends");
    }
  }

  private void recovery() {
    var old = before.recovery();
    var now = after.recovery();
    sayIf(
        differs(Mds::durableError),
        "replay of its journal would abort on assertion " + after.durableError());
    awaited(Recovery::resolveGather, "resolves");
    awaited(Recovery::rejoinGather, "rejoins");
    awaited(Recovery::rejoinAckGather, "rejoin acks");
    sayIf(now.snapTable().awaited() && !old.snapTable().awaited(), "waits for the snapshot table");
    sayIf(old.snapTable().awaited() && !now.snapTable().awaited(), "has the snapshot table");
    sayIf(now.resolvesPending() && !old.resolvesPending(), "delays sending its resolves");
    sayIf(now.rejoinsPending() && !old.rejoinsPending(), "delays sending its rejoins");
    for (var held : now.deferred()) {
      int earlier = old.deferred().getOrElse(held._1, Vector.empty()).size();
      held._2
          .drop(earlier)
          .forEach(
              it -> say("holds back " + MessageLabel.of(it).briefTitle() + " for r" + held._1));
    }
    for (var other : now.otherAmbiguousImports()) {
      var known = old.otherAmbiguousImports().getOrElse(other._1, TreeMap.empty());
      for (var dir : other._2.keySet().reject(known::containsKey)) {
        say("knows that r" + other._1 + " has an ambiguous import of " + dir);
      }
    }
  }

  /// Describes a change in the set of ranks whose recovery messages this rank is waiting for. The
  /// rank itself is not listed: it is in that set only while it opens its client sessions.
  private void awaited(Function<Recovery, TreeSet<Rank>> gather, String messages) {
    var now = gather.apply(after.recovery()).remove(after.rank());
    if (!now.equals(gather.apply(before.recovery()).remove(after.rank()))) {
      say(
          now.isEmpty()
              ? "waits for no more " + messages
              : "waits for " + messages + " from " + Phrases.ranks(now));
    }
  }

  /// Describes the auth pins that this rank requests from other ranks, and those that it grants.
  private void remotePins() {
    each(
        Mds::requests,
        (dir, was, is) -> {
          sayIf(was == null, "a request in " + dir + " waits for an auth pin at r" + is);
          sayIf(is == null, "the request in " + dir + " stops waiting");
        });
    Function<Mds, Traversable<String>> grants =
        mds ->
            mds.remoteRequests()
                .granted()
                .toVector()
                .sortBy(Grant::dir)
                .map(it -> it.dir() + " for export t" + it.tid() + " of r" + it.rank());
    added(grants).forEach(pin -> say("grants an auth pin on " + pin));
    removed(grants).forEach(pin -> say("drops an auth pin on " + pin));
    Function<Mds, Traversable<String>> answers =
        mds ->
            mds.remoteRequests()
                .scatters()
                .toVector()
                .flatMap(it -> it._2.map(p -> "r" + p + " about the scatter lock of " + it._1));
    added(answers).forEach(it -> say("needs an answer from " + it));
    removed(answers).forEach(it -> say("has the answer of " + it));
    Function<Mds, Traversable<Integer>> aborted = mds -> mds.remoteRequests().aborted().keySet();
    added(aborted)
        .forEach(tid ->
            say("export t" + tid + " has ended, but its request for auth pins awaits an answer"));
    removed(aborted).forEach(tid -> say("the request of export t" + tid + " for auth pins ends"));
  }
}
