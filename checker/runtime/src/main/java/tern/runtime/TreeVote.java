package tern.runtime;

import io.vavr.control.Option;
import java.util.HashMap;
import java.util.Map;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;

/// A rank's part in the vote on a [TreeChange]. The rank waits until its journal is durable,
/// pauses, and sends a marker message to every other rank. Channels are FIFO, so once the markers
/// of all other ranks have arrived, no message from them is still in flight. The rank then votes,
/// and resumes when the monitor has decided.
final class TreeVote {
  private final Model model;
  private final NodeState shared;
  private final Inbox inbox;
  private final JournalQueue journalQueue;
  private final Map<Rank, Integer> markers = new HashMap<>();
  private Option<TreeChange> proposal = Option.none();
  private int number;
  private boolean still;
  private boolean voted;

  TreeVote(Model model, NodeState shared, Inbox inbox, JournalQueue journalQueue) {
    this.model = model;
    this.shared = shared;
    this.inbox = inbox;
    this.journalQueue = journalQueue;
  }

  void marked(Parcel.Marker marker) {
    markers.merge(marker.from(), marker.bulletin(), Math::max);
  }

  void published(Bulletin bulletin) {
    proposal = bulletin.proposal();
    number = bulletin.number();
    still = false;
    voted = false;
    if (bulletin.treeVersion() == shared.treeVersion + 1) {
      var change = bulletin.change().get();
      if (TreeChanges.isOwner(change, shared.mds)) {
        shared.storage.reshape(change);
      }
      shared.mds = change.apply(shared.mds);
      shared.rules = change.apply(shared.rules);
      shared.treeVersion++;
      journalQueue.demandCheckpoint();
    } else if (bulletin.treeVersion() > shared.treeVersion) {
      shared.stop(
          ExitCause.OTHER,
          "cannot start: its journal misses more than one change of the directory tree");
    }
  }

  boolean isOpen() {
    return proposal.isDefined();
  }

  boolean standsStill() {
    return still;
  }

  void advance() {
    if (!isOpen() || voted || !journalQueue.isIdle()) {
      return;
    }
    var r = shared.mds.rank();
    var others = model.shape().allRanks().remove(r);
    if (!still) {
      still = true;
      others.forEach(q -> shared.parcels.add(new Parcel.Marker(r, q, number)));
    }
    if (others.forAll(q -> markers.getOrDefault(q, 0) == number)) {
      voted = true;
      shared.reports.add(new Report.Vote(shared.name(), number, objection(proposal.get())));
    }
  }

  private Option<String> objection(TreeChange change) {
    var now = new Model(model.shape(), model.bounds(), shared.rules);
    return TreeChanges.impossible(change, shared.rules.tree())
        .orElse(() ->
            TreeChanges.objection(change, now, shared.mds, inbox.messages())
                .map(why -> why + " at " + shared.name()))
        .orElse(() ->
            TreeChanges.isOwner(change, shared.mds)
                ? shared.storage.objection(change)
                : Option.none());
  }
}
