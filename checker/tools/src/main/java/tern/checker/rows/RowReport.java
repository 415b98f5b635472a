package tern.checker.rows;

import static tern.checker.model.Manifest.Protocol.SEED;
import static tern.checker.model.Manifest.Protocol.SOUND;

import java.util.List;
import java.util.Optional;
import tern.checker.coverage.Coverage;
import tern.checker.model.Manifest.Protocol;
import tools.jackson.databind.json.JsonMapper;

/// The output of `tern coverage --rows`: for each row, the smallest model that covers it, or the
/// reason why none does.
///
/// @param ofAll whether the report is on all models, in which case every uncovered row needs a
///   reason
public record RowReport(List<Line> lines, boolean ofAll) {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  public RowReport {
    lines = List.copyOf(lines);
  }

  /// A model that covers a row.
  ///
  /// @param steps the number of the model's steps that cover the row; the count can vary between
  ///   runs
  public record Taking(Protocol protocol, String model, int steps) {
    /// Returns the model's name, followed by "(sound only)" if no model covers the row under
    /// `seed`.
    public String where() {
      return model + (protocol == SEED ? "" : " (sound only)");
    }

    @Override
    public String toString() {
      return "%s, %,d %s".formatted(where(), steps, steps == 1 ? "step" : "steps");
    }
  }

  /// The result for one row: the smallest model that covers it, and its listed reason, if any.
  public record Line(Row row, Optional<Taking> taking, Optional<Reasons.Reason> reason) {
    /// Returns an error message if the row is covered although it has a reason, or is uncovered
    /// without a reason.
    Optional<String> problem() {
      if (taking.isPresent()) {
        return reason.map(_ ->
            "row %s is listed in rows.json, but is covered by model %s"
                .formatted(row, taking.get()));
      }
      return reason.isPresent()
          ? Optional.empty()
          : Optional.of("row " + row + " is covered by no model, and has no reason in rows.json");
    }
  }

  /// Builds the report from the coverage of all models and the reasons for uncovered rows.
  public static RowReport of(Coverage coverage, Reasons reasons) {
    return of(coverage, reasons, true);
  }

  /// Builds the report from the coverage of only some models. Such a report lists no problems.
  public static RowReport ofSome(Coverage coverage, Reasons reasons) {
    return of(coverage, reasons, false);
  }

  private static RowReport of(Coverage coverage, Reasons reasons, boolean ofAll) {
    return new RowReport(
        Rows.byId().values().stream()
            .map(row -> new Line(row, taking(coverage, row), reasons.of(row)))
            .toList(),
        ofAll);
  }

  private static Optional<Taking> taking(Coverage coverage, Row row) {
    return taking(coverage, row, SEED).or(() -> taking(coverage, row, SOUND));
  }

  private static Optional<Taking> taking(Coverage coverage, Row row, Protocol protocol) {
    return coverage
        .smallest(protocol, row)
        .map(model -> new Taking(protocol, model, coverage.steps(protocol, model, row)));
  }

  /// Returns a message for each row that has both a covering model and a reason, or neither. The
  /// list is empty for a report on only some models, because other models may cover a row.
  public List<String> problems() {
    return !ofAll ? List.of() : lines.stream().flatMap(line -> line.problem().stream()).toList();
  }

  /// Returns the section numbers, in order.
  public List<String> sections() {
    return lines.stream().map(line -> line.row().section()).distinct().toList();
  }

  /// Returns the results for the rows of one section.
  public List<Line> of(String section) {
    return lines.stream().filter(line -> line.row().section().equals(section)).toList();
  }

  /// Returns the reasons for uncovered rows, in the order of the rows.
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
    return line.taking()
        .map(Taking::toString)
        .or(() -> line.reason().map(reason -> reason.kind() + ": " + reason.why()))
        .orElse(ofAll ? "NEITHER COVERED NOR EXPLAINED" : "not covered by the given models");
  }

  private String summary() {
    long taken = lines.stream().filter(line -> line.taking().isPresent()).count();
    long explained = lines.stream().filter(line -> line.reason().isPresent()).count();
    return ofAll
        ? "%d rows, %d covered, %d explained, %d problems%n"
            .formatted(lines.size(), taken, explained, problems().size())
        : "%d rows, %d covered by the given models, %d listed as covered by no model%n"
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
      line.taking()
          .ifPresent(taking ->
              object
                  .put("protocol", taking.protocol().toString())
                  .put("model", taking.model())
                  .put("steps", taking.steps()));
      line.reason().ifPresent(reason -> object.put(reason.kind().field(), reason.why()));
      text.append(object).append('\n');
    }
    return text.toString();
  }
}
