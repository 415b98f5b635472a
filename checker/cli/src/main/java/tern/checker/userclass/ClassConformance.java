package tern.checker.userclass;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tern.checker.bind.CommandResult;
import tern.checker.check.ScopeJson;
import tern.checker.conform.ByName;
import tern.checker.conform.ComparisonResult;
import tern.checker.conform.Mismatch;
import tern.checker.conform.Outcome;
import tern.checker.conform.SpecComparison;
import tern.checker.engine.Limits;
import tern.checker.tlc.TlcException;
import tern.checker.tlc.TlcJar;
import tern.checker.value.ValueJson;
import tern.tla.Progress;
import tern.tla.UserError;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Compares the state graph of a user's class with that of its TLA+ module.
final class ClassConformance {
  private ClassConformance() {}

  /// Compares the state graph of a user's class with that of a TLA+ module, using TLC. Throws a
  /// [UserError] if a limit is reached first, or if the module's variables or actions do not match
  /// the class.
  static CommandResult run(ClassBinding binding, SpecFile module, TlcJar tlc, Duration time) {
    var limits = new Limits(binding.limits().states(), time, binding.limits().heap());
    var result = compare(binding, module, tlc, limits);
    if (result.outcome() instanceof Outcome.Unfinished(int states)) {
      throw new UserError(
          "%s: the comparison reached a limit after %,d equal states; bound every counter and list on both sides, or raise the limit with --time"
              .formatted(binding.name(), states));
    }
    if (result.graphs() instanceof Outcome.Different(var mismatch, _)) {
      WrongSpec.rejectIfNamesDiffer(mismatch, binding, module);
    }
    return new CommandResult(
        () -> result.outcome() instanceof Outcome.Equal,
        _ -> result.text(binding.name() + " and " + module.name()) + "\n",
        () -> json(binding, result),
        Optional::empty,
        "");
  }

  private static ComparisonResult compare(
      ClassBinding binding, SpecFile module, TlcJar tlc, Limits limits) {
    try (var progress = new Progress()) {
      return new SpecComparison<>(binding.system(), module.path(), new ByName<>(), List.of())
          .run(
              tlc,
              limits,
              (done, _) -> {
                progress.show(() -> "%s: compared %,d states".formatted(binding.name(), done));
                return true;
              });
    } catch (TlcException e) {
      throw new UserError(module.path() + ": " + e.getMessage(), e);
    }
  }

  private static ObjectNode json(ClassBinding binding, ComparisonResult result) {
    var json = binding.identify(JsonNodeFactory.instance.objectNode());
    json.put("states", result.states());
    boolean equal = result.graphs() instanceof Outcome.Equal;
    if (result.graphs() instanceof Outcome.Equal(var it)) {
      json.put("transitions", it.transitions()).put("graphHash", it.graphHash());
      it.scope().compared().forEach(json.putArray("properties")::add);
    } else if (result.graphs() instanceof Outcome.Different) {
      result.difference().forEach(json.putArray("story")::add);
    }
    ScopeJson.add(json, result.scope(), equal);
    var violation = result.violation();
    if (violation != null) {
      violation(json.putObject("specViolation"), violation);
    }
    return result.graphs() instanceof Outcome.Unfinished
        ? json.putNull("equal")
        : json.put("equal", equal);
  }

  private static void violation(ObjectNode json, Mismatch.Violation violation) {
    violation.properties().forEach(json.putArray("properties")::add);
    json.put("deadlock", violation.properties().isEmpty());
    var trace = json.putArray("trace");
    for (var step : violation.behaviour().steps()) {
      var object = trace.addObject().put("action", step.action().toString());
      object.set("state", ValueJson.toJson(step.state()));
    }
    var loop = violation.behaviour().loop();
    if (loop != null) {
      json.putObject("loop").put("action", loop.action().toString()).put("backTo", loop.backTo());
    }
  }
}
