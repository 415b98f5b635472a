package tern.lab.validate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.kernel.Rank;
import tern.lab.log.LogEntry;
import tern.lab.validate.LoggedEvent.Kind;

/// The time in which one daemon holds one rank, as its log shows it. [IncarnationReader] fills in
/// the fields. All epochs are Ceph's.
final class Incarnation {
  /// A report that a rank has failed or stopped by the map of an epoch.
  record Loss(Rank rank, int epoch) {}

  /// A journal entry of a migration that the daemon has replayed.
  ///
  /// @param type Ceph's class of the entry, such as `EExport`
  /// @param failed whether the entry ends an import that has failed
  record ReplayedEntry(String type, String ino, boolean failed) {}

  /// The first map that is known to lack an incarnation.
  ///
  /// @param stopped whether the rank has stopped; if not, it has failed
  record Removal(int epoch, boolean stopped) {}

  final Rank rank;
  final String address;
  final List<Span> spans = new ArrayList<>();
  final List<LoggedMessage> arrivals = new ArrayList<>();

  /// The state that the rank enters with each epoch, by Ceph's name, such as `replay`.
  final NavigableMap<Integer, String> states = new TreeMap<>();

  final List<Loss> losses = new ArrayList<>();
  final List<ReplayedEntry> replayed = new ArrayList<>();

  /// The peer of each export, by the id of its request.
  final Map<String, Rank> exportRequests = new HashMap<>();

  /// The epoch of the last map that the daemon has handled as this rank.
  int handledEpoch;

  /// The epoch of the last map that the daemon received before it respawned, or else
  /// [#handledEpoch].
  int receivedEpoch;

  boolean asksToStop;

  /// The last line so far, up to the report of a crash.
  LogEntry lastLine;

  /// The line that reports the daemon's crash.
  @Nullable LogEntry crash;

  /// The first lines of that report, with the stack.
  final List<String> crashReport = new ArrayList<>();

  /// The span in the midst of which the daemon may have died. Set by [#close].
  @Nullable Span cutOff;

  /// The incarnation's removal from the map. Set by [#close].
  Optional<Removal> removal = Optional.empty();

  Incarnation(Rank rank, String address, LogEntry firstLine) {
    this.rank = rank;
    this.address = address;
    this.lastLine = firstLine;
  }

  int firstEpoch() {
    return spans.getFirst().epoch;
  }

  /// Whether this incarnation has created its rank.
  boolean isFirst() {
    return states.containsValue("creating");
  }

  boolean hasBeenActive() {
    return states.containsValue("active");
  }

  boolean hasFinishedReplay() {
    return states.containsValue("replay") && states.size() > 1;
  }

  /// Whether the logs show the incarnation's end.
  boolean ends() {
    return removal.isPresent() || crash != null;
  }

  List<LoggedMessage> sends() {
    return spans.stream().flatMap(span -> span.sends.stream()).toList();
  }

  /// Infers from the logs of all incarnations how this one ends. If it does, adds a last span, in
  /// which the rank halts or sees that it has stopped.
  void close(List<Incarnation> all) {
    removal = removalEpoch(all).map(epoch -> new Removal(epoch, asksToStop && crash == null));
    if (!ends()) {
      return;
    }
    boolean respawned = receivedEpoch != handledEpoch;
    if (crash != null || !respawned) {
      cutOff = spans.getLast();
    }
    var stopEpoch = removal.filter(Removal::stopped).map(Removal::epoch);
    var last = new Span(this, lastLine, stopEpoch.orElse(handledEpoch), spans.getLast().subtrees);
    last.add(stopEpoch.isPresent() ? Kind.MAP : Kind.HALT, lastLine, LoggedEvent.NO_INO);
    spans.add(last);
  }

  /// Returns the first later epoch that makes this daemon respawn, that any daemon reports as the
  /// loss of this rank, or that gives the rank to a successor.
  private Optional<Integer> removalEpoch(List<Incarnation> all) {
    var epochs = new TreeSet<>(List.of(receivedEpoch));
    for (var other : all) {
      other.losses.stream()
          .filter(loss -> loss.rank().equals(rank))
          .forEach(loss -> epochs.add(loss.epoch()));
      if (other.rank.equals(rank)) {
        epochs.add(other.firstEpoch());
      }
    }
    return Optional.ofNullable(epochs.higher(handledEpoch));
  }
}
