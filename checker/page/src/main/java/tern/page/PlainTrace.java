package tern.page;

import static tern.page.Json.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.ceph.describe.Participant;
import tern.checker.ceph.describe.TraceDescription;
import tern.checker.ceph.explain.TraceConclusions;
import tern.checker.ceph.play.BrokenAssumption;
import tern.checker.value.SpecState;
import tern.checker.value.Value;
import tern.tla.trace.Trace;
import tern.tla.trace.ValuePath;

/// Converts a trace to a plain list of steps for the page, each with the changes that it made. This
/// form is used when the kernel cannot replay the trace.
final class PlainTrace {
  private PlainTrace() {}

  /// Returns the page's data for a trace of Ceph's protocol. Each step is explained from the states
  /// recorded in the trace.
  static Map<String, Object> ofKernel(Trace trace, @Nullable String problem) {
    var behaviour = ValuePath.of(trace);
    var story = TraceDescription.of(behaviour);
    var steps = new ArrayList<Map<String, Object>>();
    for (var scene : story.scenes()) {
      steps.add(RunDescription.scene(scene, BrokenAssumption.NONE));
      steps.getLast().put("state", behaviour.state(scene.number()));
    }
    var nodes = story.nodes().stream().map(Participant::toString).toList();
    return object(
        "plain", object("nodes", nodes, "steps", steps, "initial", behaviour.initial()),
        "loop", behaviour.repeated().orElse(-1),
        "headline", problem != null ? problem : TraceConclusions.of(behaviour, "").headline());
  }

  /// Presents a trace of an unknown protocol, using only its actions and the differences between
  /// its states.
  static Map<String, Object> ofAnyProtocol(Trace trace) {
    var all = trace.steps();
    var steps = new ArrayList<Map<String, Object>>();
    for (int i = trace.hasStates() ? 1 : 0; i < all.size(); i++) {
      var step = all.get(i);
      var changes = changes(i == 0 ? null : all.get(i - 1).state(), step.state());
      var title = step.call() == null ? "" : step.call().toString();
      var label =
          !title.isEmpty() ? title : changes.isEmpty() ? "nothing changes" : changes.getFirst();
      steps.add(
          object(
              "n",
              steps.size() + 1,
              "title",
              title,
              "label",
              label,
              "at",
              "",
              "changes",
              changes,
              "sent",
              List.of(),
              "state",
              step.state()));
    }
    return object(
        "plain", object("nodes", List.of(""), "steps", steps, "initial", all.getFirst().state()),
        "loop", trace.repeated().orElse(-1));
  }

  private static List<String> changes(@Nullable Value before, @Nullable Value after) {
    return before == null || after == null
        ? List.of()
        : new SpecState(before).changesTo(new SpecState(after));
  }
}
