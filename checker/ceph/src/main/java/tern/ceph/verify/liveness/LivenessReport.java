package tern.ceph.verify.liveness;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tern.binding.report.TextTable;
import tern.binding.report.Units;
import tern.ceph.model.claims.Established;
import tern.ceph.model.claims.PropertyStatus.Status;
import tern.ceph.model.claims.Summary;
import tern.engine.liveness.Lasso;
import tern.engine.liveness.Liveness;
import tern.engine.liveness.LivenessAnswer;
import tern.engine.liveness.QuiescenceResult;
import tern.engine.liveness.TerminationResult;
import tern.engine.report.Paper;
import tern.engine.text.Text;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.tla.trace.NdjsonTrace;
import tern.tla.trace.ValuePath;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The report of `tern liveness` on one model under one protocol.
///
/// @param model the model's name
/// @param without the kinds of sources for which fairness was not assumed
/// @param seconds the duration of the check, including the exploration
/// @param story explains the counterexamples
public record LivenessReport(
    String model,
    Established established,
    Set<FairSource> without,
    Liveness<Cluster, Event> liveness,
    double seconds,
    LivenessStory story) {
  private static final String VACUOUS = "because none begins in this model";

  /// Adds the results of a check to `start`.
  ///
  /// @param begun the properties of which some state has a task in progress
  static Established establish(
      Liveness<Cluster, Event> liveness, List<String> begun, Established start) {
    var result = start.deciding(Established.NO_ASSERTION, liveness.rest().failed() == 0);
    result = add(result, QuiescenceResult.PROPERTY, liveness.rest().answer());
    for (var termination : liveness.ends()) {
      var name = termination.property();
      result =
          begun.contains(name)
              ? add(result, name, termination.answer())
              : result.with(name, Status.HOLDS, VACUOUS);
    }
    return result;
  }

  private static Established add(Established before, String property, LivenessAnswer answer) {
    return answer == LivenessAnswer.UNLESS_FAILED
        ? before.with(property, Status.VIOLATED, "only in traces in which a rank aborts")
        : before.deciding(property, answer == LivenessAnswer.HOLDS);
  }

  private String protocol() {
    return established.protocol().word();
  }

  /// Whether every liveness property holds without exception. False if a property is violated in
  /// any behaviour, even one in which a rank aborts.
  public boolean holds() {
    return liveness.answers().stream().allMatch(LivenessAnswer.HOLDS::equals);
  }

  /// Returns a table with one row for each report.
  public static List<String> table(List<LivenessReport> reports) {
    var table = new TextTable(/* headerRows= */ 1);
    table.add(
        "model",
        "variant",
        "states",
        "rest",
        "exports",
        "imports",
        "recovery",
        "stops",
        "s",
        "weakly fair");
    for (var report : reports) {
      var cells = new ArrayList<>(List.of(report.model, report.protocol()));
      cells.add(Units.number(report.liveness.states()));
      // The answers come in the order of the columns from "rest" to "stops".
      report.liveness.answers().forEach(answer -> cells.add(tableCell(answer)));
      cells.add(Text.format("%.1f", report.seconds));
      cells.add(report.without.isEmpty() ? "all sources" : "all but " + names(report.without));
      table.add(cells.toArray(new String[0]));
    }
    var lines = new ArrayList<>(table.lines());
    if (reports.stream().anyMatch(report -> report.has(LivenessAnswer.UNLESS_FAILED))) {
      lines.add("* " + words(LivenessAnswer.UNLESS_FAILED));
    }
    reports.forEach(report -> lines.addAll(report.exemptWaits()));
    lines.addAll(Summary.of(reports.stream().map(it -> it.established).toList(), Paper.LEAST));
    return lines;
  }

  /// Returns a note below the table for each counterexample that ends in an exempt wait.
  private List<String> exemptWaits() {
    var lines = new ArrayList<String>();
    for (var ends : liveness.ends()) {
      ends.lasso()
          .flatMap(story::exemptWait)
          .map(it ->
              "%s %s, %s: %s %s"
                  .formatted(model, protocol(), ends.property(), it, Exemption.CAVEAT))
          .ifPresent(it -> lines.addAll(Paper.wrap(it, Paper.LEAST, 2)));
    }
    return lines;
  }

  private boolean has(LivenessAnswer answer) {
    return liveness.answers().contains(answer);
  }

  private static String tableCell(LivenessAnswer answer) {
    return answer == LivenessAnswer.UNLESS_FAILED ? "holds*" : words(answer);
  }

  /// Returns the words that report the result for one liveness property, such as `holds` or
  /// `VIOLATED`.
  private static String words(LivenessAnswer answer) {
    return switch (answer) {
      case HOLDS -> "holds";
      case UNLESS_FAILED -> "unless a rank aborts";
      case VIOLATED -> "VIOLATED";
    };
  }

  /// Returns the JSON value for the result of one liveness property. Other programs depend on these
  /// values.
  private static String jsonValue(LivenessAnswer answer) {
    return answer == LivenessAnswer.UNLESS_FAILED ? "unless a rank dies" : words(answer);
  }

  /// Returns the detailed text of this report.
  public List<String> lines() {
    var lines = new ArrayList<String>();
    lines.add(
        Text.format(
            "%s %s%s: %,d states", model, protocol(), withoutFairnessSuffix(), liveness.states()));
    var table = new TextTable(/* headerRows= */ 0);
    var rest = liveness.rest();
    table.add("  " + QuiescenceResult.PROPERTY, words(rest.answer()), restSentence(rest));
    for (var termination : liveness.ends()) {
      table.add(
          "  " + termination.property(),
          words(termination.answer()),
          terminationSentence(termination));
    }
    lines.addAll(table.lines());
    lines.addAll(Paper.wrap("Liveness assumes " + fairness() + ".", Paper.LEAST, 2));
    lines.addAll(Summary.ofLiveness(established, Paper.LEAST));
    return lines;
  }

  /// Returns the fairness assumption in words.
  private String fairness() {
    var fair = Stream.of(FairSource.values()).filter(kind -> !without.contains(kind)).toList();
    return fair.isEmpty()
        ? "no fairness"
        : "weak fairness of each source of steps in " + names(fair);
  }

  private static String names(Collection<FairSource> kinds) {
    return kinds.stream().map(FairSource::toString).collect(Collectors.joining(", "));
  }

  private String withoutFairnessSuffix() {
    return without.isEmpty() ? "" : " without fair " + names(without);
  }

  private String restSentence(QuiescenceResult<Cluster, Event> rest) {
    if (rest.answer() == LivenessAnswer.HOLDS) {
      return "The cluster can come to rest from every state" + waitingClause(rest) + ".";
    }
    var parts = new ArrayList<String>();
    parts.add(
        Text.format(
            "The cluster can come to rest from %,d of %,d states",
            rest.canRest(), liveness.states()));
    if (rest.failed() > 0) {
      parts.add(
          Text.format(
              "in %,d a rank has aborted, and %,d lead only to an abort",
              rest.failed(), rest.doomed()));
    }
    if (rest.stuck() > 0) {
      parts.add(Text.format("from %,d it cannot", rest.stuck()));
    }
    return String.join("; ", parts) + waitingClause(rest) + ".";
  }

  private static String waitingClause(QuiescenceResult<Cluster, Event> rest) {
    return rest.waiting() == 0
        ? ""
        : Text.format(
            "; in %,d states that count as rest, work waits for a standby or a client",
            rest.waiting());
  }

  private String terminationSentence(TerminationResult<Cluster, Event> termination) {
    if (established.note(termination.property()).equals(VACUOUS)) {
      return "None begins in this model.";
    }
    var lasso = termination.lasso().map(this::lassoSentence);
    var ends =
        "one ends"
            + established.exemption(termination.property()).map(it -> ", " + it).orElse("")
            + ".";
    if (termination.failed() == 0) {
      return lasso.orElse("Each " + ends);
    }
    return Text.format(
        "In %,d states one is still in progress after a rank has aborted. %s",
        termination.failed(), lasso.orElse("Otherwise each " + ends));
  }

  private String lassoSentence(Lasso<Cluster, Event> lasso) {
    int steps = lasso.stem().length();
    return "After %s %s stays in progress forever, %s.%s"
        .formatted(
            Text.count(steps, "step"),
            lasso.obligation().what(),
            lasso.cycle().isEmpty()
                ? "because no fair action is enabled"
                : "in a cycle of %s steps".formatted(lasso.cycle().size()),
            story.exemptWait(lasso).map(it -> " " + it + " " + Exemption.CAVEAT).orElse(""));
  }

  /// Returns this report as a JSON object.
  public ObjectNode json() {
    var json = JsonNodeFactory.instance.objectNode();
    json.put("model", model).put("protocol", protocol()).put("states", liveness.states());
    var unfair = json.putArray("without");
    without.forEach(kind -> unfair.add(kind.toString()));
    json.put("fairness", fairness());
    var properties = json.putArray("properties");
    putRest(properties.addObject());
    liveness.ends().forEach(termination -> putTermination(properties.addObject(), termination));
    json.put("seconds", Units.rounded(seconds));
    return established.addTo(json);
  }

  private void putRest(ObjectNode json) {
    var rest = liveness.rest();
    putAnswer(json, QuiescenceResult.PROPERTY, rest.answer());
    json.put("reachedFrom", rest.canRest()).put("died", rest.failed());
    json.put("leadToDeath", rest.doomed()).put("leadToNeither", rest.stuck());
    rest.witness().ifPresent(path -> putSteps(json, "trace", story.behaviour(path)));
  }

  private void putTermination(ObjectNode json, TerminationResult<Cluster, Event> termination) {
    putAnswer(json, termination.property(), termination.answer());
    json.put("died", termination.failed());
    termination
        .lasso()
        .ifPresent(lasso -> {
          json.put("task", lasso.obligation().what());
          story.exemptWait(lasso).ifPresent(it -> json.put("exemptWait", it));
          putSteps(json, "stem", story.behaviour(lasso.stem()));
          putSteps(json, "cycle", story.cycle(lasso));
        });
  }

  private static void putAnswer(ObjectNode json, String property, LivenessAnswer answer) {
    json.put("name", property).put("answer", jsonValue(answer));
  }

  private static void putSteps(ObjectNode json, String name, ValuePath behaviour) {
    var steps = json.putArray(name);
    NdjsonTrace.steps(behaviour).forEach(steps::add);
  }
}
