package tern.checker.lab.validate;

import io.vavr.collection.Map;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.checker.lab.log.LogEntry;
import tern.checker.lab.log.LoggedDirfrag;
import tern.kernel.Rank;

/// Consecutive lines of one thread of a rank. A span begins with a message, a map or a journal
/// completion, or with none of these, and includes the continuations that the thread then runs.
/// Directories are named by their inode numbers.
final class Span {
  /// The kinds of logged event. Ceph does the last four in the midst of other work, where the
  /// kernel takes steps of their own.
  enum Kind {
    RECEIVE,
    MAP,
    HALT,
    START,
    RETRY,
    FROZEN,
    FLUSHED,
    SYNCED,
    EXPORT_LOGGED,
    IMPORT_LOGGED,
    RESUME_DISCOVER,
    RESUME_PREP,
    STALE,
    PIN,
    UNPIN,
    READ_ONLY,
    STOP,
    TRIM_INODE,
    TRIM_DIRFRAG,
    FREEZE,
    SEND;

    Sequence sequence() {
      return switch (this) {
        case TRIM_INODE, TRIM_DIRFRAG -> Sequence.TRIMS;
        case FREEZE -> Sequence.FREEZES;
        case SEND -> Sequence.LOOK_UPS;
        default -> Sequence.STEPS;
      };
    }
  }

  /// The events of a sequence keep their logged order. The kernel may interleave the sequences.
  enum Sequence {
    STEPS,
    TRIMS,
    FREEZES,
    LOOK_UPS
  }

  /// A line that stands for a step of the kernel.
  static final class LoggedEvent {
    final Kind kind;
    final LogEntry at;
    final String ino;

    /// The dirfrags that Ceph printed as they were before the step.
    final List<LoggedDirfrag> before = new ArrayList<>();

    final List<Attempt> attempts = new ArrayList<>();
    @Nullable LoggedMessage message;

    /// The directory whose export or import the step gave up for a busy lock, or an empty string.
    String busy = "";

    LoggedEvent(Kind kind, LogEntry at, String ino) {
      this.kind = kind;
      this.at = at;
      this.ino = ino;
    }
  }

  /// The outcomes of an [Attempt].
  enum Outcome {
    AWAITS_TARGET,
    AWAITS_LOCK,
    AWAITS_PIN,
    GOES,
    ENDS
  }

  /// A call of `dispatch_export_dir`, in which an export tries to take its locks.
  static final class Attempt {
    final String ino;
    final Rank peer;
    Outcome outcome = Outcome.AWAITS_LOCK;

    /// Whether the call got as far as checking that the peer is an export target.
    boolean checksTarget = true;

    /// Whether something that the kernel lacks delays the freeze that the call begins.
    boolean freezesLate = true;

    /// A rank whose answer about a lock the call waits for.
    Rank lockPeer = Rank.NONE;

    /// The inodes that the call asks other ranks to pin.
    final Set<String> remotePins = new TreeSet<>();

    Attempt(String ino, Rank peer) {
      this.ino = ino;
      this.peer = peer;
    }
  }

  /// A message between two addresses, as its sender or its receiver logged it.
  static final class LoggedMessage {
    final String from;
    final String to;
    final String text;
    final LogEntry at;

    /// The dirfrags and inodes that a reply to a discover replicates, such as `dir 0x1`.
    final List<String> replicas = new ArrayList<>();

    /// The record of this message in the log of its other end: the sender or the receiver.
    @Nullable LoggedMessage otherEnd;

    /// The text to compare, as [MessageText] defines it; empty if the kernel has no such message.
    String says = "";

    Rank peer = Rank.NONE;

    /// Whether a discover asks for its base dirfrag.
    boolean wantsBaseDir;

    /// The name on a discover's path that does not exist, or an empty string.
    String missing = "";

    LoggedMessage(String from, String to, String text, LogEntry at) {
      this.from = from;
      this.to = to;
      this.text = text;
      this.at = at;
    }
  }

  final IncarnationLog incarnation;
  final LogEntry at;
  final int epoch;
  final List<LoggedEvent> events = new ArrayList<>();
  final List<LoggedMessage> sends = new ArrayList<>();

  /// The nonces of the dirfrags, and the inodes, of which the rank has received replicas.
  final java.util.Map<String, Integer> nonces = new HashMap<>();

  final List<String> inodes = new ArrayList<>();

  /// The directories whose exports have begun to flush client sessions.
  final Set<String> flushes = new TreeSet<>();

  /// For each split directory whose rest Ceph refuses to export because of an export pin, the line
  /// that says so.
  final java.util.Map<String, LogEntry> pinned = new HashMap<>();

  /// The authority of each subtree root at the end of the span.
  Map<String, String> subtrees;

  boolean runsContexts;

  /// Whether the daemon has yet to hold the root dirfrag for the first time.
  boolean opensRoot;

  /// The first sign that lines are missing or altered.
  @Nullable LogMismatch damage;

  Span(IncarnationLog incarnation, LogEntry at, int epoch, Map<String, String> subtrees) {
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

  boolean has(Kind kind) {
    return events.stream().anyMatch(event -> event.kind == kind);
  }
}
