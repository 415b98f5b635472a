package tern.checker.binding.userclass;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tern.checker.binding.CommandResult;
import tern.checker.binding.TraceView;
import tern.checker.engine.Path;
import tern.checker.engine.StateGraph;
import tern.harness.Check;
import tern.harness.Paper;
import tern.harness.Plain;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.harness.Result;
import tern.harness.Violation;
import tools.jackson.databind.node.ObjectNode;

/// The verdicts on the given properties of a user's class, as text and JSON.
record ClassResult(
    ClassBinding binding,
    List<Property<Object>> properties,
    Check<Object, Object> check,
    Result<Object, Object> result) {
  ClassResult(
      ClassBinding binding,
      List<Property<Object>> properties,
      Check<Object, Object> check,
      StateGraph<Object, Object> graph) {
    this(binding, properties, check, check.evaluate(graph));
  }

  CommandResult forCommand() {
    return new CommandResult(
        () -> check.requireEnded(result).holds(), this::text, this::json, this::counterexample, "");
  }

  /// Returns the names of the class's properties that the command has left out.
  private List<String> unchecked() {
    var checked = properties.stream().map(Property::name).toList();
    return binding.properties().stream()
        .map(Property::name)
        .filter(it -> !checked.contains(it))
        .toList();
  }

  /// Returns the part of the text that shows the violation of `property`.
  String text(String property, Paper paper) {
    return result.violations().stream()
        .filter(it -> it.property().equals(property))
        .map(it -> view(it).diagram(paper) + "\n")
        .findFirst()
        .orElse("");
  }

  private String text(Paper paper) {
    var violations =
        result.violations().stream()
            .map(it ->
                new Violation<>(
                    it.property(),
                    it.what(),
                    it.path(),
                    it.cycle(),
                    is(it, Kind.SOMETIMES) ? it.text() : view(it).diagram(paper)))
            .toList();
    var shown =
        new Result<>(
            result.graph(),
            result.properties(),
            violations,
            result.undecided(),
            result.fairness(),
            result.warnings(),
            result.symmetrySample());
    var others = Plain.of(String.join(", ", unchecked()));
    return shown + (others.isEmpty() ? "" : "; not checked: " + others) + "\n";
  }

  /// Returns the trace of the first violation. A reachability property that fails has no trace, and
  /// is skipped.
  private Optional<TraceView> counterexample() {
    return result.violations().stream()
        .filter(it -> !is(it, Kind.SOMETIMES))
        .findFirst()
        .map(this::view);
  }

  private boolean is(Violation<Object, Object> violation, Kind kind) {
    return binding.properties(kind).anyMatch(it -> it.name().equals(violation.property()));
  }

  private TraceView view(Violation<Object, Object> violation) {
    var steps = Stream.concat(violation.path().steps().stream(), violation.cycle().stream());
    var path = new Path<>(violation.path().initial(), steps.toList());
    boolean endless = binding.liveness().anyMatch(it -> it.name().equals(violation.property()));
    int repeated = endless ? violation.cycle().size() : -1;
    return new ClassTrace(binding, path, repeated, true, List.of(violation.what()));
  }

  private ObjectNode json() {
    var json = binding.describe(result.graph());
    var violated = result.violations().stream().map(Violation::property).toList();
    var verdicts = json.putArray("properties");
    for (var it : properties) {
      var verdict = verdicts.addObject().put("name", it.name()).put("kind", it.kind().toString());
      boolean decided = !result.undecided().contains(it.name());
      verdict.put("holds", decided && !violated.contains(it.name())).put("decided", decided);
    }
    json.put("livenessChecked", !result.fairness().isEmpty());
    if (!result.fairness().isEmpty()) {
      json.put("fairness", result.fairness());
    }
    var extent = result.graph().extent();
    if (extent.outside() > 0) {
      json.put("cuts", extent.outside());
      json.withObjectProperty("kernel").put("distinct", extent.size() - extent.outside());
    }
    if (result.symmetrySample() > 0) {
      json.put("symmetrySample", result.symmetrySample());
    }
    if (!result.warnings().isEmpty()) {
      result.warnings().forEach(json.putArray("warnings")::add);
    }
    if (!unchecked().isEmpty()) {
      unchecked().forEach(json.putArray("notChecked")::add);
    }
    var violations = json.putArray("violations");
    for (var it : result.violations()) {
      var object = violations.addObject().put("property", it.property());
      object.put("what", it.what()).put("steps", it.path().length());
      if (!it.cycle().isEmpty()) {
        object.put("repeated", it.cycle().size());
      }
      object.putArray("trace").addAll(view(it).steps());
    }
    return json;
  }
}
