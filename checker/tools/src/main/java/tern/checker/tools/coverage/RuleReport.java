package tern.checker.tools.coverage;

import static tern.checker.ceph.model.Manifest.Protocol.SEED;
import static tern.checker.ceph.model.Manifest.Protocol.SOUND;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tern.checker.ceph.model.Manifest.Protocol;
import tern.checker.engine.Text;
import tern.checker.tools.rules.CoverageRule;
import tern.checker.tools.rules.CoverageRules;
import tern.checker.tools.rules.Reasons;
import tern.checker.tools.rules.Section;
import tools.jackson.databind.json.JsonMapper;

/// The output of `tern coverage --rows`: for each protocol rule ([CoverageRule]), the smallest
/// model that exercises it, or the reason why none does. The printed text and the JSON call a rule
/// a row.
///
/// @param coversAllModels whether the report covers all models. If it does, each rule that no model
///   exercises must have a hand-written reason in `rows.json`
public record RuleReport(List<RuleResult> results, boolean coversAllModels) {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  public RuleReport {
    results = List.copyOf(results);
  }

  /// A model that exercises a protocol rule.
  ///
  /// @param steps the number of the model's steps that exercise the rule; the count can vary
  ///   between runs
  public record CoveringModel(Protocol protocol, String model, int steps) {
    /// Returns the model's name. Appends "(sound only)" if the rule is exercised only in the
    /// repaired protocol (`sound`), and not in the unrepaired one (`seed`).
    public String where() {
      return model + (protocol == SEED ? "" : " (sound only)");
    }

    @Override
    public String toString() {
      return where() + ", " + Text.count(steps, "step");
    }
  }

  /// The result for one protocol rule: the smallest model that exercises it, or the hand-written
  /// reason why none does.
  public record RuleResult(
      CoverageRule rule, Optional<CoveringModel> coveredBy, Optional<Reasons.Reason> reason) {
    /// Checks this rule against `rows.json`, which lists the rules that no model exercises. Returns
    /// an error message if the rule is both listed and exercised, or neither.
    Optional<String> problem() {
      if (coveredBy.isPresent()) {
        return reason.map(_ ->
            "row %s is listed in rows.json, but is covered by model %s"
                .formatted(rule, coveredBy.get()));
      }
      return reason.isPresent()
          ? Optional.empty()
          : Optional.of("row " + rule + " is covered by no model, and has no reason in rows.json");
    }
  }

  /// Builds the report from the coverage of all models and the hand-written reasons why some rules
  /// are not exercised.
  public static RuleReport of(Coverage coverage, Reasons reasons) {
    return new RuleReport(evaluate(coverage, reasons), /* coversAllModels= */ true);
  }

  /// Builds the report from the coverage of only some models. The [#problems] of such a report are
  /// always empty, because other models may exercise the remaining rules.
  public static RuleReport ofSome(Coverage coverage, Reasons reasons) {
    return new RuleReport(evaluate(coverage, reasons), /* coversAllModels= */ false);
  }

  private static List<RuleResult> evaluate(Coverage coverage, Reasons reasons) {
    var results = new ArrayList<RuleResult>();
    for (var rule : CoverageRules.byId().values()) {
      var model =
          coveringModel(coverage, rule, SEED).or(() -> coveringModel(coverage, rule, SOUND));
      results.add(new RuleResult(rule, model, reasons.of(rule)));
    }
    return results;
  }

  private static Optional<CoveringModel> coveringModel(
      Coverage coverage, CoverageRule rule, Protocol protocol) {
    return coverage
        .smallest(protocol, rule)
        .map(model -> new CoveringModel(protocol, model, coverage.steps(protocol, model, rule)));
  }

  /// Checks the coverage against `rows.json`, which lists the rules that no model exercises.
  /// Returns an error message for each rule that is both listed and exercised, or neither.
  ///
  /// The list is empty for a report on only some models, because other models may exercise a rule.
  public List<String> problems() {
    return coversAllModels
        ? results.stream().flatMap(result -> result.problem().stream()).toList()
        : List.of();
  }

  /// Returns the sections, in order.
  public List<Section> sections() {
    return results.stream().map(result -> result.rule().section()).distinct().toList();
  }

  /// Returns the results for the protocol rules in one section of the report.
  public List<RuleResult> inSection(Section section) {
    return results.stream().filter(result -> result.rule().section() == section).toList();
  }

  /// Returns the hand-written reasons why some protocol rules are not exercised, in the order of
  /// the rules.
  public List<Reasons.Reason> reasons() {
    return results.stream().flatMap(result -> result.reason().stream()).distinct().toList();
  }

  /// Returns the report as text, grouped by section.
  public String text() {
    var text = new StringBuilder();
    for (var section : sections()) {
      text.append("section %s: %s%n".formatted(section.id, section.title));
      for (var result : inSection(section)) {
        text.append(
            "  %-34s %s%n  %-34s   %s%n"
                .formatted(result.rule().id(), result.rule().words(), "", outcome(result)));
      }
      text.append('\n');
    }
    return text.append(summary()).toString();
  }

  private String outcome(RuleResult result) {
    return result
        .coveredBy()
        .map(CoveringModel::toString)
        .or(() -> result.reason().map(reason -> reason.kind() + ": " + reason.why()))
        .orElse(
            coversAllModels ? "NEITHER COVERED NOR EXPLAINED" : "not covered by the given models");
  }

  private String summary() {
    long covered = results.stream().filter(result -> result.coveredBy().isPresent()).count();
    long explained = results.stream().filter(result -> result.reason().isPresent()).count();
    return coversAllModels
        ? "%s rows, %s covered, %s explained, %s problems%n"
            .formatted(results.size(), covered, explained, problems().size())
        : "%s rows, %s covered by the given models, %s listed as covered by no model%n"
            .formatted(results.size(), covered, explained);
  }

  /// Returns the report as JSON, one object per line.
  public String json() {
    var text = new StringBuilder();
    for (var result : results) {
      var object =
          JSON.createObjectNode()
              .put("kind", "row")
              .put("row", result.rule().id())
              .put("section", result.rule().section().id)
              .put("words", result.rule().words());
      result
          .coveredBy()
          .ifPresent(model ->
              object
                  .put("protocol", model.protocol().toString())
                  .put("model", model.model())
                  .put("steps", model.steps()));
      result.reason().ifPresent(reason -> object.put(reason.kind().field(), reason.why()));
      text.append(object).append('\n');
    }
    return text.toString();
  }
}
