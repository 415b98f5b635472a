package tern.checker.lab.validate;

import static java.util.Comparator.comparingInt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import tern.checker.lab.validate.Span.Kind;
import tern.checker.lab.validate.Span.Outcome;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.cluster.Shape.Link;
import tern.tla.UserError;

/// The monitor's steps, as the ranks' own logs imply them. A map of Ceph may take several steps.
final class MapHistory {
  /// The events that publish the map of each epoch. Maps that change nothing here are left out.
  final NavigableMap<Integer, List<Event>> events = new TreeMap<>();

  private final Map<Rank, TreeSet<Integer>> changes = new HashMap<>();

  /// Takes the incarnations in the order of their starts, and adds a last span to each that ends.
  MapHistory(List<IncarnationLog> all, String needs) {
    for (var it : all) {
      if (it.isFirst() == changes.containsKey(it.rank)
          || (it.isFirst() && it.rank.number() != changes.size())) {
        throw new UserError(
            "%s: rank %s begins here, but an earlier log is missing or of another cluster; %s"
                .formatted(it.spans.getFirst().at.place(), it.rank, needs));
      }
      changes.putIfAbsent(it.rank, new TreeSet<>());
      it.states.forEach((epoch, state) -> enter(it, epoch, state));
      end(it, all);
    }
    // The monitor grants a state only to a rank that has seen its newest map.
    events.values().forEach(it -> it.sort(comparingInt(MapHistory::precedence)));
    targets(all);
  }

  private static int precedence(Event event) {
    return event instanceof Event.PublishWanted || event instanceof Event.PublishStopped ? 0 : 1;
  }

  private void enter(IncarnationLog it, int epoch, String state) {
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

  /// Ends an incarnation with the first map that is known to lack it.
  private void end(IncarnationLog it, List<IncarnationLog> all) {
    var ends = new TreeSet<>(List.of(it.offered, Integer.MAX_VALUE));
    for (var other : all) {
      other.losses.stream()
          .filter(loss -> loss.rank().equals(it.rank))
          .forEach(loss -> ends.add(loss.epoch()));
      ends.add(other.rank.equals(it.rank) ? other.spans.getFirst().epoch : 0);
    }
    int epoch = ends.tailSet(it.epoch, false).first();
    boolean removed = epoch < Integer.MAX_VALUE;
    boolean stops = it.stops && removed && it.crash == null;
    it.cutOff = it.crash != null || (removed && it.offered == it.epoch) ? it.spans.getLast() : null;
    it.ends = removed || it.crash != null;
    if (removed) {
      change(
          it.rank,
          epoch,
          stops ? new Event.PublishStopped(it.rank) : new Event.PublishFailed(it.rank));
    }
    if (it.ends) {
      var last = new Span(it, it.line, stops ? epoch : it.epoch, it.spans.getLast().subtrees);
      last.add(stops ? Kind.MAP : Kind.HALT, it.line, "");
      it.spans.add(last);
    }
  }

  private void change(Rank rank, int epoch, Event event) {
    changes.computeIfAbsent(rank, _ -> new TreeSet<>()).add(epoch);
    at(epoch).add(event);
  }

  private List<Event> at(int epoch) {
    return events.computeIfAbsent(epoch, _ -> new ArrayList<>());
  }

  /// Adds each change of an export target at the epoch in which an export first meets it, and every
  /// map that wakes an export which waits for its target.
  private void targets(List<IncarnationLog> all) {
    var targets = new HashSet<Link>();
    var wakes = new TreeSet<Integer>();
    for (var it : all) {
      boolean waits = false;
      for (var span : it.spans) {
        if (waits && span.has(Kind.MAP)) {
          wakes.add(span.epoch);
          waits = false;
        }
        for (var attempt :
            span.events.stream().flatMap(event -> event.attempts.stream()).toList()) {
          var link = new Link(it.rank, attempt.peer);
          boolean isTarget = attempt.outcome != Outcome.AWAITS_TARGET;
          waits |= !isTarget;
          if (attempt.checksTarget && (isTarget ? targets.add(link) : targets.remove(link))) {
            at(span.epoch)
                .add(
                    isTarget
                        ? new Event.PublishTarget(it.rank, attempt.peer)
                        : new Event.DropTarget(it.rank, attempt.peer));
          }
        }
      }
    }
    wakes.forEach(epoch -> events.putIfAbsent(epoch, List.of(new Event.PublishEpoch())));
  }

  /// Whether each rank that a map changes has finished its work from before that change.
  ///
  /// @param heads the next span of each incarnation
  boolean isDue(int epoch, List<Span> heads) {
    return heads.stream()
        .allMatch(head ->
            changes
                    .getOrDefault(head.rank(), new TreeSet<>())
                    .headSet(epoch, true)
                    .higher(head.epoch)
                == null);
  }
}
