package tern.engine.simulator;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.engine.page.PageState.Caption;
import tern.engine.page.PageState.InFlightMessage;
import tern.engine.page.PageState.Kind;
import tern.engine.report.EffectLines;
import tern.engine.report.Happening;
import tern.engine.report.Happening.Fate;
import tern.engine.report.Paper;
import tern.engine.report.SequenceDiagram;
import tern.engine.report.TraceEnd;
import tern.engine.report.TraceText;
import tern.engine.report.ValueFormat;
import tern.engine.system.Subject;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.trace.Differences;
import tern.engine.trace.StateLines;
import tern.harness.SimulatedNode;

/// Records the steps of a `Simulator` during a replay, for a [SequenceDiagram] and for a
/// [SimulatorPage].
final class SimulatorRecorder {
  /// The number of steps of the calm phase that are drawn after the last [#highlight].
  private static final int STEPS_AFTER_HIGHLIGHT = 20;

  /// The node on whose lifeline a diagram shows a step that belongs to no node.
  private static final int FIRST_NODE = 0;

  private final List<Entry> entries = new ArrayList<>();

  /// The creation of the nodes, which may send messages.
  private final Entry start = new Entry("Start", Optional.empty());

  /// The view of each node before the first step, by the node's index.
  private final Map<Integer, @Nullable Object> initialViews = new HashMap<>();

  /// The sentences that follow the steps.
  private final List<String> conclusions = new ArrayList<>();

  /// The view of each node after the last step in which it was up.
  private final Map<SimulatedNode, @Nullable Object> latestViews = new HashMap<>();

  private final Set<WalkNode> downNow = new HashSet<>();
  private Entry current = start;

  /// The simulated time after the last step.
  private Duration clock = Duration.ZERO;

  /// The number of steps to draw, if there are as many.
  private int maxDrawn = Integer.MAX_VALUE;

  /// The node that takes a step, and the kind of that step on the page.
  private record Mover(int node, Kind kind) {}

  /// A step, which is filled in while it runs.
  private static final class Entry {
    final String name;

    /// The node that takes the step; empty for a step that concerns all nodes.
    final Optional<Mover> mover;

    final List<String> changeLines = new ArrayList<>();

    /// The line that says how the step has moved the clock, if it has.
    final List<String> clockLines = new ArrayList<>();

    final EffectLines sentLines = new EffectLines();
    Happening.@Nullable Received received;
    Fate fate = Fate.DELIVERED;
    final List<InFlightMessage> sentMessages = new ArrayList<>();
    final List<InFlightMessage> lostMessages = new ArrayList<>();

    /// The views that the step has changed, and those of restarted nodes, by the node's index.
    final Map<Integer, @Nullable Object> newViews = new HashMap<>();

    /// The indexes of the nodes that are down after the step.
    final Set<Integer> downAfter = new HashSet<>();

    Entry(String name, Optional<Mover> mover) {
      this.name = name;
      this.mover = mover;
    }

    boolean isTakenBy(WalkNode node) {
      return mover.filter(it -> it.node == node.index).isPresent();
    }

    /// Returns the node on whose lifeline a diagram shows the step.
    int lifeline() {
      return mover.map(Mover::node).orElse(FIRST_NODE);
    }

    Happening forDiagram() {
      return new Happening(name, lifeline(), received, changeLines, sentLines.toList(), fate);
    }

    SimulatorPage.Step forPage() {
      var caption =
          Caption.of(
              name,
              mover.map(Mover::node).orElse(Caption.NO_NODE),
              mover.map(Mover::kind).orElse(Kind.WORLD),
              received == null ? null : inFlight(received, lifeline()),
              fate);
      return new SimulatorPage.Step(
          caption.choosing(clockLines), sentMessages, lostMessages, newViews, downAfter);
    }
  }

  /// Records the initial views of the nodes.
  void recordInitialViews(List<WalkNode> nodes) {
    nodes.forEach(node -> latestViews.put(node, safely(node.view)));
    nodes.forEach(node -> initialViews.put(node.index, latestViews.get(node)));
  }

  /// Begins a step of one node.
  void begin(EnabledStep step) {
    var kind =
        switch (step.kind()) {
          case PLAIN -> Kind.PROTOCOL;
          case TIMER -> Kind.WORLD;
          case FAULT -> Kind.FAILURE;
        };
    addEntry(step.name(), Optional.of(new Mover(step.node().index, kind)));
    var budget = step.budget();
    if (budget != null) {
      note("uses one of the %s (%s left)".formatted(budget, budget.left()));
    }
  }

  /// Begins a step that concerns all nodes, such as a wait.
  void beginAtAllNodes(String name) {
    addEntry(name, Optional.empty());
  }

  private void addEntry(String name, Optional<Mover> mover) {
    current = new Entry(name, mover);
    entries.add(current);
  }

  void note(String change) {
    current.changeLines.add(change);
  }

  /// Records the time, if the current step has moved the clock.
  void noteClock(Duration now) {
    if (!now.equals(clock)) {
      var line = "clock: %s → %s ms".formatted(millis(clock), millis(now));
      current.clockLines.add(
          clock.isZero() ? line : line + " (+" + millis(now.minus(clock)) + " ms)");
      current.changeLines.addAll(0, current.clockLines);
      clock = now;
    }
  }

  /// Formats a time in milliseconds, with only the decimals that it needs.
  private static String millis(Duration time) {
    var millis =
        BigDecimal.valueOf(time.getSeconds(), -3)
            .add(BigDecimal.valueOf(time.getNano(), 6))
            .stripTrailingZeros();
    return Text.format("%,." + Math.max(0, millis.scale()) + "f", millis);
  }

  /// Records a message that the current step sends, and returns its description for [#received].
  Happening.Received sent(WalkNode from, WalkNode to, Supplier<String> message) {
    var text = String.valueOf(safely(message));
    current.sentLines.addSend(text, to.name());
    current.sentMessages.add(new InFlightMessage(from.index, to.index, ValueFormat.brief(text)));
    return new Happening.Received(from.index, text, entries.size());
  }

  void received(Happening.Received message, Fate fate) {
    current.received = message;
    current.fate = fate;
  }

  /// Records that the current step discards a message in flight.
  void lost(Happening.Received message, WalkNode to) {
    current.lostMessages.add(inFlight(message, to.index));
  }

  private static InFlightMessage inFlight(Happening.Received received, int to) {
    return new InFlightMessage(received.from(), to, ValueFormat.brief(received.message()));
  }

  /// Records how the current step has changed the views. It may change those of other nodes too.
  void end(List<WalkNode> nodes) {
    for (var node : nodes) {
      if (node.isUp()) {
        compareView(node);
      } else {
        downNow.add(node);
        current.downAfter.add(node.index);
      }
    }
  }

  private void compareView(WalkNode node) {
    var view = safely(node.view);
    var changes = Differences.between(latestViews.getOrDefault(node, view), view);
    boolean isOwn = current.isTakenBy(node);
    changes.forEach(it -> note(isOwn ? it : "at " + node + ", " + it));
    latestViews.put(node, view);
    boolean hasRestarted = downNow.remove(node);
    if (hasRestarted || isOwn || !changes.isEmpty()) {
      current.newViews.put(node.index, view);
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

  /// Adds a sentence that follows the diagram.
  void conclude(String sentence) {
    conclusions.add(sentence);
  }

  /// Returns all steps as JSON for the browser page.
  ///
  /// @param ending the lines that say how the trace ends
  String pageJson(List<WalkNode> nodes, List<String> ending) {
    var lines = new ArrayList<>(ending);
    lines.addAll(conclusions);
    var steps = entries.stream().map(Entry::forPage).toList();
    return new SimulatorPage(nodes, initialViews, start.sentMessages).json(steps, lines);
  }

  /// Draws the steps, with only the beginning of a long calm phase.
  String diagram(List<WalkNode> nodes) {
    var happenings = entries.stream().limit(maxDrawn).map(Entry::forDiagram).toList();
    var names = nodes.stream().map(WalkNode::name).toList();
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
      finalState(nodes).forEach(it -> text.append(Plain.of(it)).append('\n'));
    }
    conclusions.forEach(it -> text.append(it).append('\n'));
    return text.toString();
  }

  /// Describes the nodes that have a view, as their last steps have left them.
  private List<String> finalState(List<WalkNode> nodes) {
    var lines = new ArrayList<String>();
    for (var node : nodes) {
      var view = latestViews.get(node);
      if (view != null && !view.equals(WalkNode.NO_VIEW)) {
        var text = downNow.contains(node) ? "down" : ValueFormat.labelled(view);
        lines.add(node.name() + ": " + text);
      }
    }
    return lines.isEmpty() ? lines : StateLines.titled("Final state", lines);
  }
}
