package tern.binding.report;

import java.util.List;
import tern.checker.conform.ComparisonScope;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The JSON fields that the results of all kinds of protocol share.
public final class ResultJson {
  private ResultJson() {}

  /// Adds a list to `json`, unless it is empty.
  public static void addIfAny(ObjectNode json, String name, List<String> values) {
    values.forEach(it -> json.withArrayProperty(name).add(it));
  }

  /// Adds the verdict as the field `result`, any warnings that `json` lacks, and any skips.
  public static ObjectNode addVerdict(ObjectNode json, Judgement judgement) {
    var listed = json.path("warnings").valueStream().map(JsonNode::asString).toList();
    addIfAny(
        json,
        "warnings",
        Warning.texts(judgement.warnings()).stream().filter(it -> !listed.contains(it)).toList());
    addIfAny(json, "skipped", judgement.skips().names());
    return json.put("result", judgement.verdict().toString());
  }

  /// Adds TLC's version and warnings to `json`, and the rest of the scope if the graphs are equal.
  public static void addScope(ObjectNode json, ComparisonScope scope, boolean equal) {
    if (equal) {
      var covered = json.putObject("scope");
      scope.compared().forEach(covered.putArray("compared")::add);
      scope.javaOnly().forEach(covered.putArray("javaOnly")::add);
      scope.specOnly().forEach(covered.putArray("specOnly")::add);
      scope.temporal().forEach(covered.putArray("temporal")::add);
      covered.put("fairnessCompared", false);
      scope.checkedByTlc().forEach(covered.putArray("checkedByTlc")::add);
      var notes = covered.putArray("notes");
      scope.notes().forEach(notes::add);
      scope.otherWarnings().forEach(it -> notes.add(Warning.note(it).line()));
    }
    json.put("tlcVersion", scope.tlcVersion());
    var warnings = json.putArray("tlcWarnings");
    scope.warnings().forEach(warnings::add);
  }
}
