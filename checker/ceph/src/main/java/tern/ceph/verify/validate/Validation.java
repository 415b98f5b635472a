package tern.ceph.verify.validate;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tern.ceph.model.claims.Established;
import tern.ceph.model.claims.PropertyStatus.Status;
import tern.ceph.model.claims.Sides;
import tern.ceph.model.claims.Summary;
import tern.engine.text.Text;
import tern.tla.log.LogReport;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The result of validating a log of Ceph's protocol, as text and as JSON.
///
/// @param start the verdict to which the results are added
/// @param validator the validator that has checked the log on the kernel
public record Validation(String model, Established start, Validator validator, LogReport report) {
  private static final String IN_LAST_STATE = "in the last state";
  private static final String IN_ALLOWED_STEPS = "in the allowed steps of this log";
  private static final String IN_SOME = "in some of the behaviours that match this log";

  private boolean isGenerated() {
    return validator.mode() == Validator.Mode.GENERATED;
  }

  private Established established() {
    var violated =
        Stream.concat(
            validator.violations().stream().map(it -> it.property()),
            validator.assertion().map(Object::toString).stream());
    var sides = report.mismatch().isEmpty() ? Sides.EQUAL : Sides.DIFFERENT;
    var result =
        start
            .on(report.tlc() == null ? Sides.KERNEL : sides)
            .sampled(
                it -> !isGenerated() || (report.mismatch().isEmpty() && validator.isChecked(it)),
                isGenerated() ? IN_LAST_STATE : IN_ALLOWED_STEPS)
            .sampledOwn(validator.ownNames(), IN_ALLOWED_STEPS);
    for (var name : validator.disputed()) {
      result = result.with(name, Status.VIOLATED, IN_SOME);
    }
    return result.violating(violated.toList());
  }

  public List<String> lines() {
    var tlc = report.tlc();
    var lines =
        new ArrayList<>(
            report.lines(
                "%s (%s), %s, all allowed by %s"
                    .formatted(
                        model,
                        start.protocol().word(),
                        Text.count(validator.steps(), "step"),
                        tlc == null ? "the kernel" : "kernel and spec (TLC " + tlc.version() + ")"),
                isGenerated()
                    ? List.of("the invariants were checked only " + IN_LAST_STATE)
                    : List.of()));
    if (report.mismatch().isEmpty()) {
      validator.assertion().ifPresent(it -> lines.add("✗ the last step aborts on assertion " + it));
      validator.disputed().forEach(it -> lines.add("✗ %s is violated %s".formatted(it, IN_SOME)));
      lines.addAll(Summary.ofTrace(established()));
    }
    return lines;
  }

  public ObjectNode json() {
    var json =
        JsonNodeFactory.instance
            .objectNode()
            .put("file", report.file())
            .put("model", model)
            .put("protocol", start.protocol().word())
            .put("agrees", report.mismatch().isEmpty())
            .put("spec", validator.mode() == Validator.Mode.SPEC);
    report.addCounts(json);
    validator.assertion().ifPresent(it -> json.put("assertion", it.toString()));
    return established().addTo(report.addFindings(json));
  }
}
