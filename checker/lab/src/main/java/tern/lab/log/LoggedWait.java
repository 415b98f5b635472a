package tern.lab.log;

import static tern.lab.log.LogText.rankName;

import java.util.List;
import java.util.regex.Pattern;

/// The next thing that an unfinished migration needs.
///
/// @param on the ranks and clients that must act, as far as the log shows them
record LoggedWait(String what, List<String> on) {
  private static final LoggedWait JOURNAL =
      new LoggedWait("the OSDs to write its journal", List.of());
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  /// The ranks whose answers a lock gathers, which Ceph prints as `g=1,2`.
  private static final Pattern GATHERING = Pattern.compile(".* g=([\\d,]+)");

  /// A cap that is being revoked, which Ceph prints as `CLIENT=PENDING/ISSUED/WANTED@SEQ`.
  private static final Pattern REVOKING = Pattern.compile("[{,](\\d+)=[-\\w]+/[-\\w]+/[-\\w]+@");

  static LoggedWait of(LoggedMigration it) {
    List<String> peer = it.knowsPeer() ? List.of(rankName(it.peer)) : List.of();
    var awaited = it.awaited();
    return switch (it.phase()) {
      case BEGUN, LOCKING -> locking(it);
      case DISCOVERING ->
          new LoggedWait("the importer to look up the directory (export_discover_ack)", peer);
      case FREEZING ->
          new LoggedWait(
              "the requests and locks in the subtree to release their auth pins", List.of());
      case PREPPING ->
          it.isExport()
              ? new LoggedWait("the importer to prepare (export_prep_ack)", peer)
              : new LoggedWait(
                  "replicas of the nested subtrees' roots, from their owners", List.of());
      case WARNING ->
          it.obstacle == null
              ? new LoggedWait(
                  "the warning or the flush to be acknowledged (export_notify_ack, flushmsg_ack)",
                  awaited)
              : JOURNAL;
      case EXPORTING -> new LoggedWait("the importer to journal the subtree (export_ack)", peer);
      case LOGGINGSTART, LOGGINGFINISH -> JOURNAL;
      case NOTIFYING, CANCELLING, ABORTING ->
          new LoggedWait("the bystanders to acknowledge the outcome (export_notify_ack)", awaited);
      case DISCOVERED -> new LoggedWait("the exporter to freeze the subtree (export_prep)", peer);
      case PREPPED -> new LoggedWait("the subtree's contents (export)", peer);
      case ACKING, FINISHING ->
          new LoggedWait(
              it.reason.isEmpty()
                  ? "the exporter to finish (export_finish)"
                  : "the exporter's resolve, because " + it.reason,
              peer);
    };
  }

  private static LoggedWait locking(LoggedMigration it) {
    return switch (it.obstacle) {
      case null -> new LoggedWait("its locks, or the importer to look up the directory", List.of());
      case Obstacle.Journal _ -> JOURNAL;
      case Obstacle.Lock lock -> forLock(lock, it.first.rank());
      // The rank is -1 if the line is cut off, and is then listed without its sign.
      case Obstacle.RemotePin(int rank) ->
          new LoggedWait("an auth pin on its path, from r" + rank, List.of("r" + Math.abs(rank)));
      case Obstacle.Other(var description) -> new LoggedWait(description, List.of());
    };
  }

  /// Returns the wait of a rank for a lock. It waits on the ranks whose answers the lock gathers,
  /// or else on the clients whose caps are being revoked, or else on the object's authority.
  private static LoggedWait forLock(Obstacle.Lock lock, int rank) {
    var line = lock.lastLine().text();
    var object = line.substring(line.indexOf(lock.object()));
    int start = object.indexOf("(" + lock.type() + " ");
    int end = object.indexOf(')', start);
    var state = start < 0 || end < 0 ? lock.type() : object.substring(start, end + 1);
    var gather = GATHERING.matcher(state);
    var on = gather.lookingAt() ? numbers(NUMBER, gather.group(1), "r") : List.<String>of();
    if (on.isEmpty()) {
      on = numbers(REVOKING, object, "client.");
    }
    if (on.isEmpty()) {
      int authority = LogText.rankAfter(object, " rep@");
      on = List.of(rankName(authority < 0 ? rank : authority));
    }
    return new LoggedWait("the lock %s of %s".formatted(state, LoggedDirfrag.pathIn(object)), on);
  }

  private static List<String> numbers(Pattern pattern, String text, String prefix) {
    return pattern.matcher(text).results().map(it -> prefix + it.group(it.groupCount())).toList();
  }
}
