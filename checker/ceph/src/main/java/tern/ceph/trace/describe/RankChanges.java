package tern.ceph.trace.describe;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.ClusterCodec;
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
import tern.kernel.queue.ExportQueue;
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

  /// Describes all changes to a rank, one in each line.
  static List<String> between(Cluster before, Cluster after, Participant rank) {
    var changes = new RankChanges(rank.mds(before), rank.mds(after));
    if (changes.after.halted() && !changes.before.halted()) {
      changes.describeHalt();
    } else {
      changes.describeAll();
    }
    if (changes.lines.isEmpty() && !changes.before.equals(changes.after)) {
      changes.describeFields(encode(before, rank), encode(after, rank));
    }
    changes.describeRequestToMonitor(before, after);
    return changes.lines;
  }

  /// Describes only the changes that an operator could follow in Ceph: to the rank's state, its
  /// migrations, its journal and its sessions.
  public static List<String> outline(Cluster before, Cluster after, Participant rank) {
    var changes = new RankChanges(rank.mds(before), rank.mds(after));
    if (!changes.after.halted()) {
      changes.describeOutline();
      changes.describeRequestToMonitor(before, after);
    }
    return changes.lines;
  }

  /// Describes, field by field, a change that has no hand-written description.
  private void describeFields(Value old, Value now) {
    Diff.between(old, now).stream()
        .filter(it -> OMITTED.stream().noneMatch(it.path()::startsWith))
        .forEach(it -> say(it.toString()));
  }

  private void describeOutline() {
    sayIf(differs(Mds::state), "enters the state " + after.state());
    lines.addAll(MigrationChanges.between(before, after));
    describeQueue(before.exportQueue(), after.exportQueue());
    describeAmbiguousImports();
    describeJournal();
    describeLocks();
    describeSessions();
    each(Mds::delayedExpires, this::describeDeferredExpires);
    lines.addAll(new RecoveryChanges(before, after).describe());
    lines.addAll(new RemotePinChanges(before, after).describe());
  }

  private void describeRequestToMonitor(Cluster old, Cluster now) {
    var earlier = old.monitor().asked().get(after.rank());
    var state = now.monitor().asked().get(after.rank()).getOrNull();
    if (state != null && !earlier.contains(state)) {
      say(
          "asks the monitor "
              + (state == MdsMap.State.STOPPED ? "to mark it stopped" : "for the state " + state));
    }
  }

  /// Returns a rank's state as a TLA+ value.
  private static Value encode(Cluster state, Participant rank) {
    return Fields.at(Fields.field(CLUSTERS.encode(state), "mds"), rank.asRank().number());
  }

  private void describeHalt() {
    say("✗ crashes");
    lines.addAll(MigrationChanges.between(before, after));
    after
        .journal()
        .forEach(it -> say(EntryLabel.of(it).title() + " may or may not have reached the journal"));
  }

  private void describeAll() {
    sayIf(differs(Mds::incarnation), "incarnation " + after.incarnation() + " starts");
    sayIf(differs(Mds::map), Phrases.map(after.map()));
    after.map().targets().forEach(this::describeTargets);
    lines.addAll(MigrationChanges.between(before, after));
    describeQueue(before.exportQueue(), after.exportQueue());
    describeAmbiguousImports();
    each(Mds::cache, this::describeCache);
    each(Mds::inodes, this::describeInode);
    describeWaiters();
    describeJournal();
    describeClaims();
    describeLocks();
    describeSessions();
    each(Mds::delayedExpires, this::describeDeferredExpires);
    lines.addAll(new RecoveryChanges(before, after).describe());
    lines.addAll(new RemotePinChanges(before, after).describe());
    sayIf(differs(Mds::readonly), "becomes read-only");
    sayIf(differs(Mds::assertion), "✗ aborts on assertion " + after.assertion());
  }

  /// Describes the changes to the export targets of rank `r` in this rank's map. The targets that
  /// have lapsed while this rank was down are omitted.
  private void describeTargets(Rank r, TreeSet<Rank> targets) {
    var old = before.map().targetsOf(r);
    targets.removeAll(old).forEach(it -> say("r" + r + " may now export to r" + it));
    if (!differs(Mds::incarnation)) {
      old.removeAll(targets).forEach(it -> say("r" + r + " may no longer export to r" + it));
    }
  }

  private void describeAmbiguousImports() {
    each(
        Mds::ambiguousImports,
        (dir, was, is) -> {
          sayIf(was == null, "import " + dir + ": ambiguous");
          sayIf(is == null, "import " + dir + ": no longer ambiguous");
        });
  }

  /// Describes the changes to the export queue. The queue's counters are omitted, because they can
  /// be derived from the rank's exports.
  private void describeQueue(ExportQueue old, ExportQueue now) {
    sayIf(old.maxSize() != now.maxSize(), "size limit for one export: " + now.maxSize());
    now.splits()
        .filter((id, split) -> !old.splits().get(id).contains(split))
        .values()
        .forEach(it -> say(it.dir() + " is exported in parts; unfinished parts: " + it.pending()));
    for (var split : old.splits().rejectKeys(now.splits()::containsKey).values()) {
      say("all parts of " + split.dir() + " have ended");
    }
    var entries = now.entries().map(it -> it.dir() + " to r" + it.dest());
    sayIf(!old.entries().equals(now.entries()), "export queue: " + Phrases.list(entries, "empty"));
    sayIf(
        old.gen() != now.gen(),
        old.splits().isEmpty()
            ? "earlier queued exports are discarded"
            : "the remaining parts of split exports are discarded");
  }

  private void describeCache(Dir dir, @Nullable Dirfrag was, @Nullable Dirfrag is) {
    if (is == null) {
      say(dir + " leaves the cache");
    } else if (was == null) {
      var frozen = is.frozen() ? ", frozen" : "";
      say(dir + " enters the cache" + frozen + ", authority " + Phrases.auth(is.dirAuth()));
    } else {
      lines.addAll(new DirfragChanges(was, is).describe(dir));
    }
  }

  private void describeInode(Dir dir, @Nullable TreeSet<Pin> was, @Nullable TreeSet<Pin> is) {
    if (is == null) {
      say("drops the inode of " + dir);
    } else if (was == null) {
      say("caches the inode of " + dir);
    } else {
      var pins = is.isEmpty() ? " no longer pinned" : " pinned: " + is.mkString(", ");
      say("inode of " + dir + pins);
    }
  }

  private void describeWaiters() {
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

  /// Describes the journal entries that the step has submitted, made durable or lost. An
  /// [Entry.ExportGo] is not written: it stands for an exporter's wait for a flush of the journal.
  private void describeJournal() {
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
  private void describeClaims() {
    sayJournalRecords(newClaims(Replay.Standing.AMBIGUOUS), "an ambiguous import of");
    sayJournalRecords(removed(mds -> mds.durable().keySet()), "no claim to");
    sayJournalRecords(newClaims(Replay.Standing.OWNED), "authority for");
  }

  /// Returns the subtrees to which the durable journal gives this standing now, but did not before.
  private Vector<Dir> newClaims(Replay.Standing standing) {
    return added(mds -> mds.durable().filterValues(standing::equals).keySet());
  }

  private void sayJournalRecords(Vector<Dir> dirs, String conclusion) {
    sayIf(!dirs.isEmpty(), "its journal now records " + conclusion + " " + dirs.mkString(", "));
  }

  private void describeLocks() {
    each(
        Mds::locked,
        (dir, was, is) -> {
          sayIf(is == null, "lock of " + dir + " released");
          sayIf(was == null, "lock of " + dir + " taken by a request");
        });
    sayIf(
        !removed(Mds::flushes).isEmpty() && !MigrationChanges.endsFlush(before, after),
        MigrationChanges.FLUSHED + ", but no export is waiting for it");
    removed(Mds::uncommitted).forEach(dir -> say(dir + " is committed"));
  }

  /// Describes the changes to the rank's client sessions.
  ///
  /// An import marks sessions to keep them open, and the rank counts these marks. A change in the
  /// count is reported only if no other line reports a change in the marks.
  private void describeSessions() {
    var sessions = new SessionChanges(before.sessionMap(), after.sessionMap());
    lines.addAll(sessions.describe());
    if (differs(Mds::importing) && !sessions.changesMarks()) {
      say(
          after.importing() > before.importing()
              ? "an import marks the clients' sessions, so they cannot be closed"
              : "an import removes its mark from the clients' sessions");
    }
  }

  private void describeDeferredExpires(
      Dir dir, @Nullable Vector<Late> was, @Nullable Vector<Late> is) {
    if (is == null || is.isEmpty()) {
      say("the deferred cache expires for " + dir + " are processed or dropped");
      return;
    }
    for (var late : was == null ? is : without(is, was)) {
      say("defers the cache expire from r" + late.from() + " until the export ends");
    }
  }
}
