package tern.ceph;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.binding.Detail;
import tern.binding.TraceView;
import tern.ceph.codec.ConstantLines;
import tern.ceph.codec.ModelCodec;
import tern.ceph.model.file.ModelPath;
import tern.ceph.trace.describe.TraceDescription;
import tern.ceph.trace.format.Diagram;
import tern.ceph.trace.format.ExplainedTrace;
import tern.ceph.trace.format.Legend;
import tern.ceph.trace.format.PageLength;
import tern.ceph.trace.format.TraceFormat;
import tern.ceph.trace.format.TraceModule;
import tern.ceph.trace.shrink.KernelViolation;
import tern.engine.report.Paper;
import tern.tla.trace.NdjsonTrace;
import tern.tla.trace.TraceHeader;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A trace of Ceph's protocol with its explanation.
///
/// @param description describes the steps for the sequence diagram
public record CephTrace(ExplainedTrace explained, Supplier<TraceDescription> description)
    implements TraceView {
  /// Creates a trace that is drawn with the steps of its behaviour.
  public CephTrace(ExplainedTrace explained) {
    this(explained, () -> TraceDescription.of(explained.behaviour()));
  }

  @Override
  public boolean violates() {
    return explained.ending().bad();
  }

  @Override
  public int length() {
    return explained.behaviour().moves().size();
  }

  @Override
  public List<ObjectNode> steps() {
    return NdjsonTrace.steps(explained.behaviour());
  }

  @Override
  public String diagram(Paper paper, Detail detail) {
    var legend =
        detail == Detail.FULL || explained.legend().isEmpty()
            ? explained.legend()
            : Legend.brief(explained.head(), explained.behaviour());
    return Diagram.of(description.get(), legend, explained.ending(), paper, detail);
  }

  @Override
  public String mermaid() {
    return text(TraceFormat.MERMAID);
  }

  /// Returns a copy whose header finds the model from `file`. The header names a violation only if
  /// the trace still ends in it.
  @Override
  public CephTrace storedIn(@Nullable Path file) {
    var head = ModelPath.stored(explained.head(), file);
    var ending = explained.ending();
    boolean violates = ending.violated().stream().anyMatch(it -> isNamedBy(head, it));
    var stored =
        new TraceHeader(
            head.model(),
            head.protocol(),
            head.repairs(),
            head.set(),
            violates ? head.violates() : null,
            head.revision());
    return new CephTrace(explained.withHead(stored), description);
  }

  /// Whether a header names a violation. `NoAssertionInv` names every failed assertion.
  private static boolean isNamedBy(TraceHeader head, String violated) {
    return violated.equals(head.violates())
        || ("NoAssertionInv".equals(head.violates())
            && KernelViolation.named(violated).orElse(null) instanceof KernelViolation.Death);
  }

  @Override
  public String ndjson() {
    return text(TraceFormat.NDJSON);
  }

  @Override
  public String itf() {
    return text(TraceFormat.ITF);
  }

  @Override
  public Optional<String> shiviz() {
    return Optional.of(text(TraceFormat.SHIVIZ));
  }

  @Override
  public Optional<TlaModule> module(String name) {
    return Optional.ofNullable(explained.config())
        .map(config ->
            new TlaModule(
                TraceFormat.TLA.text(explained, name, Paper.PLAIN),
                TraceModule.configuration(config, explained)));
  }

  /// Returns the trace as text in the given format. The layout is fixed, and does not adapt to the
  /// user's terminal.
  public String text(TraceFormat format) {
    return format.text(explained, /* name= */ "", Paper.PLAIN);
  }

  @Override
  public ObjectNode page() {
    PageLength.requireSteps(length());
    var page = JsonNodeFactory.instance.objectNode();
    page.put("name", explained.name().orElse("The trace"));
    page.put("headline", explained.ending().headline());
    explained.ending().lines().forEach(page.putArray("lines")::add);
    page.put("text", text(TraceFormat.HTML));
    var config = explained.config();
    return config == null
        ? page
        : page.put("constants", ConstantLines.write(config.constants(), ModelCodec.DEFAULTS));
  }
}
