package tern.checker.ceph;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.binding.Detail;
import tern.checker.binding.TraceView;
import tern.checker.ceph.codec.ConstantLines;
import tern.checker.ceph.codec.ModelCodec;
import tern.checker.ceph.describe.TraceDescription;
import tern.checker.ceph.format.Diagram;
import tern.checker.ceph.format.ExplainedTrace;
import tern.checker.ceph.format.Legend;
import tern.checker.ceph.format.TraceFormat;
import tern.checker.ceph.format.TraceModule;
import tern.checker.ceph.model.ModelPath;
import tern.checker.ceph.reduce.KernelViolation;
import tern.checker.engine.Text;
import tern.harness.Paper;
import tern.tla.UserError;
import tern.tla.trace.NdjsonTrace;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceHeader;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A trace of Ceph's protocol with its explanation.
///
/// @param description describes the steps for the sequence diagram
public record CephTrace(ExplainedTrace account, Supplier<TraceDescription> description)
    implements TraceView {
  /// Creates a trace that is drawn with the steps of its behaviour.
  public CephTrace(ExplainedTrace account) {
    this(account, () -> TraceDescription.of(account.behaviour()));
  }

  @Override
  public boolean violates() {
    return account.ending().bad();
  }

  @Override
  public int length() {
    return account.behaviour().moves().size();
  }

  @Override
  public List<ObjectNode> steps() {
    return NdjsonTrace.steps(account.behaviour());
  }

  @Override
  public String diagram(Paper paper, Detail detail) {
    var legend =
        detail == Detail.FULL || account.legend().isEmpty()
            ? account.legend()
            : Legend.brief(account.head(), account.behaviour());
    return Diagram.of(description.get(), legend, account.ending(), paper, detail);
  }

  @Override
  public String mermaid() {
    return text(TraceFormat.MERMAID);
  }

  /// Returns a copy whose header finds the model from `file`. The header names a violation only if
  /// the trace still ends in it.
  @Override
  public CephTrace storedIn(@Nullable Path file) {
    var head = ModelPath.stored(account.head(), file);
    var ending = account.ending();
    boolean violates = ending.violated().stream().anyMatch(it -> isNamedBy(head, it));
    var stored =
        new TraceHeader(
            head.model(),
            head.protocol(),
            head.repairs(),
            head.set(),
            violates ? head.violates() : null,
            head.revision());
    return new CephTrace(
        new ExplainedTrace(stored, account.config(), account.behaviour(), account.legend(), ending),
        description);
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
    return Optional.ofNullable(account.config())
        .map(config ->
            new TlaModule(
                TraceFormat.TLA.text(account, name, Paper.PLAIN),
                TraceModule.configuration(config, account)));
  }

  /// Returns the trace as text in the given format. The layout is fixed, and does not adapt to the
  /// user's terminal.
  public String text(TraceFormat format) {
    return format.text(account, /* name= */ "", Paper.PLAIN);
  }

  /// Throws a [UserError] if a trace of Ceph's protocol has too many steps for the page.
  public static void requirePageLength(Trace trace) {
    requireAtMostPageSteps(trace.hasStates() ? changesOfState(trace) : trace.steps().size());
  }

  /// Counts the steps of a trace with states, apart from stuttering steps.
  private static int changesOfState(Trace trace) {
    var steps = trace.steps();
    return (int)
        IntStream.range(1, steps.size())
            .filter(i -> !Objects.equals(steps.get(i - 1).state(), steps.get(i).state()))
            .count();
  }

  private static void requireAtMostPageSteps(int steps) {
    if (steps > TraceFormat.MAX_PAGE_STEPS) {
      throw new UserError(
          Text.format(
              "the trace has %,d steps, but the page opens at most %,d; choose another format, or shorten the trace with tern explain --reduce",
              steps, TraceFormat.MAX_PAGE_STEPS));
    }
  }

  @Override
  public ObjectNode page() {
    requireAtMostPageSteps(length());
    var page = JsonNodeFactory.instance.objectNode();
    page.put("name", account.name().orElse("The trace"));
    page.put("headline", account.ending().headline());
    account.ending().lines().forEach(page.putArray("lines")::add);
    page.put("text", text(TraceFormat.HTML));
    var config = account.config();
    return config == null
        ? page
        : page.put("constants", ConstantLines.write(config.constants(), ModelCodec.DEFAULTS));
  }
}
