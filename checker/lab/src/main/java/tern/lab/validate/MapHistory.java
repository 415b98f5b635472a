package tern.lab.validate;

import static java.util.Comparator.comparingInt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.cluster.Shape.Link;
import tern.lab.validate.ExportAttempt.Outcome;
import tern.lab.validate.LoggedEvent.Kind;

/// The monitor's steps, as the ranks' own logs imply them. A map of Ceph may take several steps.
final class MapHistory {
  /// The events that publish the map of each epoch. Maps that change nothing here are left out.
  final NavigableMap<Integer, List<Event>> events = new TreeMap<>();

  /// The epochs of the maps that change each rank's state.
  private final Map<Rank, TreeSet<Integer>> changes = new HashMap<>();

  /// The export targets, as far as [#addTargets] has followed them.
  private final Set<Link> targets = new HashSet<>();

  /// Infers the history from closed incarnations, in the order of their starts.
  MapHistory(List<Incarnation> incarnations) {
    for (var it : incarnations) {
      it.states.forEach((epoch, state) -> enter(it, epoch, state));
      it.removal.ifPresent(removal -> remove(it.rank, removal));
    }
    // The monitor grants a state only to a rank that has seen its newest map.
    events.values().forEach(it -> it.sort(comparingInt(MapHistory::precedence)));
    addTargets(incarnations);
  }

  private static int precedence(Event event) {
    return event instanceof Event.PublishWanted || event instanceof Event.PublishStopped ? 0 : 1;
  }

  private void enter(Incarnation it, int epoch, String state) {
    var before = it.states.lowerEntry(epoch);
    switch (state) {
      case "replay" -> change(it.rank, epoch, new Event.PublishReplay(it.rank));
      case "starting" -> change(it.rank, epoch, new Event.PublishStarting(it.rank));
      case "stopping" -> change(it.rank, epoch, new Event.PublishStopping(it.rank));
      default -> {
        // The kernel starts with every rank active, and counts clientreplay as active.
        if (before != null && !before.getValue().matches("creating|clientreplay")) {
          change(it.rank, epoch, new Event.PublishWanted(it.rank));
        }
      }
    }
  }

  private void remove(Rank rank, Incarnation.Removal removal) {
    change(
        rank,
        removal.epoch(),
        removal.stopped() ? new Event.PublishStopped(rank) : new Event.PublishFailed(rank));
  }

  private void change(Rank rank, int epoch, Event event) {
    changes.computeIfAbsent(rank, _ -> new TreeSet<>()).add(epoch);
    eventsAt(epoch).add(event);
  }

  private List<Event> eventsAt(int epoch) {
    return events.computeIfAbsent(epoch, _ -> new ArrayList<>());
  }

  /// Adds each change of an export target at the epoch in which an export first meets it, and every
  /// map that wakes an export which waits for its target.
  private void addTargets(List<Incarnation> all) {
    var wakes = new TreeSet<Integer>();
    for (var it : all) {
      boolean waits = false;
      for (var span : it.spans) {
        if (waits && span.has(Kind.MAP)) {
          wakes.add(span.epoch);
          waits = false;
        }
        for (var attempt : span.attempts()) {
          waits |= attempt.outcome == Outcome.AWAITS_TARGET;
          if (attempt.checksTarget) {
            updateTarget(new Link(it.rank, attempt.peer), attempt.outcome, span.epoch);
          }
        }
      }
    }
    wakes.forEach(epoch -> events.putIfAbsent(epoch, List.of(new Event.PublishEpoch())));
  }

  private void updateTarget(Link link, Outcome outcome, int epoch) {
    if (outcome == Outcome.AWAITS_TARGET) {
      if (targets.remove(link)) {
        eventsAt(epoch).add(new Event.DropTarget(link.from(), link.to()));
      }
    } else if (targets.add(link)) {
      eventsAt(epoch).add(new Event.PublishTarget(link.from(), link.to()));
    }
  }

  /// Whether each rank that a map changes has finished its work from before that change.
  ///
  /// @param heads the next span of each incarnation
  boolean isDue(int epoch, List<Span> heads) {
    return heads.stream().noneMatch(head -> changesBetween(head.rank(), head.epoch, epoch));
  }

  /// Whether a map after the epoch `seen`, and up to the epoch `last`, changes a rank.
  private boolean changesBetween(Rank rank, int seen, int last) {
    var next = changes.getOrDefault(rank, new TreeSet<>()).higher(seen);
    return next != null && next <= last;
  }
}
