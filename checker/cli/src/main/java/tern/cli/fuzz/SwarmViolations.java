package tern.cli.fuzz;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import tern.binding.Installation;
import tern.ceph.CephBinding;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.fuzz.ClusterTarget;
import tern.ceph.fuzz.RandomModel;
import tern.ceph.fuzz.WideSearch;
import tern.engine.shrink.Shrinker;
import tern.engine.system.Subject;
import tern.engine.verdict.Skips;

/// Shrinks the violations that `tern fuzz --swarm` finds, and reports those of a new kind.
final class SwarmViolations {
  /// The features by which violations are told apart, so that a known one hides no new one.
  ///
  /// @param needs the optional actions in the shrunk trace, such as faults; empty if a repair
  ///   identifies the cause
  private record Signature(String property, String repair, SortedSet<String> needs) {}

  private final FuzzReport report;
  private final List<Finding> findings = Findings.of(Installation.spec()).all();
  private final Set<Signature> found = new HashSet<>();

  /// For each property, the wide half's violations since the last one with a new signature.
  private final Map<String, Integer> repeats = new HashMap<>();

  SwarmViolations(FuzzReport report) {
    this.report = report;
  }

  /// Returns the number of violations that have been reported.
  int count() {
    return found.size();
  }

  /// Counts a violation of the wide half. Shrinking is slow, so this examines only the 1st, 2nd,
  /// 4th and so on of a property's violations since its last new one.
  void sample(WideSearch.Violation violation, Supplier<CephBinding> model) {
    var name = violation.name();
    if (Integer.bitCount(repeats.merge(name, 1, Integer::sum)) > 1) {
      return;
    }
    int known = count();
    var ceph = model.get();
    var target = ClusterTarget.seeking(ceph.model(), name);
    if (name.equals(WideSearch.ENDLESS)) {
      publish(name, "", WideSearch.shrinkEndless(ceph.model(), violation).schedule(), ceph, target);
    } else {
      examine(name, violation.schedule(), ceph, target);
    }
    if (count() > known) {
      repeats.put(name, 1);
    }
  }

  /// Shrinks a violation, and reports it if its signature is new.
  void examine(String name, List<String> walk, CephBinding ceph, ClusterTarget target) {
    var shrinker = new Shrinker(target.subject(), name, walk, _ -> true);
    shrinker.drop();
    var schedule = shrinker.schedule();
    publish(name, target.causes(findings).of(name, schedule), schedule, ceph, target);
  }

  /// Reports a shrunk violation if its signature is new.
  private void publish(
      String name, String repair, List<String> schedule, CephBinding ceph, ClusterTarget target) {
    var needs = optionalActions(target.subject(), schedule);
    if (found.add(new Signature(name, repair, repair.isEmpty() ? needs : new TreeSet<>()))) {
      var trace = ceph.fuzz("", List.of(), 1, Skips.NONE).view(name, repair, schedule);
      var text = new ViolationFiles.TraceText(".ndjson", file -> trace.storedIn(file).ndjson());
      var file =
          report.publish(name, "swarm " + name + " " + repair, trace::diagram, text, trace::steps);
      var fields = FuzzReport.fields();
      needs.forEach(fields.putArray("needs")::add);
      fields.put("model", RandomModel.BASE);
      ceph.head().set().forEach(fields.putObject("set")::put);
      var endless = name.equals(WideSearch.ENDLESS) ? "; the last steps go on without end" : "";
      report.add(
          name, repair, trace.length(), "with " + needs + endless, file, trace::steps, fields);
    }
  }

  private static SortedSet<String> optionalActions(Subject subject, List<String> schedule) {
    var actions = new TreeSet<String>();
    subject.reset();
    for (var name : schedule) {
      int step = subject.find(name);
      if (!subject.choice(step).owed()) {
        // A failure begins with either of these two actions.
        actions.add(subject.choice(step).action().replace("PublishFailed", "Halt"));
      }
      subject.take(step);
    }
    return actions;
  }
}
