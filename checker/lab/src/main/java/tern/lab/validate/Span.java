package tern.lab.validate;

import io.vavr.collection.TreeMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.kernel.Rank;
import tern.lab.log.LogEntry;
import tern.lab.validate.LoggedEvent.Kind;

/// Consecutive lines of one thread of a rank. A span begins with a message, a map or a journal
/// completion, or with none of these, and includes the continuations that the thread then runs.
/// Directories are named by their inode numbers.
final class Span {
  final Incarnation incarnation;

  /// The first line.
  final LogEntry at;

  /// Ceph's epoch of the map that the rank has in this span.
  final int epoch;

  final List<LoggedEvent> events = new ArrayList<>();
  final List<LoggedMessage> sends = new ArrayList<>();

  /// The nonce of each dirfrag of which the rank has received a replica.
  final Map<String, Integer> gainedDirfrags = new HashMap<>();

  /// The inodes of which the rank has received replicas.
  final List<String> gainedInodes = new ArrayList<>();

  /// The directories whose exports have begun to flush client sessions.
  final Set<String> flushes = new TreeSet<>();

  /// For each split directory whose rest Ceph refuses to export because of an export pin, the line
  /// that says so.
  final Map<String, LogEntry> pinned = new HashMap<>();

  /// The authority of each subtree root at the end of the span, as [Authorities] writes it.
  TreeMap<String, String> subtrees;

  /// Whether the thread runs the rank's queued continuations.
  boolean runsContexts;

  /// Whether the daemon has yet to hold the root dirfrag for the first time.
  boolean awaitsRoot;

  /// The first sign that lines are missing or altered.
  @Nullable LogMismatch damage;

  Span(Incarnation incarnation, LogEntry at, int epoch, TreeMap<String, String> subtrees) {
    this.incarnation = incarnation;
    this.at = at;
    this.epoch = epoch;
    this.subtrees = subtrees;
  }

  Rank rank() {
    return incarnation.rank;
  }

  /// Whether the daemon may have died in the midst of this span.
  boolean isCutOff() {
    return this == incarnation.cutOff;
  }

  /// Returns the line that reports a crash in this span, if there is one.
  @Nullable LogEntry crash() {
    return isCutOff() ? incarnation.crash : null;
  }

  LoggedEvent add(Kind kind, LogEntry line, String ino) {
    events.add(new LoggedEvent(kind, line, ino));
    return events.getLast();
  }

  /// Notes that lines are missing or altered, unless an earlier line has shown that.
  void markDamaged(LogEntry line, String reason) {
    if (damage == null) {
      damage = new LogMismatch(line, reason);
    }
  }

  boolean has(Kind kind) {
    return events.stream().anyMatch(event -> event.kind == kind);
  }

  List<ExportAttempt> attempts() {
    return events.stream().flatMap(event -> event.attempts.stream()).toList();
  }
}
