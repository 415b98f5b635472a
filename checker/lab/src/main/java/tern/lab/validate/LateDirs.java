package tern.lab.validate;

import io.vavr.collection.Vector;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;
import tern.lab.log.LogEntry;
import tern.lab.validate.LoggedEvent.Kind;

/// The directories that Ceph creates after an export of an ancestor has begun. The kernel's tree is
/// constant, so they would migrate before they exist. Such a directory is left out, like a file. If
/// it later holds the root of a subtree, it is instead a departure.
///
/// @param creations the line that creates each late directory that stays in the tree
/// @param omitted the late directories that are left out
record LateDirs(Map<Dir, LogEntry> creations, Set<Dir> omitted) {
  /// The time of the first export of a subtree root that is never exported.
  private static final long NEVER = Long.MAX_VALUE;

  static LateDirs find(DirectoryTree tree, List<Incarnation> incarnations) {
    var firstExports = firstExports(tree, incarnations);
    var kept = new TreeMap<Dir, LogEntry>();
    var omitted = new HashSet<Dir>();
    for (var creation : tree.creations().entrySet()) {
      var d = creation.getKey();
      long created = creation.getValue().micros();
      boolean isLate =
          firstExports.entrySet().stream()
              .anyMatch(root -> isBelow(d, root.getKey()) && root.getValue() < created);
      boolean holdsRoot =
          firstExports.keySet().stream().anyMatch(root -> root.equals(d) || isBelow(root, d));
      if (isLate && holdsRoot) {
        kept.put(d, creation.getValue());
      } else if (isLate) {
        omitted.add(d);
      }
    }
    return new LateDirs(kept, omitted);
  }

  /// Returns the time of the first export of each directory that is ever the root of a subtree.
  private static Map<Dir, Long> firstExports(DirectoryTree tree, List<Incarnation> incarnations) {
    var times = new HashMap<Dir, Long>();
    for (var span : Vector.ofAll(incarnations).flatMap(it -> it.spans)) {
      span.subtrees.keySet().forEach(ino -> times.putIfAbsent(tree.dir(ino), NEVER));
      span.attempts().forEach(it -> times.merge(tree.dir(it.ino), span.at.micros(), Math::min));
    }
    times.remove(Dir.NONE);
    return times;
  }

  private static boolean isBelow(Dir inner, Dir outer) {
    return inner.path().startsWith(outer.path() + "/");
  }

  /// Removes the late directories from the kernel before the first export, and puts each into the
  /// cache of the rank that has created it by the end of a span.
  CandidateRun adjust(CandidateRun start, Span span) {
    var run = start;
    for (var creation : creations.entrySet()) {
      var d = creation.getKey();
      var line = creation.getValue();
      boolean isRemoved = run.departures().exists(departure -> departure.at().equals(line));
      if (!isRemoved && span.has(Kind.START)) {
        run = run.edit(DepartureKind.LATE_DIRECTORY, line, Rank.ROOT, m -> without(m, d));
      } else if (isRemoved && run.cluster().mds().values().forAll(m -> !m.holds(d))) {
        var m = run.mds(span.rank());
        // An import brings the inodes of all children in the tree, so this one is removed again.
        run = hasWritten(span, line) ? create(run, m, d) : run.withRank(without(m, d));
      }
    }
    return run;
  }

  /// Whether the rank of a span has written a line by the time of the span's last event.
  private static boolean hasWritten(Span span, LogEntry line) {
    var last = span.events.isEmpty() ? span.at : span.events.getLast().at;
    return line.rank() == span.rank().number() && line.micros() <= last.micros();
  }

  private static Mds without(Mds m, Dir d) {
    return m.withCache(m.cache().remove(d)).withInodes(m.inodes().remove(d));
  }

  /// Gives a rank that holds the parent of `d` the directory as rank 0 has it initially.
  private static CandidateRun create(CandidateRun run, Mds m, Dir d) {
    var initial = Cluster.initial(run.model()).mds().get(Rank.ROOT).get();
    return m.holds(run.model().rules().tree().parentOf(d))
        ? run.withRank(
            m.withCache(m.cache().put(d, initial.dirfrag(d)))
                .withInodes(m.inodes().put(d, initial.pins(d))))
        : run;
  }
}
