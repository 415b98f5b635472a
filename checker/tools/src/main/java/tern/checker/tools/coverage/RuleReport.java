package tern.checker.tools.coverage;

import static tern.checker.ceph.model.Manifest.Protocol.SEED;
import static tern.checker.ceph.model.Manifest.Protocol.SOUND;

import java.util.List;
import java.util.Optional;
import tern.checker.ceph.model.Manifest.Protocol;
import tern.checker.engine.Text;
import tern.checker.tools.rules.CoverageRule;
import tern.checker.tools.rules.CoverageRules;
import tern.checker.tools.rules.Reasons;
import tools.jackson.databind.json.JsonMapper;

/// The output of `tern coverage --rows`: for each protocol rule ([CoverageRule]), the smallest
/// model that exercises it, or the reason why none does.
///
/// @param ofAll whether the report covers all models. If it does, each rule that no model exercises
///   must have a hand-written reason in `rows.json`
public record RuleReport(List<Line> lines, boolean ofAll) {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  public RuleReport {
    lines = List.copyOf(lines);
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
  public record Line(
      CoverageRule row, Optional<CoveringModel> coveredBy, Optional<Reasons.Reason> reason) {
    /// Checks this rule against `rows.json`, which lists the rules that no model exercises. Returns
    /// an error message if the rule is both listed and exercised, or neither.
    Optional<String> problem() {
      if (coveredBy.isPresent()) {
        return reason.map(_ ->
            "row %s is listed in rows.json, but is covered by model %s"
                .formatted(row, coveredBy.get()));
      }
      return reason.isPresent()
          ? Optional.empty()
          : Optional.of("row " + row + " is covered by no model, and has no reason in rows.json");
    }
  }

  /// Builds the report from the coverage of all models and the hand-written reasons why some rules
  /// are not exercised.
  public static RuleReport of(Coverage coverage, Reasons reasons) {
    return of(coverage, reasons, true);
  }

  /// Builds the report from the coverage of only some models. The [#problems] of such a report are
  /// always empty, because other models may exercise the remaining rules.
  public static RuleReport ofSome(Coverage coverage, Reasons reasons) {
    return of(coverage, reasons, false);
  }

  private static RuleReport of(Coverage coverage, Reasons reasons, boolean ofAll) {
    return new RuleReport(
        CoverageRules.byId().values().stream()
            .map(row -> new Line(row, coveringModel(coverage, row), reasons.of(row)))
            .toList(),
        ofAll);
  }

  private static Optional<CoveringModel> coveringModel(Coverage coverage, CoverageRule row) {
    return coveringModel(coverage, row, SEED).or(() -> coveringModel(coverage, row, SOUND));
  }

  private static Optional<CoveringModel> coveringModel(
      Coverage coverage, CoverageRule row, Protocol protocol) {
    return coverage
        .smallest(protocol, row)
        .map(model -> new CoveringModel(protocol, model, coverage.steps(protocol, model, row)));
  }

  /// Checks the coverage against `rows.json`, which lists the rules that no model exercises.
  /// Returns an error message for each rule that is both listed and exercised, or neither.
  ///
  /// The list is empty for a report on only some models, because other models may exercise a rule.
  public List<String> problems() {
    return !ofAll ? List.of() : lines.stream().flatMap(line -> line.problem().stream()).toList();
  }

  /// Returns the section numbers, in order.
  public List<String> sections() {
    return lines.stream().map(line -> line.row().section()).distinct().toList();
  }

  /// Returns the results for the protocol rules in one section of the report.
  public List<Line> of(String section) {
    return lines.stream().filter(line -> line.row().section().equals(section)).toList();
  }

  /// Returns the hand-written reasons why some protocol rules are not exercised, in the order of
  /// the rules.
  public List<Reasons.Reason> reasons() {
    return lines.stream().flatMap(line -> line.reason().stream()).distinct().toList();
  }

  /// Returns the report as text, grouped by section.
  public String text() {
    var text = new StringBuilder();
    for (var section : sections()) {
      text.append("section %s%n".formatted(section));
      for (var line : of(section)) {
        text.append(
            "  %-34s %s%n  %-34s   %s%n"
                .formatted(line.row().id(), line.row().words(), "", outcome(line)));
      }
      text.append('\n');
    }
    return text.append(summary()).toString();
  }

  private String outcome(Line line) {
    return line.coveredBy()
        .map(CoveringModel::toString)
        .or(() -> line.reason().map(reason -> reason.kind() + ": " + reason.why()))
        .orElse(ofAll ? "NEITHER COVERED NOR EXPLAINED" : "not covered by the given models");
  }

  private String summary() {
    long taken = lines.stream().filter(line -> line.coveredBy().isPresent()).count();
    long explained = lines.stream().filter(line -> line.reason().isPresent()).count();
    return ofAll
        ? "%s rows, %s covered, %s explained, %s problems%n"
            .formatted(lines.size(), taken, explained, problems().size())
        : "%s rows, %s covered by the given models, %s listed as covered by no model%n"
            .formatted(lines.size(), taken, explained);
  }

  /// Returns the report as JSON, one object per line.
  public String json() {
    var text = new StringBuilder();
    for (var line : lines) {
      var object =
          JSON.createObjectNode()
              .put("kind", "row")
              .put("row", line.row().id())
              .put("section", line.row().section())
              .put("words", line.row().words());
      line.coveredBy()
          .ifPresent(model ->
              object
                  .put("protocol", model.protocol().toString())
                  .put("model", model.model())
                  .put("steps", model.steps()));
      line.reason().ifPresent(reason -> object.put(reason.kind().field(), reason.why()));
      text.append(object).append('\n');
    }
    return text.toString();
  }
}
