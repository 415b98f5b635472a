package tern.ceph.verify.check;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tern.binding.report.PropertyReport;
import tern.binding.report.ResultJson;
import tern.binding.report.Units;
import tern.ceph.trace.describe.Actions;
import tern.checker.tlc.ActionCall;
import tern.checker.value.ValueJson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Formats a [CaseReport] as one line of JSON.
public final class ReportJson {

  private ReportJson() {}

  public static String line(CaseReport report) {
    var json = JsonNodeFactory.instance.objectNode();
    json.put("model", report.work().model());
    json.put("protocol", report.work().protocol());
    json.set("spec", report.spec() == null ? null : counts(report.spec()));
    json.set("kernel", counts(report.kernel()));
    boolean isDecided = report.equal() || report.mismatch() != null;
    json.put("equal", isDecided ? Boolean.valueOf(report.equal()) : null);
    json.set("actions", actions(report.actions()));
    json.put("graphHash", report.graphHash());
    json.set("properties", properties(report.properties()));
    json.set("violations", violations(report.violations(), report::repair));
    json.put("verdict", report.verdict().toString());
    json.put("cached", report.cached());
    if (report.tlcVersion() != null) {
      json.put("tlcVersion", report.tlcVersion());
      var warnings = json.putArray("tlcWarnings");
      report.tlcWarnings().forEach(warnings::add);
    }
    if (report.sample() > 0) {
      json.put("refereeSample", report.sample());
    }
    return ResultJson.addVerdict(report.established().addTo(json), report.judgement()).toString();
  }

  static JsonNode counts(Counts counts) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("distinct", counts.distinct())
        .put("transitions", counts.transitions())
        .put("depth", counts.depth())
        .put("seconds", Units.rounded(counts.seconds()));
  }

  static JsonNode actions(Map<String, Long> counts) {
    var json = JsonNodeFactory.instance.objectNode();
    counts.forEach(json::put);
    return json;
  }

  static JsonNode properties(List<PropertyReport> properties) {
    var json = JsonNodeFactory.instance.arrayNode();
    for (var property : properties) {
      var object =
          json.addObject()
              .put("name", property.name())
              .put("kind", property.kind())
              .put("holds", property.holds())
              .put("states", property.states());
      if (!property.decided()) {
        object.put("decided", false);
      }
    }
    return json;
  }

  static JsonNode violationsWithoutRepairs(List<Counterexample> violations) {
    return violations(violations, _ -> "");
  }

  /// Returns the violations as a JSON array.
  ///
  /// @param repair gives the name of the repair for a violation, or an empty string for none
  static JsonNode violations(
      List<Counterexample> violations, Function<Counterexample, String> repair) {
    var json = JsonNodeFactory.instance.arrayNode();
    for (var violation : violations) {
      var object = json.addObject();
      object.put("property", violation.property()).put("steps", violation.steps());
      var trace = object.putArray("trace");
      violation.trace().forEach(call -> step(trace.addObject(), call));
      object.put("repair", repair.apply(violation));
    }
    return json;
  }

  /// Writes a step in the format of a trace file.
  private static void step(ObjectNode step, ActionCall call) {
    step.put("action", call.name());
    var parameters = step.putObject("params");
    var names = Actions.parameters(call.name());
    for (int i = 0; i < names.size(); i++) {
      parameters.set(names.get(i), ValueJson.toJson(call.parameters().get(i)));
    }
  }
}
