package tern.ceph.explain;

import io.vavr.collection.TreeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tern.ceph.trace.describe.InFlight;
import tern.ceph.trace.describe.MigrationSide;
import tern.ceph.trace.describe.Participant;
import tern.ceph.trace.describe.Phrases;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cluster.Instance;
import tern.kernel.exporting.Export;
import tern.kernel.pinning.Grant;
import tern.kernel.session.Client;
import tern.kernel.session.Session;

/// Explains why a migration or a recovery never ends: its phase, the participant that it waits for,
/// and what happened to that participant and its messages.
final class WhyStuck extends Paragraph {
  WhyStuck(TraceIndex trace) {
    super(trace);
  }

  List<String> explain() {
    var ranks = end.mds().values();

    say("No weakly fair action is enabled, but a %s.", unfinishedWork());
    for (var mds : ranks.filter(it -> Instance.of(it) == Instance.RUNS)) {
      describeRecovery(mds);
      for (var pin : mds.remoteRequests().granted().toVector().sortBy(Grant::dir)) {
        var since = trace.cite(since(mds, then -> then.remoteRequests().granted().contains(pin)));
        say(
            "r%s has held an auth pin on %s since %s, for export t%s of r%s.",
            mds.rank(), pin.dir(), since, pin.tid(), pin.rank());
      }
      for (var side : MigrationSide.values()) {
        side.all(mds).forEach(migration -> describeMigration(mds, side, migration));
      }
    }
    return sentences;
  }

  private String unfinishedWork() {
    var ranks = end.mds().values();
    if (ranks.exists(mds -> mds.state().isRecovering())) {
      return "recovery is still in progress";
    }
    return ranks.exists(mds -> !MigrationSide.both(mds).isEmpty())
        ? "migration is still in progress"
        : "request still holds auth pins";
  }

  private RankHistory history(Rank rank) {
    return new RankHistory(trace, Participant.of(rank), last);
  }

  /// Describes what a recovering rank is waiting for. For any rank, also reports if it is delaying
  /// its resolve messages until its migrations end.
  private void describeRecovery(Mds mds) {
    var rank = mds.rank();
    var recovery = mds.recovery();
    if (mds.state().isRecovering()) {
      say("r%s has been in %s since %s.", rank, mds.state(), trace.cite(since(mds, Mds::state)));
    }
    if (mds.state() == MdsMap.State.RESOLVE) {
      describeAwaited(rank, recovery.resolveGather(), "resolves");
    }
    if (mds.state() == MdsMap.State.REJOIN) {
      describeAwaited(rank, recovery.rejoinGather(), "rejoins");
      describeAwaited(rank, recovery.rejoinAckGather(), "rejoin acks");
      if (recovery.rejoinAckGather().contains(rank)) {
        say("r%s acknowledges rejoins only once its clients' sessions are open.", rank);
      }
    }
    if (recovery.snapTable().awaited()) {
      say("r%s waits for the snapshot table from r0.", rank);
    }
    if (recovery.resolvesPending()) {
      var until =
          mds.sessionMap().unconfirmed().isEmpty()
              ? "its migrations end"
              : "its clients confirm that their caps have moved";
      say("r%s delays its resolves until %s.", rank, until);
    }
  }

  private void describeAwaited(Rank rank, TreeSet<Rank> gather, String messages) {
    if (!gather.remove(rank).isEmpty()) {
      say("r%s waits for %s from %s.", rank, messages, Phrases.ranks(gather.remove(rank)));
    }
  }

  private void describeMigration(Mds mds, MigrationSide side, MigrationSide.Migration migration) {
    var dir = migration.dir();
    say("r%s %s.", mds.rank(), history(mds.rank()).migration(side, dir));
    var export = export(mds, side, dir);
    var locks = mds.locked().keySet().filter(lock -> blocks(lock, export, dir));
    if (!locks.isEmpty()) {
      // In a final state, only an unanswered cap revocation can still hold a lock.
      say(
          "It waits for the lock of %s, which waits for a client that does not return its cap.",
          Phrases.and(locks));
      return;
    }
    var clients = unflushedClients(mds, side, dir);
    clients.forEach(client -> describeFlush(mds, dir, client));
    for (var other : clients.isEmpty() ? awaited(mds, side, dir) : unacknowledged(export)) {
      describeWaitFor(mds, side, migration, other);
    }
  }

  /// Returns the export of `dir`, or null if there is none or `side` selects the import.
  private static @Nullable Export export(Mds mds, MigrationSide side, Dir dir) {
    return side == MigrationSide.EXPORT ? mds.exports().get(dir).getOrNull() : null;
  }

  /// Whether a locked inode blocks an export in the export's current phase.
  ///
  /// @param lock the dirfrag whose inode is locked
  /// @param dir the root of the subtree that is being exported
  private static boolean blocks(Dir lock, @Nullable Export export, Dir dir) {
    if (export instanceof Export.Locking) {
      return lock.equals(dir) || isBelow(lock, dir) || isBelow(dir, lock);
    }
    return export instanceof Export.Freezing && isBelow(lock, dir);
  }

  /// Whether `dir` is a proper descendant of `ancestor`. False if `ancestor` is the root directory.
  private static boolean isBelow(Dir dir, Dir ancestor) {
    return dir.path().startsWith(ancestor.path() + "/");
  }

  /// Returns the clients that have yet to acknowledge the session flush of the export of `dir`. The
  /// result is empty for an import.
  private static TreeSet<Client> unflushedClients(Mds mds, MigrationSide side, Dir dir) {
    // Rank.NONE stands for the clients among those whose acknowledgement is missing.
    if (!(export(mds, side, dir) instanceof Export.Warned export
        && export.warningAckWaiting().contains(Rank.NONE))) {
      return TreeSet.empty();
    }
    Predicate<Session.Waiting> ofExport = it -> it.dir().equals(dir) && it.tid() == export.tid();
    return TreeSet.ofAll(
        mds.sessionMap().sessions().filterValues(it -> it.flushes().exists(ofExport)).keySet());
  }

  /// Says how long the export of `dir` has waited for `client` to acknowledge a session flush. Also
  /// describes the exporter's last message to that client.
  private void describeFlush(Mds mds, Dir dir, Client client) {
    int since =
        since(mds, then -> unflushedClients(then, MigrationSide.EXPORT, dir).contains(client));
    say(
        "It has been waiting for %s to acknowledge a session flush since %s.",
        client, trace.cite(since));
    var received = trace.received(Participant.of(client), Participant.of(mds.rank()));
    if (received.isEmpty()) {
      say("%s has received nothing from r%s.", client, mds.rank());
      return;
    }
    int lastStep = received.keySet().last();
    var step = trace.cite(lastStep);
    var message = nameWithSendingStep(received.values().last());
    switch (trace.event(lastStep)) {
      case Event.ResetSession _ ->
          say("The connection of %s broke in %s, and %s was lost.", client, step, message);
      case Event.DropCall _ -> say("%s was gone when %s arrived, in %s.", client, message, step);
      default ->
          say(
              "The last message that %s received from r%s was %s, in %s.",
              client, mds.rank(), message, step);
    }
  }

  /// Returns the ranks that a migration waits for: the bystanders that have yet to acknowledge a
  /// notification or, if there are none, the migration's peer.
  private static TreeSet<Rank> awaited(Mds mds, MigrationSide side, Dir dir) {
    var bystanders = unacknowledged(export(mds, side, dir));
    return bystanders.isEmpty()
        ? side.of(mds, dir).map(it -> bystanders.add(it.peer())).orElse(bystanders)
        : bystanders;
  }

  private static TreeSet<Rank> unacknowledged(@Nullable Export export) {
    var ranks =
        export instanceof Export.Notified it ? it.notifyAckWaiting() : TreeSet.<Rank>empty();
    return (export instanceof Export.Warned it ? ranks.addAll(it.warningAckWaiting()) : ranks)
        .filter(Rank::isSomebody);
  }

  private void describeWaitFor(
      Mds mds, MigrationSide side, MigrationSide.Migration migration, Rank other) {
    var dir = migration.dir();
    var theirs = history(other);
    boolean isPeer = migration.peer().equals(other);
    if (isPeer && theirs.has(side.other(), dir)) {
      say("It waits for r%s, which is also waiting.", other);
      return;
    }
    int since = since(mds, then -> awaited(then, side, dir).contains(other));
    say("It has been waiting for r%s since %s.", other, trace.cite(since));
    history(mds.rank()).viewOf(other).ifPresent(fact -> say("r%s %s.", mds.rank(), fact));
    var facts = new ArrayList<String>();
    if (isPeer) {
      facts.add(theirs.migration(side.other(), dir));
    }
    theirs.viewOf(other).ifPresent(facts::add);
    if (!facts.isEmpty()) {
      say("r%s %s.", other, Phrases.and(facts));
    }
    describeMessages(Participant.of(mds.rank()), Participant.of(other), dir);
    describeMessages(Participant.of(other), Participant.of(mds.rank()), dir);
  }

  /// Describes what became of the messages from participant `from` to participant `to` about the
  /// migration of `dir`. Lists the messages that `to` dropped as stale or, if there are none, the
  /// last message that it received.
  private void describeMessages(Participant to, Participant from, Dir dir) {
    var received =
        trace.received(to, from).filterValues(it -> it.isOfMigration() && it.dir().equals(dir));
    var dropped = new ArrayList<String>();
    received
        .filterKeys(step -> trace.event(step) instanceof Event.DropStale)
        .forEach((step, message) -> dropped.add(receipt(step, message)));
    if (!dropped.isEmpty()) {
      say("%s dropped messages from %s as stale: %s.", to, from, Phrases.and(dropped));
    } else if (received.isEmpty()) {
      say("%s has received nothing from %s about %s.", to, from, dir);
    } else {
      say(
          "The last message that %s received from %s about %s was %s.",
          to, from, dir, receipt(received.keySet().last(), received.values().last()));
    }
  }

  /// Returns a phrase such as `MExportDirPrep t1 (sent in step 4) in step 6`.
  private static String receipt(int step, InFlight message) {
    return nameWithSendingStep(message) + " in step " + step;
  }

  private static String nameWithSendingStep(InFlight message) {
    return message.name() + " (sent in step " + message.sentIn() + ")";
  }
}
