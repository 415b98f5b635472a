package tern.tla.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.text.Text;
import tools.jackson.databind.node.ObjectNode;

/// The result of a [LogSearch], as text and as JSON.
///
/// @param tlc the TLC that has checked the log on the spec, or null if none has
public record LogReport(
    String file, LogSearch<?, ?, ?> search, Optional<RejectedLine> mismatch, @Nullable Tlc tlc) {
  private static final int MAX_SHOWN = 20;

  /// The version of a TLC, and its warnings about the spec.
  ///
  /// @param sample the number of states on which it agrees with Tern's evaluator; 0 if it has
  ///   computed all states
  public record Tlc(String version, List<String> warnings, int sample) {}

  /// Returns the report as text.
  ///
  /// @param summary the first line, if there is no mismatch
  /// @param notes further lines for that case
  public List<String> lines(String summary, List<String> notes) {
    var lines =
        new ArrayList<>(mismatch.map(this::rejection).orElseGet(() -> acceptance(summary, notes)));
    for (var it : search.violations()) {
      lines.add(
          "✗ step %s, on line %s, violates %s".formatted(it.step(), it.line(), it.property()));
      search.failingPart(it.property()).ifPresent(part -> lines.add("  " + part));
    }
    lines.addAll(warningLines());
    return lines;
  }

  /// Returns the last of the [#lines]: one for each of TLC's warnings.
  public List<String> warningLines() {
    return tlc == null ? List.of() : tlc.warnings.stream().map(it -> "warning: " + it).toList();
  }

  private List<String> acceptance(String summary, List<String> notes) {
    var lines = new ArrayList<>(List.of(file + ": " + summary));
    int checked = search.checkedSteps();
    if (checked < search.steps()) {
      lines.add(
          Text.format(
              "  only %,d of them %s checked, because the others have neither an action nor a state",
              checked, checked == 1 ? "was" : "were"));
    }
    if (search.fewestSteps() < checked) {
      lines.add(
          "  the model needs only %s for this log, because a line without an action may repeat a state"
              .formatted(Text.count(search.fewestSteps(), "step")));
    }
    notes.forEach(it -> lines.add("  " + it));
    if (tlc != null && tlc.sample > 0) {
      lines.add(
          "  Tern's evaluator computed the spec's steps, and TLC agrees on "
              + Text.count(tlc.sample, "state"));
    }
    return lines;
  }

  private List<String> rejection(RejectedLine found) {
    var lines = new ArrayList<String>();
    lines.add("%s:%s: step %s: %s".formatted(file, found.line(), found.step(), found.what()));
    truncated(found.differences().stream().map(it -> it + " (trace vs model)").toList())
        .forEach(it -> lines.add("  " + it));
    if (found.step() > 0) {
      lines.add(
          "  steps allowed here: "
              + (found.allowed().isEmpty()
                  ? "none"
                  : String.join(", ", truncated(found.allowed()))));
    }
    if (tlc != null) {
      lines.add("  the spec was evaluated by TLC " + tlc.version);
    }
    return lines;
  }

  private static List<String> truncated(List<String> all) {
    return all.size() <= MAX_SHOWN
        ? all
        : Stream.concat(
                all.stream().limit(MAX_SHOWN),
                Stream.of(Text.format("and %,d more", all.size() - MAX_SHOWN)))
            .toList();
  }

  /// Adds the numbers of steps and the TLC to `json`.
  public void addCounts(ObjectNode json) {
    json.put("steps", search.steps())
        .put("checked", search.checkedSteps())
        .put("fewestSteps", search.fewestSteps());
    if (tlc != null) {
      tlc.warnings.forEach(json.put("tlcVersion", tlc.version).putArray("tlcWarnings")::add);
      if (tlc.sample > 0) {
        json.put("refereeSample", tlc.sample);
      }
    }
  }

  /// Adds the violations and the mismatch to `json`, and returns `json`.
  public ObjectNode addFindings(ObjectNode json) {
    var violations = json.putArray("violations");
    for (var it : search.violations()) {
      var object = violations.addObject().put("property", it.property());
      object.put("line", it.line()).put("step", it.step());
      search.failingPart(it.property()).ifPresent(part -> object.put("failingPart", part));
    }
    mismatch.ifPresent(it -> {
      json.put("line", it.line()).put("step", it.step()).put("what", it.what());
      if (it.correction() != null) {
        json.put("correction", it.correction());
      }
      it.allowed().forEach(json.putArray("allowed")::add);
      it.differences().stream().map(Object::toString).forEach(json.putArray("differences")::add);
    });
    return json;
  }
}
