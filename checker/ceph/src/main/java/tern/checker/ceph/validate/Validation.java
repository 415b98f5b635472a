package tern.checker.ceph.validate;

import java.util.List;
import tern.checker.engine.Text;
import tern.tla.log.LogReport;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The result of validating a log of Ceph's protocol, as text and as JSON.
///
/// @param validator the validator that has checked the log on the kernel
public record Validation(String model, String protocol, Validator validator, LogReport report) {
  public List<String> lines() {
    var tlc = report.tlc();
    return report.lines(
        "%s (%s), %s, all allowed by %s%s"
            .formatted(
                model,
                protocol,
                Text.count(validator.steps(), "step"),
                tlc == null ? "the kernel" : "kernel and spec (TLC " + tlc.version() + ")",
                validator
                    .assertion()
                    .map(it -> "; the last step aborts on assertion " + it)
                    .orElse("")),
        validator.mode() == Validator.Mode.GENERATED
            ? List.of("the invariants were checked only in the last state")
            : List.of());
  }

  public ObjectNode json() {
    var json =
        JsonNodeFactory.instance
            .objectNode()
            .put("file", report.file())
            .put("model", model)
            .put("protocol", protocol)
            .put("agrees", report.mismatch().isEmpty())
            .put("spec", validator.mode() == Validator.Mode.SPEC);
    report.addCounts(json);
    validator.assertion().ifPresent(it -> json.put("assertion", it.toString()));
    return report.addFindings(json);
  }
}
