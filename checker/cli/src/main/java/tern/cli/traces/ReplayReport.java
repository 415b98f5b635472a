package tern.cli.traces;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.binding.Binding;
import tern.binding.user.ClassBinding;
import tern.binding.user.UserBinding;
import tern.ceph.CephBinding;
import tern.ceph.model.claims.PropertyStatus.Status;
import tern.ceph.model.claims.Summary;
import tern.checker.value.Value;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.tla.trace.NamedCall;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The report of `tern replay` on one trace.
///
/// @param violations for a user's protocol, the number of steps after which each property is first
///   violated
record ReplayReport(
    Trace trace,
    Binding<?, ?, ?> binding,
    TraceReplay.Outcome outcome,
    Map<String, Integer> violations) {
  private static final int MAX_DIFFERENCES = 20;

  ReplayReport(Trace trace, Binding<?, ?, ?> binding, TraceReplay.Outcome outcome) {
    this(
        trace,
        binding,
        outcome,
        outcome instanceof TraceReplay.Agreement ? violations(trace, binding) : Map.of());
  }

  /// A spec's invariants take a request to TLC for each state, so only a counterexample gets them.
  private static Map<String, Integer> violations(Trace trace, Binding<?, ?, ?> binding) {
    return binding instanceof UserBinding it
            && (it instanceof ClassBinding || trace.head().ending() != null)
        ? it.violations(trace)
        : Map.of();
  }

  /// Returns a warning for each part of the trace that the replay has not checked.
  List<String> warnings() {
    var warnings = new ArrayList<String>();
    if (outcome instanceof TraceReplay.Agreement(var behaviour) && behaviour.moves().isEmpty()) {
      warnings.add(
          Warning.note("the trace has no step, so only its initial state was checked").line());
    }
    firstStepDoubt()
        .map(it -> outcome instanceof TraceReplay.Agreement ? it : it.asNote())
        .ifPresent(it -> warnings.add(it.line()));
    var violated = trace.head().violates();
    if (violated != null && !binding.requiresNamedViolation()) {
      if (!violations.containsKey(violated)) {
        warnings.add(uncheckedViolationWarning(violated, "a class"));
      }
    } else if (violated != null
        && outcome instanceof TraceReplay.Agreement
        && !binding.isDescribedBy(trace.head())) {
      warnings.add(uncheckedViolationWarning(violated, "another model or variant"));
    }
    return warnings;
  }

  /// Returns a doubt if the line that holds the initial state names an action.
  Optional<Warning> firstStepDoubt() {
    return Optional.ofNullable(trace.steps().getFirst().call())
        .filter(_ -> trace.format() == Trace.Format.NDJSON && trace.hasStates())
        .filter(it -> !it.action().equals(NamedCall.INIT))
        .map(it ->
            Warning.unfinished(
                "the first step was read as the initial state, so %s was not checked; begin the trace with the action Init and the initial state"
                    .formatted(it)));
  }

  static String uncheckedViolationWarning(String violated, String subject) {
    return Warning.note(
            "the header names a violation of %s, which is not checked for %s"
                .formatted(violated, subject))
        .line();
  }

  /// Returns the verdict as text, without the warnings.
  List<String> lines() {
    if (outcome instanceof TraceReplay.Divergence divergence) {
      return divergenceLines(divergence);
    }
    var lines = new ArrayList<String>();
    lines.add(
        "%s: %s, %s, all allowed by the %s%s"
            .formatted(
                trace.file(),
                binding.title(),
                Text.count(outcome.behaviour().moves().size(), "step"),
                binding.implementation(),
                loopClause(outcome.behaviour())));
    violations.forEach((name, steps) ->
        lines.add("✗ %s does not hold after %s".formatted(name, Text.count(steps, "step"))));
    if (binding instanceof CephBinding ceph) {
      var established = ceph.replayed(outcome.behaviour());
      established.properties().stream()
          .filter(it -> it.status() == Status.VIOLATED)
          .forEach(it -> lines.add("✗ %s is violated %s.".formatted(it.name(), it.note())));
      addUnconfirmed(lines);
      lines.addAll(Summary.ofTrace(established));
    } else {
      addUnconfirmed(lines);
    }
    return lines;
  }

  private void addUnconfirmed(List<String> lines) {
    if (lines.stream().noneMatch(it -> it.startsWith("✗ "))) {
      lines.addAll(trace.head().unconfirmedEnding());
    }
  }

  private List<String> divergenceLines(TraceReplay.Divergence found) {
    var differences = found.differences();
    var lines = new ArrayList<String>();
    lines.add(
        "%s:%s: %s, step %s: %s"
            .formatted(trace.file(), found.line(), binding.title(), found.step(), found.what()));
    if (found.correction() != null) {
      lines.add(
          "  tern explain shows the %s that the model still allows, and any others as unchecked"
              .formatted(Text.count(found.behaviour().moves().size(), "step")));
    }
    for (var it : differences.subList(0, Math.min(MAX_DIFFERENCES, differences.size()))) {
      var place = it.path().isEmpty() ? "the state" : it.path();
      lines.add(
          "  %s: expected %s, got %s"
              .formatted(place, text(it.left(), "nothing"), text(it.right(), "nothing")));
    }
    if (differences.size() > MAX_DIFFERENCES) {
      lines.add("  ... and " + (differences.size() - MAX_DIFFERENCES) + " more");
    }
    return lines;
  }

  /// Returns the clause that describes the loop at the end of a behaviour; empty without a loop.
  static String loopClause(ValuePath behaviour) {
    if (behaviour.repeated().isEmpty()) {
      return "";
    }
    int steps = behaviour.repeated().getAsInt();
    int last = behaviour.moves().size();
    return switch (steps) {
      case 0 -> "; no further step follows";
      case 1 -> "; step %s repeats forever".formatted(last);
      default -> "; steps %s to %s repeat forever".formatted(behaviour.stem() + 1, last);
    };
  }

  private static String text(@Nullable Value value, String missing) {
    return value == null ? missing : value.toString();
  }

  /// Returns the verdict and the warnings as JSON.
  ObjectNode json() {
    var json = binding.identify(JsonNodeFactory.instance.objectNode().put("file", trace.file()));
    json.put("agrees", outcome instanceof TraceReplay.Agreement)
        .put("steps", outcome.behaviour().moves().size());
    outcome.behaviour().repeated().ifPresent(steps -> json.put("repeated", steps));
    if (outcome instanceof TraceReplay.Divergence found) {
      if (found.correction() != null) {
        json.put("correction", found.correction());
      }
      json.put("line", found.line()).put("step", found.step()).put("what", found.what());
      var array = json.putArray("differences");
      // Scripts rely on these exact values: "nothing" for Ceph's models, "null" for classes.
      var missing = binding.protocol().isEmpty() ? "null" : "nothing";
      for (var it : found.differences()) {
        array
            .addObject()
            .put("path", it.path())
            .put("expected", text(it.left(), missing))
            .put("got", text(it.right(), missing));
      }
    }
    violations.forEach((name, steps) ->
        json.withArray("violations").addObject().put("property", name).put("steps", steps));
    Optional.ofNullable(trace.head().ending()).ifPresent(it -> json.put("ending", it));
    warnings().forEach(it -> json.withArray("warnings").add(it));
    if (!(binding instanceof CephBinding ceph)) {
      return json;
    }
    return outcome instanceof TraceReplay.Agreement(var behaviour)
        ? ceph.replayed(behaviour).addTo(json)
        : ceph.established().addTo(json);
  }
}
