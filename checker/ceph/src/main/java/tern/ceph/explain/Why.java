package tern.ceph.explain;

import java.util.ArrayList;
import java.util.List;
import tern.ceph.trace.describe.TraceDescription;
import tern.ceph.trace.shrink.KernelViolation;
import tern.checker.engine.Path;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Explains in one paragraph why a trace ends in a violation. No text is written for a particular
/// known bug: every sentence is derived from the steps, their causal order and the states between
/// them.

final class Why {
  private Why() {}

  /// Returns a paragraph that explains the violations at the end of `path`. The first element of
  /// `violations` determines which kind of explanation is given.
  static String of(Model model, Path<Cluster, Event> path, List<KernelViolation> violations) {
    var trace = TraceIndex.of(path);
    var sentences =
        switch (violations.getFirst()) {
          case KernelViolation.Death(var assertion) -> new WhyAborted(trace).explain(assertion);
          case KernelViolation.Broken it when it.name().equals("RestInv") ->
              new WhyStuck(trace).explain();
          case KernelViolation.Broken(var property) ->
              explainProperties(
                  model,
                  trace,
                  violations,
                  trace.since(path.length(), it -> property.holds(model, it)));
          case KernelViolation.Forbidden _ ->
              explainProperties(model, trace, violations, path.length());
        };
    return String.join(" ", sentences);
  }

  /// Describes how the trace's last state violates the properties in `violations`, and how the
  /// violation began.
  ///
  /// @param begin the number of the step in which the violation began, or 0 for the initial state
  private static List<String> explainProperties(
      Model model, TraceIndex trace, List<KernelViolation> violations, int begin) {
    var facts = new ArrayList<String>();
    violations.forEach(
        violation -> facts.addAll(new WhyViolated(trace).explain(model, violation.name())));
    if (begin == 0) {
      facts.addFirst("The property is violated in the initial state.");
      return facts;
    }
    var described = trace.step(begin);
    var changes = String.join("; ", described.changes());
    if (!facts.isEmpty() && changes.equals(TraceDescription.NOTHING)) {
      facts.add(
          "The last chance to correct this was %s at %s, which changed nothing."
              .formatted(trace.cite(begin), described.actor()));
    } else {
      facts.addFirst(
          "The violation begins in %s at %s: \"%s\" Its effects: %s."
              .formatted(
                  trace.cite(begin),
                  described.actor(),
                  described.reason(),
                  changes.isEmpty() ? String.join("; ", described.sent()) : changes));
    }
    return facts;
  }

  /// Turns a sentence into a clause: no initial capital and no full stop.
  static String clause(String sentence) {
    String body = sentence.endsWith(".") ? sentence.substring(0, sentence.length() - 1) : sentence;
    return Character.toLowerCase(body.charAt(0)) + body.substring(1);
  }
}
