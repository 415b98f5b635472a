package tern.harness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Subject;
import tern.harness.Happening.Fate;

/// Records the steps of a [Simulator] during a replay, and draws them as a sequence diagram.
final class Journal {
  /// The number of steps of the calm phase that are drawn after the last one that matters.
  private static final int CALM_STEPS = 20;

  private final List<Entry> entries = new ArrayList<>();
  private final Map<SimulatedNode, @Nullable Object> views = new HashMap<>();
  private Entry current = new Entry("", 0);

  /// The number of steps to draw, if there are as many.
  private int drawn = Integer.MAX_VALUE;

  private String conclusion = "";

  private static final class Entry {
    final String name;
    final int node;
    final List<String> changes = new ArrayList<>();
    final List<String> sent = new ArrayList<>();
    Happening.@Nullable Received received;
    Fate fate = Fate.DELIVERED;

    Entry(String name, int node) {
      this.name = name;
      this.node = node;
    }
  }

  /// Records the initial views of the nodes.
  void start(List<SimulatedNode> nodes) {
    nodes.forEach(node -> views.put(node, safely(node.view)));
  }

  void begin(EnabledStep step) {
    begin(step.name(), step.node().index);
    var budget = step.budget();
    if (budget != null) {
      note("uses one of the %s (%d left)".formatted(budget, budget.left()));
    }
  }

  /// Begins the next step of the diagram.
  void begin(String name, int node) {
    current = new Entry(name, node);
    entries.add(current);
  }

  void note(String change) {
    current.changes.add(change);
  }

  /// Records a message that the current step sends, and returns its description for [#received].
  Happening.Received sent(SimulatedNode from, SimulatedNode to, Supplier<String> message) {
    var text = String.valueOf(safely(message));
    current.sent.add("sends " + text + " to " + to);
    return new Happening.Received(from.index, text, entries.size());
  }

  void received(Happening.Received message, Fate fate) {
    current.received = message;
    current.fate = fate;
  }

  /// Records how the current step has changed the view of its node.
  void end(SimulatedNode node) {
    if (node.isUp()) {
      var view = safely(node.view);
      current.changes.addAll(Differences.between(views.getOrDefault(node, view), view));
      views.put(node, view);
    }
  }

  /// Calls a user's function that only diagrams need, so that its failure changes no verdict.
  private static @Nullable Object safely(Supplier<?> function) {
    try {
      return function.get();
    } catch (RuntimeException e) {
      return Subject.thrown(e);
    }
  }

  /// Notes something about a step of the calm phase, and makes sure that the step is drawn.
  void highlight(String remark) {
    note(remark);
    drawn = entries.size() + CALM_STEPS;
  }

  /// Sets a sentence that follows the diagram.
  void conclude(String sentence) {
    conclusion = sentence + "\n";
  }

  /// Draws the steps, with only the beginning of a long calm phase.
  String diagram(List<SimulatedNode> nodes) {
    var happenings =
        entries.stream()
            .limit(drawn)
            .map(it -> new Happening(it.name, it.node, it.received, it.changes, it.sent, it.fate))
            .toList();
    var names = nodes.stream().map(SimulatedNode::name).toList();
    int more = entries.size() - happenings.size();
    return (names.isEmpty() ? "" : TraceText.of(names, "", happenings, -1, Paper.PLAIN))
        + (more == 0
            ? ""
            : "... %s not shown, ending with %s\n"
                .formatted(Check.steps(more), Plain.of(current.name)))
        + conclusion;
  }
}
