package tern.checker.lab.log;

import static tern.checker.lab.log.Migration.name;

import java.util.List;
import java.util.regex.Pattern;

/// The next thing that an unfinished migration needs.
///
/// @param on the ranks and clients that must act, as far as the log shows them
record Wait(String what, List<String> on) {
  static final String JOURNAL = "the OSDs to write its journal";
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  /// A cap that is being revoked, which Ceph prints as `CLIENT=PENDING/ISSUED/WANTED@SEQ`.
  private static final Pattern REVOKING = Pattern.compile("[{,](\\d+)=[-\\w]+/[-\\w]+/[-\\w]+@");

  static Wait of(Migration it) {
    List<String> peer = it.peer < 0 ? List.of() : List.of(name(it.peer));
    var awaited = List.copyOf(it.awaited.keySet());
    return switch (it.phase()) {
      case BEGUN, LOCKING -> locking(it);
      case DISCOVERING ->
          new Wait("the importer to look up the directory (export_discover_ack)", peer);
      case FREEZING ->
          new Wait("the requests and locks in the subtree to release their auth pins", List.of());
      case PREPPING ->
          it.isExport
              ? new Wait("the importer to prepare (export_prep_ack)", peer)
              : new Wait("replicas of the nested subtrees' roots, from their owners", List.of());
      case WARNING ->
          it.obstacle.isEmpty()
              ? new Wait(
                  "the warning or the flush to be acknowledged (export_notify_ack, flushmsg_ack)",
                  awaited)
              : new Wait(JOURNAL, List.of());
      case EXPORTING -> new Wait("the importer to journal the subtree (export_ack)", peer);
      case LOGGINGSTART, LOGGINGFINISH -> new Wait(JOURNAL, List.of());
      case NOTIFYING, CANCELLING, ABORTING ->
          new Wait("the bystanders to acknowledge the outcome (export_notify_ack)", awaited);
      case DISCOVERED -> new Wait("the exporter to freeze the subtree (export_prep)", peer);
      case PREPPED -> new Wait("the subtree's contents (export)", peer);
      case ACKING, FINISHING ->
          new Wait(
              it.reason.isEmpty()
                  ? "the exporter to finish (export_finish)"
                  : "the exporter's resolve, because " + it.reason,
              peer);
    };
  }

  private static Wait locking(Migration it) {
    if (it.lock == null) {
      return it.obstacle.isEmpty()
          ? new Wait("its locks, or the importer to look up the directory", List.of())
          : new Wait(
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
    int authority = (int) Migration.number(object, " rep@");
    return new Wait(
        "the lock %s of %s".formatted(lock, DirPrint.pathIn(object)),
        on.isEmpty() ? List.of(name(authority < 0 ? it.first.rank() : authority)) : on);
  }

  private static List<String> numbers(Pattern pattern, String text, String prefix) {
    return pattern.matcher(text).results().map(it -> prefix + it.group(it.groupCount())).toList();
  }
}
