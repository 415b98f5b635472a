package tern.harness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Subject;
import tern.checker.engine.Text;
import tern.harness.Happening.Fate;
import tern.harness.PageState.InFlightMessage;
import tern.harness.PageState.Kind;

/// Records the steps of a [Simulator] during a replay, for a [SequenceDiagram] and for a
/// [SimulatorPage].
final class SimulatorRecorder {
  /// The number of steps of the calm phase that are drawn after the last [#highlight].
  private static final int STEPS_AFTER_HIGHLIGHT = 20;

  /// The node on whose lifeline a diagram shows a step that belongs to no node.
  private static final int FIRST_NODE = 0;

  final List<Entry> entries = new ArrayList<>();

  /// The creation of the nodes, which may send messages.
  final Entry start = new Entry("Start", FIRST_NODE);

  /// The view of each node before the first step, by the node's index.
  final Map<Integer, @Nullable Object> initialViews = new HashMap<>();

  /// The sentence that follows the steps, if any.
  Optional<String> conclusion = Optional.empty();

  private final Map<SimulatedNode, @Nullable Object> views = new HashMap<>();
  private final Set<SimulatedNode> down = new HashSet<>();
  private Entry current = start;

  /// The number of steps to draw, if there are as many.
  private int maxDrawn = Integer.MAX_VALUE;

  /// A step, which is filled in while it runs.
  static final class Entry {
    final String name;
    final int node;
    final List<String> changes = new ArrayList<>();
    final List<String> sent = new ArrayList<>();
    Happening.@Nullable Received received;
    Fate fate = Fate.DELIVERED;

    /// The kind of the step on the page; null unless a node takes the step.
    @Nullable Kind kind;

    final List<InFlightMessage> sentMessages = new ArrayList<>();
    final List<InFlightMessage> lostMessages = new ArrayList<>();

    /// The views that the step has changed, and those of restarted nodes, by the node's index.
    final Map<Integer, @Nullable Object> views = new HashMap<>();

    /// The indexes of the nodes that are down after the step.
    final Set<Integer> down = new HashSet<>();

    Entry(String name, int node) {
      this.name = name;
      this.node = node;
    }
  }

  /// Records the initial views of the nodes.
  void recordInitialViews(List<SimulatedNode> nodes) {
    nodes.forEach(node -> views.put(node, safely(node.view)));
    nodes.forEach(node -> initialViews.put(node.index, views.get(node)));
  }

  /// Begins a step of one node.
  void begin(EnabledStep step) {
    addEntry(step.name(), step.node().index);
    current.kind =
        switch (step.kind()) {
          case PLAIN -> Kind.PROTOCOL;
          case TIMER -> Kind.WORLD;
          case FAULT -> Kind.FAILURE;
        };
    var budget = step.budget();
    if (budget != null) {
      note("uses one of the %s (%s left)".formatted(budget, budget.left()));
    }
  }

  /// Begins a step that concerns all nodes, such as a wait.
  void beginAtAllNodes(String name) {
    addEntry(name, FIRST_NODE);
  }

  private void addEntry(String name, int node) {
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
    current.sentMessages.add(new InFlightMessage(from.index, to.index, PageState.brief(text)));
    return new Happening.Received(from.index, text, entries.size());
  }

  void received(Happening.Received message, Fate fate) {
    current.received = message;
    current.fate = fate;
  }

  /// Records that the current step discards a message in flight.
  void lost(Happening.Received message, SimulatedNode to) {
    current.lostMessages.add(inFlight(message, to.index));
  }

  static InFlightMessage inFlight(Happening.Received message, int to) {
    return new InFlightMessage(message.from(), to, PageState.brief(message.message()));
  }

  /// Records how the current step has changed the views. It may change those of other nodes too.
  void end(List<SimulatedNode> nodes) {
    for (var node : nodes) {
      if (node.isUp()) {
        compareView(node);
      } else {
        down.add(node);
        current.down.add(node.index);
      }
    }
  }

  private void compareView(SimulatedNode node) {
    var view = safely(node.view);
    var changes = Differences.between(views.getOrDefault(node, view), view);
    boolean isOwn = node.index == current.node && current.kind != null;
    changes.forEach(it -> note(isOwn ? it : "at " + node + ", " + it));
    views.put(node, view);
    if (down.remove(node) || isOwn || !changes.isEmpty()) {
      current.views.put(node.index, view);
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
    maxDrawn = entries.size() + STEPS_AFTER_HIGHLIGHT;
  }

  /// Sets a sentence that follows the diagram.
  void conclude(String sentence) {
    conclusion = Optional.of(sentence);
  }

  /// Draws the steps, with only the beginning of a long calm phase.
  String diagram(List<SimulatedNode> nodes) {
    var happenings =
        entries.stream()
            .limit(maxDrawn)
            .map(it -> new Happening(it.name, it.node, it.received, it.changes, it.sent, it.fate))
            .toList();
    var names = nodes.stream().map(SimulatedNode::name).toList();
    int more = entries.size() - happenings.size();
    var diagram = SequenceDiagram.of(names, node -> false, happenings, new TraceEnd.Finite());
    List<String> ending = more == 0 ? finalState(nodes) : List.of();
    var text = new StringBuilder();
    if (!names.isEmpty()) {
      text.append(new TraceText(diagram, Paper.PLAIN).write(List.of(), ending));
    }
    if (more > 0) {
      text.append(
          "... %s not shown, ending with %s\n"
              .formatted(Text.count(more, "step"), Plain.of(current.name)));
    }
    conclusion.ifPresent(it -> text.append(it).append('\n'));
    return text.toString();
  }

  /// Describes the nodes that have a view, as their last steps have left them.
  private List<String> finalState(List<SimulatedNode> nodes) {
    var lines = new ArrayList<String>();
    for (var node : nodes) {
      var view = views.get(node);
      if (view != null && !view.equals(SimulatedNode.NO_VIEW)) {
        lines.add(node.name() + ": " + (down.contains(node) ? "down" : ValueFormat.labelled(view)));
      }
    }
    return lines.isEmpty() ? lines : StateLines.titled("Final state", lines);
  }
}
