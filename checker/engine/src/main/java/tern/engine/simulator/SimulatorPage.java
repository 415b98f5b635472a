package tern.engine.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tern.engine.page.NodeFields;
import tern.engine.page.PageState;
import tern.engine.page.PageState.Caption;
import tern.engine.page.PageState.InFlightMessage;
import tern.engine.page.PageTrace;
import tern.engine.report.Happening.Fate;

/// Turns the recorded steps of a `Simulator` into a trace for the browser page, by applying them to
/// the fields of the nodes and to the messages in flight.
final class SimulatorPage {
  /// The fields that the page shows for a node that is down.
  private static final Map<String, String> CRASHED = Map.of(PageState.STATUS_FIELD, "crashed");

  private final List<String> nodeNames;

  /// The texts of each node's fields, by their names.
  private final List<Map<String, String>> fields = new ArrayList<>();

  private final List<InFlightMessage> inFlight = new ArrayList<>();

  /// A recorded step.
  ///
  /// @param lost the messages that the step discards, apart from that of its caption
  /// @param newViews the views that replace earlier ones, by the node's index
  /// @param down the indexes of the nodes that are down after the step
  record Step(
      Caption caption,
      List<InFlightMessage> sent,
      List<InFlightMessage> lost,
      Map<Integer, @Nullable Object> newViews,
      Set<Integer> down) {}

  /// Creates a page in the initial state.
  ///
  /// @param views the initial view of each node, by its index
  /// @param sent the messages that the nodes have sent while they were created
  SimulatorPage(
      List<WalkNode> nodes, Map<Integer, @Nullable Object> views, List<InFlightMessage> sent) {
    this.nodeNames = nodes.stream().map(WalkNode::name).toList();
    nodes.forEach(node -> fields.add(fieldsOf(views.get(node.index))));
    inFlight.addAll(sent);
  }

  /// Applies steps, and returns them as the JSON of a trace with the given conclusion.
  String json(List<Step> steps, List<String> conclusion) {
    var first = state();
    var actions = new ArrayList<PageState.Action>();
    steps.forEach(step -> actions.add(apply(step)));
    return PageTrace.jsonOfSimulation(nodeNames, first, actions, conclusion);
  }

  /// Applies a step to the fields and the messages in flight, and returns its changes.
  private PageState.Action apply(Step step) {
    var before = state();
    var message = step.caption.message();
    boolean consumes = step.caption.fate() != Fate.DUPLICATED;
    if (message != null && consumes) {
      inFlight.remove(message);
    } else if (message != null) {
      inFlight.add(message);
    }
    step.lost.forEach(inFlight::remove);
    inFlight.addAll(step.sent);
    step.down.forEach(node -> fields.set(node, CRASHED));
    step.newViews.forEach((node, view) -> fields.set(node, fieldsOf(view)));
    return before.to(state(), step.caption, consumes);
  }

  private PageState state() {
    return new PageState(List.copyOf(fields), List.copyOf(inFlight));
  }

  private static Map<String, String> fieldsOf(@Nullable Object view) {
    return view == null || view.equals(WalkNode.NO_VIEW)
        ? Map.of()
        : NodeFields.of(view, /* alone= */ false, Optional.empty());
  }
}
