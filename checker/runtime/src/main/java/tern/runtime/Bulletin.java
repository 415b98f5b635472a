package tern.runtime;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.control.Option;
import tern.kernel.Event;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.session.Client;

/// All that the monitor has decided.
///
/// @param number its place in the sequence, from 1
/// @param cause the event of the kernel that has led to it, if one has
/// @param map the kernel's map
/// @param lives which process is each rank's instance, as its beacon numbers it
/// @param gone the clients that were silent for too long, and are shut out
/// @param treeVersion how often the tree has changed
/// @param change its last change; no rank is further behind, since all vote on each
/// @param proposal a change on which the ranks vote until the next bulletin
public record Bulletin(
    int number,
    Option<Event> cause,
    MdsMap map,
    TreeMap<Rank, Integer> lives,
    TreeSet<Client> gone,
    int treeVersion,
    Option<TreeChange> change,
    Option<TreeChange> proposal) {
  /// What holds before the monitor has said anything.
  static Bulletin none(MdsMap first) {
    return new Bulletin(
        0,
        Option.none(),
        first,
        first.incarnation(),
        TreeSet.empty(),
        0,
        Option.none(),
        Option.none());
  }

  Bulletin after(Event event, MdsMap nextMap, TreeMap<Rank, Integer> nextLives) {
    return new Bulletin(
        number + 1,
        Option.some(event),
        nextMap,
        nextLives,
        event instanceof Event.ClientGone(var c) ? gone.add(c) : gone,
        treeVersion,
        change,
        Option.none());
  }

  Bulletin proposing(Option<TreeChange> next) {
    return new Bulletin(number + 1, Option.none(), map, lives, gone, treeVersion, change, next);
  }

  Bulletin accepted() {
    return new Bulletin(
        number + 1, Option.none(), map, lives, gone, treeVersion + 1, proposal, Option.none());
  }
}
