package tern.checker.findings;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tern.harness.Paper;
import tern.tla.trace.NdjsonTrace;
import tools.jackson.databind.node.JsonNodeFactory;

/// Formats findings as text and as JSON.
public final class FindingsText {

  private FindingsText() {}

  /// Returns a list with one line for each finding, grouped by likelihood, the most likely first.
  public static List<String> list(Findings all) {
    var findings = all.all();
    var lines = new ArrayList<String>();
    lines.addAll(
        wrapped(
            "Findings are results about Tern's model of subtree migration in Ceph Nautilus "
                + "(14.2.9); tern ceph reproduce tries them on real Ceph. They are grouped by "
                + "likelihood in production, which is model-labelled: estimated by a language "
                + "model, not measured. Each line gives the finding, the Ceph component, and the "
                + "symptom that an operator would see. Today's Ceph source has the same flaw, "
                + "unless the line ends with \"fixed\" or \"moved\"."));
    int name = longest(findings.stream().map(Finding::name));
    int component = longest(findings.stream().map(it -> it.source().component().toString()));
    for (var likelihood : Likelihood.values()) {
      var rows =
          findings.stream()
              .filter(finding -> finding.production().likelihood() == likelihood)
              .flatMap(finding -> row(finding, name + 2, component + 2).stream())
              .toList();
      if (!rows.isEmpty()) {
        lines.add("");
        lines.addAll(wrapped(likelihood + ": " + likelihood.sentence()));
        lines.addAll(rows);
      }
    }
    lines.add("");
    lines.addAll(wrapped("Today's Ceph means " + all.compared() + "."));
    return lines;
  }

  private static List<String> wrapped(String line) {
    return Paper.wrap(line, Paper.LEAST, 0);
  }

  private static int longest(Stream<String> words) {
    return words.mapToInt(String::length).max().orElse(0);
  }

  private static List<String> row(Finding finding, int name, int component) {
    var today = finding.source().today();
    var row =
        "  "
            + padded(finding.name(), name)
            + padded(finding.source().component().toString(), component)
            + finding.summary()
            + (today == Today.THERE ? "" : "  " + today);
    return Paper.wrap(row, Paper.LEAST, 2 + name + component);
  }

  private static String padded(String word, int width) {
    return word + " ".repeat(width - word.length());
  }

  /// Returns the notes that are printed with a finding's trace.
  public static List<String> notes(Finding finding) {
    var production = finding.production();
    var source = finding.source();
    return List.of(
        "Finding %s: %s".formatted(finding.name(), finding.consequence()),
        "An operator would see: " + finding.seen(),
        "Likelihood in production (model-labelled): %s. %s"
            .formatted(production.likelihood(), production.circumstances()),
        "Component: %s (%s)".formatted(source.component(), source.component().sentence()),
        "Nautilus source: " + finding.seedLines(),
        "Today's Ceph: " + finding.today());
  }

  /// Returns a finding and its trace as one line of JSON.
  public static String json(Witness witness) {
    var finding = witness.finding();
    var json =
        JsonNodeFactory.instance
            .objectNode()
            .put("name", finding.name())
            .put("consequence", finding.consequence())
            .put("property", finding.property())
            .put("handler", witness.handler())
            .put("phases", witness.phases())
            .put("takes", witness.requiredEvents())
            .put("steps", witness.length())
            .put("model", finding.model())
            .put("protocol", finding.protocol().toString())
            .put("repair", finding.repair().toString())
            .put("seedLines", finding.seedLines())
            .put("likelihood", finding.production().likelihood().toString())
            .put("circumstances", finding.production().circumstances())
            .put("effect", finding.production().effect().toString())
            .put("seen", finding.seen())
            .put("component", finding.source().component().toString())
            .put("function", finding.source().function())
            .put("today", finding.source().today().toString())
            .put("upstream", finding.source().upstream());
    finding.head().repairs().forEach(json.putArray("repairsInForce")::add);
    json.putArray("trace").addAll(NdjsonTrace.steps(witness.behaviour()));
    return json.toString();
  }
}
