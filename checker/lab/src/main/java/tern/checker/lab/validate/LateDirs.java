package tern.checker.lab.validate;

import io.vavr.collection.Vector;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import tern.checker.lab.log.LogEntry;
import tern.checker.lab.validate.Span.Kind;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;

/// The directories that Ceph creates after an export of an ancestor has begun. The kernel's tree is
/// constant, so they would migrate before they exist. Such a directory is left out, like a file. If
/// it later holds the root of a subtree, it is instead a departure.
final class LateDirs {
  /// The line that creates each directory, and after [#select] of each late one in the tree.
  private final Map<Dir, LogEntry> created = new TreeMap<>();

  /// The number of directories that are left out.
  int omitted;

  /// Notes a line that prints a dirfrag. A mkdir first marks it dirty as it links it into the tree.
  void mention(Dir d, LogEntry line) {
    if (line.text().contains(" _mark_dirty ")) {
      created.merge(d, line, (one, other) -> one.micros() <= other.micros() ? one : other);
    }
  }

  /// Finds the late directories, and removes those that hold no subtree root from the recording.
  void select(Recording recording) {
    var roots = new HashMap<Dir, Long>();
    for (var span : Vector.ofAll(recording.incarnations).flatMap(it -> it.spans)) {
      span.subtrees.keySet().forEach(ino -> roots.putIfAbsent(recording.dir(ino), Long.MAX_VALUE));
      for (var it : Vector.ofAll(span.events).flatMap(event -> event.attempts)) {
        roots.merge(recording.dir(it.ino), span.at.micros(), Math::min);
      }
    }
    roots.remove(Dir.NONE);
    created
        .entrySet()
        .removeIf(it ->
            roots.entrySet().stream()
                .noneMatch(root ->
                    isBelow(it.getKey(), root.getKey())
                        && root.getValue() < it.getValue().micros()));
    var idle =
        Vector.ofAll(created.keySet())
            .filter(d -> roots.keySet().stream().noneMatch(it -> it.equals(d) || isBelow(it, d)));
    recording.dirs.values().removeIf(idle::contains);
    idle.forEach(created::remove);
    omitted = idle.size();
  }

  private static boolean isBelow(Dir inner, Dir outer) {
    return inner.path().startsWith(outer.path() + "/");
  }

  /// Removes the late directories from the kernel before the first export, and puts each into the
  /// cache of the rank that has created it by the end of a span.
  CandidateRun adjust(CandidateRun start, Span span) {
    var c = start;
    for (var it : created.entrySet()) {
      var d = it.getKey();
      var line = it.getValue();
      if (!c.departures().exists(found -> found.at().equals(line))) {
        if (span.has(Kind.START)) {
          c = c.edit(AllowedDeviation.LATE_DIRECTORY, line, Rank.ROOT, m -> without(m, d));
        }
      } else if (c.cluster().mds().values().forAll(m -> !m.holds(d))) {
        var m = c.mds(span.rank());
        var last = span.events.isEmpty() ? span.at : span.events.getLast().at;
        boolean creates = line.rank() == m.rank().number() && line.micros() <= last.micros();
        // An import brings the inodes of all children in the tree.
        c = creates ? create(c, m, d) : c.with(without(m, d));
      }
    }
    return c;
  }

  private static Mds without(Mds m, Dir d) {
    return m.withCache(m.cache().remove(d)).withInodes(m.inodes().remove(d));
  }

  private static CandidateRun create(CandidateRun c, Mds m, Dir d) {
    var first = Cluster.initial(c.model()).mds().get(Rank.ROOT).get();
    return m.holds(c.model().rules().tree().parentOf(d))
        ? c.with(
            m.withCache(m.cache().put(d, first.dirfrag(d)))
                .withInodes(m.inodes().put(d, first.pins(d))))
        : c;
  }
}
