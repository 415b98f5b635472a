package tern.harness;

import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.harness.Happening.Fate;
import tern.harness.SimulatorRecorder.Entry;
import tern.harness.page.NodeFields;
import tern.harness.page.PageState;
import tern.harness.page.PageState.Caption;
import tern.harness.page.PageState.InFlightMessage;
import tern.harness.page.PageState.Kind;
import tern.harness.page.PageTrace;

/// Turns the steps of a [SimulatorRecorder] into a trace for the browser page.
final class SimulatorPage {
  private final List<Map<String, String>> cards = new ArrayList<>();
  private final List<InFlightMessage> letters = new ArrayList<>();

  private SimulatorPage() {}

  /// Returns all steps as JSON.
  static String json(SimulatorRecorder recorder, List<SimulatedNode> nodes, List<String> ending) {
    var page = new SimulatorPage();
    nodes.forEach(node -> page.cards.add(card(recorder.initialViews.get(node.index))));
    page.letters.addAll(recorder.start.adds);
    var first = page.state();
    var actions = new ArrayList<PageState.Action>();
    recorder.entries.forEach(step -> actions.add(page.take(step)));
    var lines = new ArrayList<>(ending);
    recorder.conclusion.ifPresent(sentence -> lines.addAll(sentence.lines().toList()));
    return PageTrace.json(nodes.stream().map(SimulatedNode::name).toList(), first, actions, lines);
  }

  private PageState.Action take(Entry step) {
    var before = state();
    var letter = step.received == null ? null : SimulatorRecorder.letter(step.received, step.node);
    if (letter != null && step.fate == Fate.DUPLICATED) {
      letters.add(letter);
    } else {
      letters.remove(letter);
    }
    step.losses.forEach(letters::remove);
    letters.addAll(step.adds);
    step.down.forEach(node -> cards.set(node, Map.of("", "crashed")));
    step.views.forEach((node, view) -> cards.set(node, card(view)));
    int at = step.kind == null ? Caption.NO_NODE : step.node;
    var caption =
        Caption.of(step.name, at, requireNonNullElse(step.kind, Kind.WORLD), letter, step.fate);
    return before.to(state(), caption, step.fate != Fate.DUPLICATED);
  }

  private PageState state() {
    return new PageState(List.copyOf(cards), List.copyOf(letters));
  }

  private static Map<String, String> card(@Nullable Object view) {
    return view == null || view.equals("")
        ? Map.of()
        : NodeFields.of(view, false, Optional.empty());
  }
}
