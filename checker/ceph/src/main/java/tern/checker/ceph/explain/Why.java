package tern.checker.ceph.explain;

import java.util.ArrayList;
import java.util.List;
import tern.checker.ceph.describe.TraceDescription;
import tern.checker.ceph.reduce.KernelViolation;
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
  /// `breaches` determines which kind of explanation is given.
  static String of(Model model, Path<Cluster, Event> path, List<KernelViolation> breaches) {
    var trace = TraceIndex.of(path);
    var sentences =
        switch (breaches.getFirst()) {
          case KernelViolation.Death(var assertion) -> new WhyAborted(trace).explain(assertion);
          case KernelViolation.Broken it when it.name().equals("RestInv") ->
              new WhyStuck(trace).explain();
          case KernelViolation.Broken(var property) ->
              broken(
                  model,
                  trace,
                  breaches,
                  trace.since(path.length(), it -> property.holds(model, it)));
          case KernelViolation.Forbidden _ -> broken(model, trace, breaches, path.length());
        };
    return String.join(" ", sentences);
  }

  /// Describes how the trace's last state violates the properties in `breaches`, and how the
  /// violation began.
  ///
  /// @param begin the number of the step in which the violation began, or 0 for the initial state
  private static List<String> broken(
      Model model, TraceIndex trace, List<KernelViolation> breaches, int begin) {
    var facts = new ArrayList<String>();
    breaches.forEach(breach -> facts.addAll(new WhyViolated(trace).explain(model, breach.name())));
    if (begin == 0) {
      facts.addFirst("The property is violated in the initial state.");
      return facts;
    }
    var scene = trace.scene(begin);
    var changes = String.join("; ", scene.changes());
    if (!facts.isEmpty() && changes.equals(TraceDescription.NOTHING)) {
      facts.add(
          "The last chance to correct this was %s at %s, which changed nothing."
              .formatted(trace.cite(begin), scene.actor()));
    } else {
      facts.addFirst(
          "The violation begins in %s at %s: \"%s\" Its effects: %s."
              .formatted(
                  trace.cite(begin),
                  scene.actor(),
                  scene.reason(),
                  changes.isEmpty() ? String.join("; ", scene.sent()) : changes));
    }
    return facts;
  }

  /// Turns a sentence into a clause: no initial capital and no full stop.
  static String clause(String sentence) {
    String body = sentence.endsWith(".") ? sentence.substring(0, sentence.length() - 1) : sentence;
    return Character.toLowerCase(body.charAt(0)) + body.substring(1);
  }
}
