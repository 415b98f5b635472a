package tern.ceph.verify.check;

import static tern.binding.report.Units.number;
import static tern.ceph.model.claims.Established.NO_ASSERTION;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.binding.CommandResult;
import tern.binding.Detail;
import tern.binding.report.Deadline;
import tern.binding.report.PropertyReport;
import tern.binding.report.ResultJson;
import tern.binding.report.TextTable;
import tern.binding.report.Units;
import tern.ceph.model.claims.Established;
import tern.ceph.model.claims.Summary;
import tern.ceph.model.file.SpecProperties.Named;
import tern.ceph.trace.describe.Actions;
import tern.checker.conform.Certificate;
import tern.checker.conform.ComparisonScope;
import tern.checker.conform.MismatchStory;
import tern.checker.conform.Outcome;
import tern.engine.report.Paper;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;
import tern.support.StatusLine;
import tern.tla.tlc.TlcJar;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Runs `tern conform` on one case: compares the kernel with the spec and formats the result.
public final class ConformReport implements CommandResult {
  private static final String DEADLOCK =
      "deadlock was not checked, since a bounded model has last states; the invariant RestInv finds a stuck migration";

  private final Case work;
  private final KernelResults kernel;
  private final Outcome outcome;
  private final TlcOnlyResults tlcOnly;

  /// The results for the properties that the model's file names, and their violations.
  private final List<PropertyReport> named;

  private final List<Counterexample> violations;
  private final ComparisonScope scope;
  private final Established established;
  private final double seconds;

  private ConformReport(Case work, CaseJob.Found found, TlcJar tlc, SpecJob job, double seconds) {
    this.work = work;
    this.kernel = found.kernel();
    this.outcome = found.spec().outcome();
    this.tlcOnly = found.spec().tlcOnly();
    this.scope = scopeOf(work, found, tlc, job);
    var ofKernel = work.properties().ofKernel();
    this.named =
        Stream.concat(
                kernel.properties().stream().filter(it -> ofKernel.contains(it.name())),
                tlcOnly.properties().stream())
            .toList();
    this.violations =
        Stream.concat(
                kernel.violations().stream()
                    .filter(it -> ofKernel.contains(Established.violatedBy(it.property()))),
                tlcOnly.violations().stream())
            .toList();
    var assertions = kernel.properties().stream().filter(it -> it.name().equals(NO_ASSERTION));
    this.established =
        work.established()
            .withVacuities(found.vacuities())
            .on(found.spec().sides(work))
            .deciding(assertions.toList())
            .deciding(named);
    this.seconds = seconds;
  }

  private static ComparisonScope scopeOf(Case work, CaseJob.Found found, TlcJar tlc, SpecJob job) {
    var ofKernel = found.kernel().properties();
    var compared = names(ofKernel, it -> !it.kind().equals(PropertyReport.STEP));
    var temporal = names(ofKernel, it -> it.kind().equals(PropertyReport.STEP));
    List<String> javaOnly = List.of();
    var specOnly = work.properties().all().stream().map(Named::name).toList();
    var checkedByTlc = names(found.spec().tlcOnly().properties(), PropertyReport::holds);
    boolean skipsDeadlock =
        found.spec().outcome() instanceof Outcome.Equal && work.config().deadlocks();
    var notes = new ArrayList<>(ComparisonScope.evaluated(found.spec().sample()));
    if (skipsDeadlock) {
      notes.add(DEADLOCK);
    }
    return new ComparisonScope(
        tlc.version(),
        compared,
        javaOnly,
        specOnly,
        temporal,
        checkedByTlc,
        notes,
        job.warnings(),
        List.copyOf(job.remarks()));
  }

  private static List<String> names(List<PropertyReport> all, Predicate<PropertyReport> wanted) {
    return all.stream().filter(wanted).map(PropertyReport::name).toList();
  }

  /// Compares the kernel with the spec, on all processors.
  public static CommandResult run(Case work, TlcJar tlc, Deadline deadline) {
    long begin = System.nanoTime();
    int threads = Runtime.getRuntime().availableProcessors();
    try (var progress = new StatusLine();
        var pool = SpecJob.pool(tlc, List.of(work), /* parallel= */ 1);
        var evaluators = new EvaluatorPool(tlc, /* expectedStates= */ 0)) {
      var spec = SpecJob.checking(work, pool, evaluators, deadline).withoutProperties();
      var line = new ProgressLine(progress, /* cases= */ 1, /* totalCost= */ 1);
      var job = new CaseJob(work, spec, threads, deadline, line);
      var found = job.run(new TlcUse.Uncached(), TlcInputs.of(tlc));
      return new ConformReport(work, found, tlc, spec, (System.nanoTime() - begin) / 1e9);
    }
  }

  @Override
  public Optional<String> pageCommand() {
    return CounterexamplePage.command(
        work.head().words(), violations, work.properties().invariantNames());
  }

  /// The question is whether spec and kernel are equal, and the properties that the file names
  /// hold.
  @Override
  public Judgement judgement() {
    var decided =
        outcome instanceof Outcome.Different || !violations.isEmpty()
            ? Judgement.violated()
            : Judgement.passed();
    var limit = Warning.unfinished("the comparison ran out of time; raise the limit with --time");
    return outcome instanceof Outcome.Equal && tlcOnly.complete()
        ? decided
        : decided.with(List.of(limit));
  }

  /// Returns the report, which begins with the size of the state graph if spec and kernel are
  /// equal, and otherwise with an explanation of the first difference. The results of the
  /// properties that the file names follow.
  @Override
  public String text(Paper paper, Detail detail) {
    var lines = new ArrayList<>(comparisonLines(detail));
    for (var property : named) {
      if (property.holds() && property.decided()) {
        boolean isOfKernel = work.properties().ofKernel().contains(property.name());
        lines.add(property.name() + " holds" + (isOfKernel ? " in the Java code" : ""));
      }
    }
    var plain = new Paper(paper.width(), /* colour= */ false); // control characters get escaped
    violations.forEach(violation -> lines.addAll(violation.drawn(plain, detail)));
    lines.addAll(Summary.of(List.of(established), paper.width()));
    return CommandResult.text(lines.stream().map(Plain::of).toList());
  }

  private List<String> comparisonLines(Detail detail) {
    return switch (outcome) {
      case Outcome.Equal(var certificate) ->
          detail == Detail.FULL ? fullLines(certificate) : briefLines(certificate);
      case Outcome.Different(var mismatch, var states) -> {
        var lines = new ArrayList<String>();
        lines.add(Text.format("%s: spec and kernel differ, after %,d equal states", work, states));
        lines.addAll(MismatchStory.tell(mismatch, "kernel", Actions::text));
        lines.addAll(scope.caveats());
        yield lines;
      }
      case Outcome.Alone _ -> List.of(work + ": not compared");
      case Outcome.Unfinished(var states) ->
          List.of(Text.format("%s: out of time after %,d equal states", work, states));
    };
  }

  private List<String> briefLines(Certificate certificate) {
    var verdict =
        Text.format(
            "%s: spec and kernel have the same %,d states, %,d steps and property values",
            work, certificate.states(), certificate.transitions());
    return Stream.concat(Stream.of(verdict), scope.withoutVersion().lines("kernel").stream())
        .toList();
  }

  private List<String> fullLines(Certificate certificate) {
    var table = new TextTable(/* headerRows= */ 1);
    table.add("", "spec", "kernel");
    table.add("states", number(certificate.states()), number(kernel.counts().distinct()));
    table.add(
        "transitions",
        number(certificate.specActions().values().stream().mapToLong(count -> count).sum()),
        number(certificate.transitions()));
    var names = new TreeSet<>(certificate.specActions().keySet());
    names.addAll(certificate.kernelActions().keySet());
    for (var name : names) {
      table.add(
          "  " + name,
          number(certificate.specActions().getOrDefault(name, 0L)),
          number(certificate.kernelActions().getOrDefault(name, 0L)));
    }
    var lines = new ArrayList<String>();
    lines.add(work + ": spec and kernel have the same steps and property values in every state");
    lines.addAll(table.lines());
    lines.addAll(scope.lines("kernel"));
    lines.add("graph hash " + certificate.graphHash());
    lines.add(Text.format("%.1f s", seconds));
    return lines;
  }

  @Override
  public ObjectNode json() {
    var json = JsonNodeFactory.instance.objectNode();
    json.put("model", work.model()).put("protocol", work.protocol());

    switch (outcome) {
      case Outcome.Equal(var certificate) -> {
        json.put("states", certificate.states()).put("transitions", certificate.transitions());
        json.set("specActions", ReportJson.actions(certificate.specActions()));
        json.set("kernelActions", ReportJson.actions(certificate.kernelActions()));
        json.put("graphHash", certificate.graphHash());
      }
      case Outcome.Different(var mismatch, var states) -> {
        json.put("states", states);
        var story = json.putArray("story");
        MismatchStory.tell(mismatch).forEach(story::add);
      }
      case Outcome.Alone _ -> {}
      case Outcome.Unfinished(var states) -> json.put("states", states);
    }
    if (!named.isEmpty()) {
      json.set("properties", ReportJson.properties(named));
      json.set("violations", ReportJson.violationsWithoutRepairs(violations));
    }
    ResultJson.addScope(json, scope, outcome instanceof Outcome.Equal);
    boolean equal = outcome instanceof Outcome.Equal;
    boolean isDecided = equal || outcome instanceof Outcome.Different;
    json.put("equal", isDecided ? Boolean.valueOf(equal) : null)
        .put("seconds", Units.rounded(seconds));
    return established.addTo(json);
  }
}
