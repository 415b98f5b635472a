package tern.runtime;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.control.Option;
import tern.kernel.Event;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.session.Client;

/// A numbered update that the monitor broadcasts. It holds the monitor's complete state: the MDS
/// map, the current processes, the evicted clients and the version of the directory tree.
///
/// @param number the sequence number, from 1
/// @param cause the kernel event that caused this update, if any
/// @param map the kernel's MDS map
/// @param lives for each rank, the number of the process that is its current incarnation; see
///   [Report.Beacon#life]
/// @param gone the clients that were evicted because they sent no beacon in time
/// @param treeVersion the number of changes to the directory tree so far
/// @param change the latest change to the tree. No rank can be more than one change behind, because
///   all ranks vote on each change.
/// @param proposal a proposed change to the tree; the ranks vote on it until the next bulletin
/// @param journals for each rank, the lineage that its current incarnation last reported
public record Bulletin(
    int number,
    Option<Event> cause,
    MdsMap map,
    TreeMap<Rank, Integer> lives,
    TreeSet<Client> gone,
    int treeVersion,
    Option<TreeChange> change,
    Option<TreeChange> proposal,
    TreeMap<Rank, Lineage> journals) {

  /// Returns a copy with different lineages.
  public Bulletin withJournals(TreeMap<Rank, Lineage> other) {
    return new Bulletin(number, cause, map, lives, gone, treeVersion, change, proposal, other);
  }

  /// Returns what is wrong with a journal of rank `r`, if it is not the one that the monitor knows.
  Option<Lineage.Objection> objection(Rank r, Lineage journal) {
    return journals.get(r).flatMap(known -> journal.objection(known, lives.get(r).get()));
  }

  /// Returns the placeholder bulletin, with number 0, that is used until the monitor publishes its
  /// first update.
  static Bulletin none(MdsMap first) {
    return new Bulletin(
        /* number= */ 0,
        /* cause= */ Option.none(),
        first,
        /* lives= */ first.incarnation(),
        /* gone= */ TreeSet.empty(),
        /* treeVersion= */ 0,
        /* change= */ Option.none(),
        /* proposal= */ Option.none(),
        /* journals= */ TreeMap.empty());
  }

  /// Returns the next bulletin, which announces a step of the monitor and withdraws any proposal.
  Bulletin after(Event event, MdsMap nextMap, TreeMap<Rank, Integer> nextLives) {
    return new Bulletin(
        number + 1,
        Option.some(event),
        nextMap,
        nextLives,
        event instanceof Event.ClientGone(var c) ? gone.add(c) : gone,
        treeVersion,
        change,
        Option.none(),
        /* journals= */ TreeMap.empty());
  }

  /// Returns the next bulletin, which opens a vote on `next`, or ends the vote if that is empty.
  Bulletin proposing(Option<TreeChange> next) {
    return new Bulletin(
        number + 1,
        Option.none(),
        map,
        lives,
        gone,
        treeVersion,
        change,
        next,
        /* journals= */ TreeMap.empty());
  }

  /// Returns the next bulletin, which puts the proposed change into effect.
  Bulletin accepted() {
    return new Bulletin(
        number + 1,
        Option.none(),
        map,
        lives,
        gone,
        treeVersion + 1,
        proposal,
        Option.none(),
        /* journals= */ TreeMap.empty());
  }
}
