package tern.checker.lab.log;

import static tern.checker.lab.log.LoggedMigration.name;

import java.util.List;
import java.util.regex.Pattern;

/// The next thing that an unfinished migration needs.
///
/// @param on the ranks and clients that must act, as far as the log shows them
record LoggedWait(String what, List<String> on) {
  static final String JOURNAL = "the OSDs to write its journal";
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  /// A cap that is being revoked, which Ceph prints as `CLIENT=PENDING/ISSUED/WANTED@SEQ`.
  private static final Pattern REVOKING = Pattern.compile("[{,](\\d+)=[-\\w]+/[-\\w]+/[-\\w]+@");

  static LoggedWait of(LoggedMigration it) {
    List<String> peer = it.knowsPeer() ? List.of(name(it.peer)) : List.of();
    var awaited = List.copyOf(it.awaited.keySet());
    return switch (it.phase()) {
      case BEGUN, LOCKING -> locking(it);
      case DISCOVERING ->
          new LoggedWait("the importer to look up the directory (export_discover_ack)", peer);
      case FREEZING ->
          new LoggedWait(
              "the requests and locks in the subtree to release their auth pins", List.of());
      case PREPPING ->
          it.isExport
              ? new LoggedWait("the importer to prepare (export_prep_ack)", peer)
              : new LoggedWait(
                  "replicas of the nested subtrees' roots, from their owners", List.of());
      case WARNING ->
          it.obstacle.isEmpty()
              ? new LoggedWait(
                  "the warning or the flush to be acknowledged (export_notify_ack, flushmsg_ack)",
                  awaited)
              : new LoggedWait(JOURNAL, List.of());
      case EXPORTING -> new LoggedWait("the importer to journal the subtree (export_ack)", peer);
      case LOGGINGSTART, LOGGINGFINISH -> new LoggedWait(JOURNAL, List.of());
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
    if (it.lock == null) {
      return it.obstacle.isEmpty()
          ? new LoggedWait("its locks, or the importer to look up the directory", List.of())
          : new LoggedWait(
              it.obstacle,
              it.obstacle.contains("from r") ? numbers(NUMBER, it.obstacle, "r") : List.of());
    }
    var line = it.lock.text();
    var object = line.substring(line.indexOf(it.lockedObject));
    int start = object.indexOf("(" + it.obstacle + " ");
    int end = object.indexOf(')', start);
    var lock = start < 0 || end < 0 ? it.obstacle : object.substring(start, end + 1);
    var on = numbers(NUMBER, lock.replaceFirst(".* g=([\\d,]+).*|.*", "$1"), "r");
    if (on.isEmpty()) {
      on = numbers(REVOKING, object, "client.");
    }
    int authority = (int) LoggedMigration.number(object, " rep@");
    return new LoggedWait(
        "the lock %s of %s".formatted(lock, LoggedDirfrag.pathIn(object)),
        on.isEmpty() ? List.of(name(authority < 0 ? it.first.rank() : authority)) : on);
  }

  private static List<String> numbers(Pattern pattern, String text, String prefix) {
    return pattern.matcher(text).results().map(it -> prefix + it.group(it.groupCount())).toList();
  }
}
