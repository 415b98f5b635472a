package tern.runtime;

import io.vavr.control.Option;
import java.util.HashMap;
import java.util.Map;
import tern.kernel.Rank;
import tern.kernel.cluster.Model;

/// A rank's part in a change of the tree. It lets its journal run empty, stands still, and sends a
/// marker down every channel. With the markers of all others it has every message that was in
/// flight, and votes. It moves again when the monitor has decided.
final class Ballot {
  private final Model model;
  private final Core core;
  private final Inbox inbox;
  private final Ledger ledger;
  private final Map<Rank, Integer> markers = new HashMap<>();
  private Option<TreeChange> proposal = Option.none();
  private int number;
  private boolean still;
  private boolean voted;

  Ballot(Model model, Core core, Inbox inbox, Ledger ledger) {
    this.model = model;
    this.core = core;
    this.inbox = inbox;
    this.ledger = ledger;
  }

  void marked(Parcel.Marker marker) {
    markers.merge(marker.from(), marker.bulletin(), Math::max);
  }

  void published(Bulletin bulletin) {
    proposal = bulletin.proposal();
    number = bulletin.number();
    still = false;
    voted = false;
    if (bulletin.treeVersion() == core.treeVersion + 1) {
      var change = bulletin.change().get();
      if (Reshaping.isOwner(change, core.mds)) {
        core.storage.reshape(change);
      }
      core.mds = change.apply(core.mds);
      core.rules = change.apply(core.rules);
      core.treeVersion++;
      ledger.demandCheckpoint();
    } else if (bulletin.treeVersion() > core.treeVersion) {
      core.stop("cannot start: its journal misses more than one change of the directory tree");
    }
  }

  boolean isOpen() {
    return proposal.isDefined();
  }

  boolean standsStill() {
    return still;
  }

  void advance() {
    if (!isOpen() || voted || !ledger.isIdle()) {
      return;
    }
    var r = core.mds.rank();
    var others = model.shape().allRanks().remove(r);
    if (!still) {
      still = true;
      others.forEach(q -> core.parcels.add(new Parcel.Marker(r, q, number)));
    }
    if (others.forAll(q -> markers.getOrDefault(q, 0) == number)) {
      voted = true;
      core.reports.add(new Report.Vote(core.name(), number, objection(proposal.get())));
    }
  }

  private Option<String> objection(TreeChange change) {
    var now = new Model(model.shape(), model.bounds(), core.rules);
    return Reshaping.impossible(change, core.rules.tree())
        .orElse(() ->
            Reshaping.objection(change, now, core.mds, inbox.messages())
                .map(why -> why + " at " + core.name()))
        .orElse(() ->
            Reshaping.isOwner(change, core.mds) ? core.storage.objection(change) : Option.none());
  }
}
