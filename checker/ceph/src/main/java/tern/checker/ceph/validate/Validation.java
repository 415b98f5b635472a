package tern.checker.ceph.validate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Text;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The result of validating a log, as text and as JSON.
///
/// @param validator the validator that has checked the log on the kernel
/// @param tlc the TLC that has checked the log on the spec, or null if none has
public record Validation(
    String file,
    String model,
    String protocol,
    Validator validator,
    Optional<RejectedLine> mismatch,
    @Nullable Tlc tlc) {
  private static final int MAX_SHOWN = 20;

  /// The version of a TLC, and its warnings about the spec.
  public record Tlc(String version, List<String> warnings) {}

  /// Returns a copy with the result of the spec.
  public Validation onSpec(Optional<RejectedLine> found, Tlc by) {
    return new Validation(file, model, protocol, validator, found, by);
  }

  public List<String> lines() {
    var lines = new ArrayList<>(mismatch.map(this::rejection).orElseGet(this::acceptance));
    for (var it : validator.violations()) {
      lines.add(
          "  step %s, on line %s, violates %s".formatted(it.step(), it.line(), it.property()));
    }
    if (tlc != null) {
      tlc.warnings.forEach(it -> lines.add("warning: " + it));
    }
    return lines;
  }

  private List<String> acceptance() {
    var lines = new ArrayList<String>();
    lines.add(
        "%s: %s (%s), %s, all allowed by %s%s"
            .formatted(
                file,
                model,
                protocol,
                Text.count(validator.steps(), "step"),
                tlc == null ? "the kernel" : "kernel and spec (TLC " + tlc.version + ")",
                validator
                    .assertion()
                    .map(it -> "; the last step aborts on assertion " + it)
                    .orElse("")));
    int checked = validator.checkedSteps();
    if (checked < validator.steps()) {
      lines.add(
          Text.format(
              "  only %,d of them %s checked, because the others have neither an action nor a state",
              checked, checked == 1 ? "was" : "were"));
    }
    if (validator.fewestSteps() < checked) {
      lines.add(
          "  the model needs only %s for this log, because a line without an action may repeat a state"
              .formatted(Text.count(validator.fewestSteps(), "step")));
    }
    if (validator.mode() == Validator.Mode.GENERATED) {
      lines.add("  the invariants were checked only in the last state");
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

  public ObjectNode json() {
    var json =
        JsonNodeFactory.instance
            .objectNode()
            .put("file", file)
            .put("model", model)
            .put("protocol", protocol)
            .put("agrees", mismatch.isEmpty())
            .put("spec", validator.mode() == Validator.Mode.SPEC)
            .put("steps", validator.steps())
            .put("checked", validator.checkedSteps())
            .put("fewestSteps", validator.fewestSteps());
    if (tlc != null) {
      tlc.warnings.forEach(json.put("tlcVersion", tlc.version).putArray("tlcWarnings")::add);
    }
    validator.assertion().ifPresent(it -> json.put("assertion", it.toString()));
    var violations = json.putArray("violations");
    for (var it : validator.violations()) {
      violations
          .addObject()
          .put("property", it.property())
          .put("line", it.line())
          .put("step", it.step());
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
