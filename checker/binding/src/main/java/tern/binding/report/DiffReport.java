package tern.binding.report;

import static tern.binding.report.Units.number;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tern.checker.engine.Path;
import tern.engine.diff.Change;
import tern.engine.diff.Change.Kind;
import tern.engine.diff.GraphDiff;
import tern.engine.diff.Side;
import tern.engine.text.Text;
import tern.tla.trace.NdjsonTrace;
import tern.tla.trace.ValuePath;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The report of `tern diff`: the differences between the state graphs of a model under two
/// protocols.
///
/// @param model the model's name
/// @param left the name of the protocol before the change
/// @param right the name of the protocol after the change
public record DiffReport<S, E>(String model, String left, String right, GraphDiff<S, E> diff) {

  /// Returns a row of the table: a label, then numbers.
  private static String[] row(String label, long... numbers) {
    return Stream.concat(Stream.of(label), Arrays.stream(numbers).mapToObj(Units::number))
        .toArray(String[]::new);
  }

  /// Returns a table with one row for each report: its state counts, and the actions that behave
  /// differently in a state that both protocols reach.
  public static List<String> table(List<? extends DiffReport<?, ?>> reports) {
    var first = reports.getFirst();
    var table = new TextTable(1);
    table.add(
        "model",
        first.left,
        first.right,
        "only " + first.left,
        "only " + first.right,
        "differs in");
    for (var report : reports) {
      var diff = report.diff;
      table.add(
          report.model,
          number(diff.left().states()),
          number(diff.right().states()),
          number(diff.left().statesAlone()),
          number(diff.right().statesAlone()),
          diff.equal() ? "equal" : report.changedActions());
    }
    return table.lines();
  }

  private String changedActions() {
    return diff.changes().stream().map(Change::action).distinct().collect(Collectors.joining(", "));
  }

  /// Returns the detailed text of this report, without example traces.
  public List<String> lines() {
    var lines = new ArrayList<String>();
    var before = diff.left();
    var after = diff.right();
    if (diff.equal()) {
      lines.add(
          Text.format(
              "%s: equal under %s and %s: %,d states, %,d steps",
              model, left, right, before.states(), before.steps()));
      return lines;
    }
    lines.add("%s: from %s to %s".formatted(model, left, right));
    lines.add("");
    var sizes = new TextTable(1);
    sizes.add("", left, right, "only " + left, "only " + right);
    sizes.add(
        row("states", before.states(), after.states(), before.statesAlone(), after.statesAlone()));
    sizes.add(
        row("steps", before.steps(), after.steps(), before.allStepsAlone(), after.allStepsAlone()));
    lines.addAll(sizes.lines());
    lines.add("");
    lines.addAll(actionTable());
    lines.add("");
    if (diff.changes().isEmpty()) {
      lines.add("The initial states differ.");
      return lines;
    }
    lines.add("Actions that differ in states that both sides reach:");
    var changes = new TextTable(0);
    for (var change : diff.changes()) {
      changes.add(
          "  " + change.action(),
          describe(change.kind()),
          Text.count(change.states(), "time"),
          "first in step " + change.path().length());
    }
    lines.addAll(changes.lines());
    return lines;
  }

  private List<String> actionTable() {
    var table = new TextTable(1);
    table.add("steps by action", "only " + left, "only " + right);
    for (var action : actionsWithOwnSteps()) {
      table.add(
          "  " + action,
          number(diff.left().stepsAlone().getOrDefault(action, 0L)),
          number(diff.right().stepsAlone().getOrDefault(action, 0L)));
    }
    return table.lines();
  }

  /// Returns the actions with a step that only one of the protocols has.
  private TreeSet<String> actionsWithOwnSteps() {
    var actions = new TreeSet<>(diff.left().stepsAlone().keySet());
    actions.addAll(diff.right().stepsAlone().keySet());
    return actions;
  }

  private String describe(Kind kind) {
    return switch (kind) {
      case OTHER -> "leads elsewhere";
      case GONE -> "only under " + left;
      case NEW -> "only under " + right;
    };
  }

  /// Returns the one-line heading of a change's example trace.
  public String title(Change<S, E> change) {
    return change.action() + " " + describe(change.kind()) + ":";
  }

  /// Returns this report as JSON.
  ///
  /// @param behaviour converts a path to the spec's states and actions
  public ObjectNode json(Function<Path<S, E>, ValuePath> behaviour) {
    var json =
        JsonNodeFactory.instance.objectNode().put("model", this.model).put("equal", diff.equal());
    addSide(json.putObject("left"), left, diff.left());
    addSide(json.putObject("right"), right, diff.right());
    var changes = json.putArray("changes");
    for (var change : diff.changes()) {
      var object = changes.addObject();
      object
          .put("action", change.action())
          .put("change", describe(change.kind()))
          .put("states", change.states())
          .put("steps", change.path().length());
      var trace = object.putArray("trace");
      NdjsonTrace.steps(behaviour.apply(change.path())).forEach(trace::add);
    }
    return json;
  }

  private static void addSide(ObjectNode json, String protocol, Side side) {
    json.put("protocol", protocol).put("states", side.states()).put("steps", side.steps());
    json.put("statesAlone", side.statesAlone()).put("stepsAlone", side.allStepsAlone());
    var actions = json.putObject("actionsAlone");
    side.stepsAlone().forEach(actions::put);
  }
}
