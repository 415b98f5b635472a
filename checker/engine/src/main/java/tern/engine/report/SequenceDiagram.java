package tern.engine.report;

import java.util.HashSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import tern.engine.report.Paper.Ink;
import tern.engine.text.Plain;

/// A trace of any protocol, ready to be drawn by [TraceText] or in another format.
///
/// @param names the names of the nodes, which are known elsewhere by their indices
/// @param hidden selects the nodes that are drawn only if they take part
/// @param inFlight the messages that are drawn although no step receives them
public record SequenceDiagram(
    Style style,
    List<String> names,
    IntPredicate hidden,
    List<Step> steps,
    List<Flight> inFlight,
    TraceEnd end) {

  /// The layout and wording of a diagram.
  public enum Style {
    /// For steps that have only a name and effects, and for any number of nodes.
    COMPACT,
    /// For steps that are explained in sentences, and hence set apart.
    NARRATED,
    /// Like [#NARRATED], with no space between the steps.
    DENSE
  }

  /// A step of a diagram.
  ///
  /// @param label the received message in short, to be written on its arrow
  /// @param remarks the sentences that explain the step
  /// @param status the status of the step's node after the step
  public record Step(Happening happening, String label, List<Line> remarks, Status status) {}

  /// Whether a node is still running, and if not, why.
  public enum Status {
    /// The node keeps running.
    LIVES,
    /// The node has shut down cleanly.
    STOPPED,
    /// The node has crashed, or is gone.
    HALTED,
    /// An assertion has failed at the node.
    DIED
  }

  /// A line of text with its style.
  public record Line(String text, Ink ink) {}

  /// A message between two nodes, with the number of the step that sent it.
  public record Flight(int sentIn, int from, int to) {}

  /// Returns a compact diagram of steps that need no explanation.
  public static SequenceDiagram of(
      List<String> names, IntPredicate hidden, List<Happening> happenings, TraceEnd end) {
    var steps = happenings.stream().map(SequenceDiagram::step).toList();
    return new SequenceDiagram(Style.COMPACT, names, hidden, steps, List.of(), end);
  }

  private static Step step(Happening it) {
    var label = it.received() == null ? "" : Plain.of(it.received().message());
    return new Step(it, label, List.of(), Status.LIVES);
  }

  public boolean isCompact() {
    return style == Style.COMPACT;
  }

  /// Whether the step with this number, from 1, is the first of those that repeat forever.
  public boolean beginsCycle(int number) {
    return end instanceof TraceEnd.Repeats(int cycle) && number == steps.size() - cycle + 1;
  }

  /// Returns the nodes that get a lifeline. The result is never empty.
  public List<Integer> shown() {
    return activeOr(hidden.negate());
  }

  /// Returns the nodes that take a step, whose message arrives, or that are `wanted`; or else the
  /// first node.
  List<Integer> activeOr(IntPredicate wanted) {
    var active = new HashSet<Integer>();
    for (var step : steps) {
      var it = step.happening();
      active.add(it.node());
      active.add(it.received() == null ? it.node() : it.received().from());
    }
    var list =
        IntStream.range(0, names.size()).filter(wanted.or(active::contains)).boxed().toList();
    return list.isEmpty() ? List.of(0) : list;
  }
}
