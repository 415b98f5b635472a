package tern.harness;

import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.harness.Happening.Fate;
import tern.harness.PageState.Caption;
import tern.harness.PageState.InFlightMessage;
import tern.harness.PageState.Kind;
import tern.harness.SimulatorRecorder.Entry;

/// Turns the steps of a [SimulatorRecorder] into a trace for the browser page.
final class SimulatorPage {
  /// The fields that the page shows for a node that is down. Its only field has no name.
  private static final Map<String, String> CRASHED = Map.of("", "crashed");

  /// The texts of each node's fields, by their names.
  private final List<Map<String, String>> fields = new ArrayList<>();

  private final List<InFlightMessage> inFlight = new ArrayList<>();

  private SimulatorPage() {}

  /// Returns all steps as JSON.
  static String json(SimulatorRecorder recorder, List<SimulatedNode> nodes, List<String> ending) {
    var page = new SimulatorPage();
    nodes.forEach(node -> page.fields.add(fieldsOf(recorder.initialViews.get(node.index))));
    page.inFlight.addAll(recorder.start.sentMessages);
    var first = page.state();
    var actions = new ArrayList<PageState.Action>();
    recorder.entries.forEach(step -> actions.add(page.take(step)));
    var lines = new ArrayList<>(ending);
    recorder.conclusion.ifPresent(sentence -> lines.addAll(sentence.lines().toList()));
    return PageTrace.jsonOfScenes(
        nodes.stream().map(SimulatedNode::name).toList(), first, actions, lines);
  }

  /// Applies a step to the fields and the messages in flight, and returns its changes.
  private PageState.Action take(Entry step) {
    var before = state();
    var message =
        step.received == null ? null : SimulatorRecorder.inFlight(step.received, step.node);
    if (message != null && step.fate == Fate.DUPLICATED) {
      inFlight.add(message);
    } else {
      inFlight.remove(message);
    }
    step.lostMessages.forEach(inFlight::remove);
    inFlight.addAll(step.sentMessages);
    step.down.forEach(node -> fields.set(node, CRASHED));
    step.views.forEach((node, view) -> fields.set(node, fieldsOf(view)));
    int at = step.kind == null ? Caption.NO_NODE : step.node;
    var caption =
        Caption.of(step.name, at, requireNonNullElse(step.kind, Kind.WORLD), message, step.fate);
    return before.to(state(), caption, step.fate != Fate.DUPLICATED);
  }

  private PageState state() {
    return new PageState(List.copyOf(fields), List.copyOf(inFlight));
  }

  private static Map<String, String> fieldsOf(@Nullable Object view) {
    return view == null || view.equals(SimulatedNode.NO_VIEW)
        ? Map.of()
        : NodeFields.of(view, /* alone= */ false, Optional.empty());
  }
}
