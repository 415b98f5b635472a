package tern.lab.validate;

import static java.util.Comparator.comparingInt;
import static java.util.Comparator.comparingLong;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tern.lab.log.DaemonLog;
import tern.lab.log.Logs;
import tern.lab.validate.LoggedEvent.Kind;
import tern.support.UserError;

/// The logs of a cluster as a tree, a history of maps, and the spans of all ranks in causal order.
final class Recording {
  /// The end of an error message about logs that cannot be checked.
  static final String REQUIREMENTS =
      "--check needs the logs of all ranks from the creation of the file system, with debug_ms 1"
          + " and debug_mds 10";

  final DirectoryTree tree = new DirectoryTree();

  /// The incarnations of all ranks, in the order of their starts.
  final List<Incarnation> incarnations = new ArrayList<>();

  final List<Span> spans;
  final LateDirs lateDirs;
  final MapHistory maps;

  /// Ceph's version, such as `18.2.7`; empty if the first incarnation's log does not name it.
  final String version;

  /// Reads the logs to their ends. Throws a [UserError] if they cannot be checked.
  Recording(Logs logs) {
    logs.daemons().forEach(log -> incarnations.addAll(DaemonReader.read(log, tree)));
    incarnations.sort(comparingInt(Incarnation::firstEpoch));
    logs.daemons().forEach(Recording::requireDetail);
    requireWholeHistory();
    incarnations.forEach(it -> it.close(incarnations));
    version = incarnations.getFirst().lastLine.log().version();
    maps = new MapHistory(incarnations);
    lateDirs = LateDirs.find(tree, incarnations);
    tree.removeAll(lateDirs.omitted());
    MessagePairs.link(incarnations);
    MessageSummariser.summariseAll(tree, incarnations);
    spans = causalOrder();
  }

  private static void requireDetail(DaemonLog log) {
    boolean hasLevel = log.debugMds() >= DaemonReader.LEVEL;
    if (log.isOfMds() && !(hasLevel && log.debugMs())) {
      throw new UserError(
          "%s was written without %s; %s"
              .formatted(log.name(), hasLevel ? "debug_ms 1" : "debug_mds 10", REQUIREMENTS));
    }
  }

  /// Checks that the ranks are created once each, in order, and before any other incarnation.
  private void requireWholeHistory() {
    if (incarnations.isEmpty()) {
      throw new UserError("no daemon takes a rank in these logs; " + REQUIREMENTS);
    }
    int createdRanks = 0;
    for (var it : incarnations) {
      int rank = it.rank.number();
      if (it.isFirst() && rank == createdRanks) {
        createdRanks++;
      } else if (it.isFirst() || rank >= createdRanks) {
        throw new UserError(
            "%s: rank %s begins here, but an earlier log is missing or of another cluster; %s"
                .formatted(it.spans.getFirst().at.place(), it.rank, REQUIREMENTS));
      }
    }
  }

  /// Whether the release is later than Nautilus.
  boolean isReef() {
    return !version.matches("1[0-4]\\..*");
  }

  /// Whether all daemons that hold a rank run the same release, and it is one that the lab runs.
  boolean isOfKnownRelease() {
    return version.matches("1[468]\\..*")
        && incarnations.stream()
            .allMatch(it -> it.lastLine.log().version().startsWith(version.substring(0, 3)));
  }

  /// Merges the spans by time, except that none precedes its cause, since clocks are coarse.
  private List<Span> causalOrder() {
    var ordered = new ArrayList<Span>();
    var queues = new ArrayList<Deque<Span>>();
    incarnations.forEach(it -> queues.add(new ArrayDeque<>(it.spans)));
    var sent = new HashSet<LoggedMessage>();
    while (!queues.isEmpty()) {
      queues.sort(comparingLong(queue -> queue.getFirst().at.micros()));
      var heads = queues.stream().map(Deque::getFirst).toList();
      var arrived = heads.stream().filter(span -> hasArrived(span, sent)).toList();
      var next =
          arrived.stream()
              .filter(span -> !span.has(Kind.MAP) || maps.isDue(span.epoch, heads))
              .findFirst()
              .orElse((arrived.isEmpty() ? heads : arrived).getFirst());
      ordered.add(queues.get(heads.indexOf(next)).removeFirst());
      sent.addAll(next.sends);
      queues.removeIf(Deque::isEmpty);
    }
    return ordered;
  }

  /// Whether each message that a span receives has been sent, if any log sends it.
  private static boolean hasArrived(Span span, Set<LoggedMessage> sent) {
    return span.events.stream()
        .allMatch(event ->
            event.kind != Kind.RECEIVE
                || event.message == null
                || event.message.otherEnd == null
                || sent.contains(event.message.otherEnd));
  }
}
