package tern.checker.userclass;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tern.checker.bind.CommandResult;
import tern.checker.bind.TraceView;
import tern.checker.engine.Path;
import tern.harness.Paper;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.harness.Result;
import tern.harness.Violation;
import tools.jackson.databind.node.ObjectNode;

/// The verdicts on the given properties of a user's class, as text and JSON.
record ClassResult(
    ClassBinding binding, List<Property<Object>> properties, Result<Object, Object> result) {
  CommandResult forCommand() {
    return new CommandResult(result::holds, this::text, this::json, this::counterexample, "");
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
    return new Result<>(result.graph(), result.properties(), violations) + "\n";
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
    int repeated = is(violation, Kind.EVENTUALLY) ? violation.cycle().size() : -1;
    return new ClassTrace(binding, path, repeated, true, List.of(violation.what()));
  }

  private ObjectNode json() {
    var json = binding.describe(result.graph());
    var violated = result.violations().stream().map(Violation::property).toList();
    var verdicts = json.putArray("properties");
    for (var it : properties) {
      var verdict = verdicts.addObject().put("name", it.name()).put("kind", it.kind().toString());
      verdict.put("holds", !violated.contains(it.name()));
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
