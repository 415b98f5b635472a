package tern.ceph.verify.check;

import static tern.binding.report.Units.number;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tern.binding.Binding;
import tern.binding.CommandResult;
import tern.binding.Detail;
import tern.binding.TraceView;
import tern.binding.report.MemoryReport;
import tern.binding.report.PropertyReport;
import tern.binding.report.TextTable;
import tern.binding.report.Units;
import tern.ceph.model.claims.Established;
import tern.ceph.model.claims.PropertyStatus.Status;
import tern.ceph.model.claims.Summary;
import tern.checker.engine.Path;
import tern.engine.explore.StateGraph;
import tern.engine.report.Paper;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;
import tern.harness.Result;
import tern.harness.Violation;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tools.jackson.databind.node.ObjectNode;

/// The report of `tern explore` on one model, as text and as JSON.
public final class ExploreReport implements CommandResult {
  private final Binding<Cluster, ?, Event> binding;
  private final List<String> ownNames;
  private final StateGraph<Cluster, Event> graph;
  private final StateGraph.Extent extent;
  private final double seconds;
  private final List<PropertyReport> properties;
  private final Result<Cluster, Event> result;

  /// The violations, shortest trace first.
  private final List<Counterexample> violations;

  private final Established established;
  private final Judgement judgement;

  /// Evaluates an exploration.
  ///
  /// @param start the verdict to which the results are added
  /// @param ownNames the invariants of the model's file that the search has evaluated
  /// @param ownDoubts the doubts about those evaluations
  public ExploreReport(
      Binding<Cluster, ?, Event> binding,
      Result<Cluster, Event> result,
      Established start,
      List<String> ownNames,
      List<Warning> ownDoubts,
      double seconds) {
    this.binding = binding;
    this.ownNames = ownNames;
    this.result = result;
    this.graph = result.graph();
    this.extent = graph.extent();
    this.seconds = seconds;
    boolean isInDoubt =
        !new Judgement(/* isViolated= */ false, ownDoubts, result.judgement().skips()).passes();
    this.properties =
        PropertyResults.properties(graph).stream()
            .map(it -> isInDoubt && ownNames.contains(it.name()) ? it.inDoubt() : it)
            .toList();
    this.violations =
        result.violations().stream()
            .map(it -> Counterexample.of(it.property(), it.path()))
            .sorted(
                Comparator.comparingInt(Counterexample::steps)
                    .thenComparing(Counterexample::property))
            .toList();
    this.established =
        start
            .sampledOwn(ownNames, isInDoubt ? "as far as TLC can tell" : Established.BEFORE_LIMIT)
            .searched(properties)
            .skipping(result.judgement().skips());
    this.judgement =
        result.judgement().with(established.doubtsAbout(established.listed())).with(ownDoubts);
  }

  @Override
  public Judgement judgement() {
    return judgement;
  }

  @Override
  public Optional<TraceView> counterexample() {
    return CounterexamplePage.inOrder(violations, ownNames)
        .findFirst()
        .flatMap(it -> pathTo(it.property()))
        .map(path -> binding.explainPath(path, /* headline= */ "", /* notes= */ List.of()));
  }

  @Override
  public Optional<String> pageCommand() {
    return CounterexamplePage.command(binding.arguments(), violations, ownNames);
  }

  @Override
  public Optional<String> diagramCommand() {
    return CounterexamplePage.search(binding.arguments(), violations, ownNames);
  }

  @Override
  public String text(Paper paper, Detail detail) {
    return text(paper, detail, violations);
  }

  @Override
  public String summary(Paper paper, Detail detail) {
    return text(paper, detail, /* listed= */ List.of());
  }

  private String text(Paper paper, Detail detail, List<Counterexample> listed) {
    var lines = new ArrayList<String>();
    lines.add(
        Text.format(
            "%s %s: %,d states, %,d steps, depth %d, %s",
            binding.name(),
            binding.protocol(),
            extent.size(),
            graph.transitions(),
            graph.depth(),
            completeness()));
    for (var violation : listed) {
      lines.add("");
      lines.addAll(violation.lines());
    }
    lines.addAll(detail == Detail.FULL ? statistics() : verdicts());
    lines.addAll(Summary.of(List.of(established), paper.width()));
    judgement().skips().line().ifPresent(lines::add);
    return CommandResult.text(lines.stream().map(Plain::of).toList());
  }

  /// Returns a line for each decided invariant of the model's file, one for each other violation,
  /// and one that counts the built-in properties that hold.
  private List<String> verdicts() {
    var lines = new ArrayList<String>();
    for (var it : established.own().toList()) {
      if (it.status() == Status.VIOLATED) {
        lines.add("✗ " + it.name() + " is violated.");
        failingPart(it.name()).ifPresent(part -> lines.add("  " + part));
      } else if (it.status().isTrue()) {
        lines.add(it.name() + " holds in every state.");
      }
    }
    var builtIn =
        violations.stream().map(Counterexample::property).filter(it -> !ownNames.contains(it));
    for (var name : builtIn.toList()) {
      boolean isAssertion = Established.violatedBy(name).equals(Established.NO_ASSERTION);
      lines.add((isAssertion ? "✗ The assertion %s fails." : "✗ %s is violated.").formatted(name));
    }
    long count =
        established.properties().stream().filter(it -> !it.isOwn() && it.status().isTrue()).count();
    if (count > 0) {
      boolean allHold = violations.stream().allMatch(it -> ownNames.contains(it.property()));
      var subject = allHold ? "All" : "The other";
      lines.add("%s %s built-in properties hold in the Java code.".formatted(subject, count));
    }
    return lines;
  }

  private Optional<Path<Cluster, Event>> pathTo(String name) {
    return result.violations().stream()
        .filter(it -> it.property().equals(name))
        .findFirst()
        .map(Violation::path);
  }

  private Optional<String> failingPart(String name) {
    return pathTo(name).flatMap(path -> binding.failingPart(name, path.last()));
  }

  private List<String> statistics() {
    var lines = new ArrayList<String>();
    ownNames.forEach(name -> failingPart(name).ifPresent(it -> lines.add(name + ": " + it)));
    var verdicts = new TextTable(/* headerRows= */ 0);
    for (var property : properties) {
      verdicts.add(
          "  " + property.name(), property.kind(), outcome(property), number(property.states()));
    }
    addSection(
        lines, "Properties, with the number of states in which each is true", verdicts.lines());
    var actions = new TextTable(/* headerRows= */ 0);
    graph.actionCounts().forEach((action, count) -> actions.add("  " + action, number(count)));
    addSection(lines, "Actions", actions.lines());
    addSection(lines, "Memory", new MemoryReport(graph).lines());
    lines.add("");
    lines.add(timing());
    return lines;
  }

  private String timing() {
    return extent.resumed() == 0
        ? Text.format("%.1f s, %,.0f states per second", seconds, extent.size() / seconds)
        : Text.format(
            "%.1f s, %,d states resumed from the checkpoint and %,d new",
            seconds, extent.resumed(), extent.size() - extent.resumed());
  }

  private static void addSection(List<String> lines, String title, List<String> content) {
    lines.add("");
    lines.add(title);
    lines.addAll(content);
  }

  private static String outcome(PropertyReport property) {
    if (!property.decided() && !property.holds() && !property.isReach()) {
      return "not decided";
    }
    var suffix = property.decided() ? "" : " so far";
    if (property.isReach()) {
      return (property.holds() ? "found" : "not found") + suffix;
    }
    return (property.holds() ? "holds" : "VIOLATED") + suffix;
  }

  private String completeness() {
    return graph.complete()
        ? "complete"
        : Text.format(
            "stopped: complete to depth %d, %,d states not expanded",
            graph.completeDepth(), extent.size() - extent.expanded());
  }

  @Override
  public ObjectNode json() {
    var json = binding.describe(graph);
    json.withObjectProperty("kernel").put("seconds", Units.rounded(seconds));
    json.put("livenessChecked", false);
    json.set("properties", ReportJson.properties(properties));
    json.set("memory", new MemoryReport(graph).json());
    json.set("violations", ReportJson.violationsWithoutRepairs(violations));
    for (var it : json.path("violations")) {
      failingPart(it.path("property").asString())
          .ifPresent(part -> ((ObjectNode) it).put("failingPart", part));
    }
    return established.addTo(json);
  }
}
