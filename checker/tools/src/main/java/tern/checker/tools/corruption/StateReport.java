package tern.checker.tools.corruption;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.json.JsonMapper;

/// The output of `tern coverage --state`: for each state component, the properties and assertions
/// that detect a wrong value, or the reason why none does.
public record StateReport(List<Line> lines) {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  public StateReport {
    lines = List.copyOf(lines);
  }

  /// One line of the report, which says whether a wrong value in one state component is detected.
  ///
  /// @param noticedBy the properties and assertions that detect a wrong value
  /// @param reason the hand-written explanation of why nothing detects a wrong value, if there is
  ///   one
  public record Line(String component, SortedSet<String> noticedBy, Optional<String> reason) {
    /// Returns an error message if `unnoticed.json` is wrong about this line's state component.
    /// That file must list a component if, and only if, no property or assertion detects a wrong
    /// value in it.
    Optional<String> problem() {
      if (!noticedBy.isEmpty()) {
        return reason.map(_ ->
            "%s is listed in unnoticed.json, but %s detects a wrong value"
                .formatted(component, noticedBy.getFirst()));
      }
      return reason.isPresent()
          ? Optional.empty()
          : Optional.of(
              "no property detects a wrong " + component + ", and unnoticed.json gives no reason");
    }
  }

  /// Builds the report.
  ///
  /// @param noticed the properties and assertions that detect a wrong value, by state field
  /// @param reasons the hand-written reasons why wrong values of the other fields go undetected
  public static StateReport of(
      Map<String, SortedSet<String>> noticed, UndetectedCorruptions reasons) {
    return new StateReport(
        Structure.components().stream()
            .map(it -> new Line(it, noticed.getOrDefault(it, new TreeSet<>()), reasons.of(it)))
            .toList());
  }

  /// Returns an error message for each state component that `unnoticed.json` wrongly lists or
  /// wrongly omits. That file must list a component if, and only if, no property or assertion
  /// detects a wrong value in it.
  public List<String> problems() {
    return lines.stream().flatMap(line -> line.problem().stream()).toList();
  }

  /// Returns the report as text, one component per line.
  public String text() {
    var text = new StringBuilder();
    for (var line : lines) {
      text.append("%-36s %s%n".formatted(line.component(), outcome(line)));
    }
    return text.append(summary()).toString();
  }

  private static String outcome(Line line) {
    return line.noticedBy().isEmpty()
        ? line.reason()
            .map(reason -> "not detected: " + reason)
            .orElse("NEITHER DETECTED NOR EXPLAINED")
        : String.join(", ", line.noticedBy());
  }

  private String summary() {
    return "%n%s components, %s detected, %s explained, %s problems%n"
        .formatted(
            lines.size(),
            lines.stream().filter(line -> !line.noticedBy().isEmpty()).count(),
            lines.stream().filter(line -> line.reason().isPresent()).count(),
            problems().size());
  }

  /// Returns the report as JSON, one object per line.
  public String json() {
    var text = new StringBuilder();
    for (var line : lines) {
      var object =
          JSON.createObjectNode().put("kind", "component").put("component", line.component());
      var by = object.putArray("noticedBy");
      line.noticedBy().forEach(by::add);
      line.reason().ifPresent(reason -> object.put("reason", reason));
      text.append(object).append('\n');
    }
    return text.toString();
  }
}
