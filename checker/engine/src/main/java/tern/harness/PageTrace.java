package tern.harness;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tern.checker.engine.Internal;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.harness.PageJson.Claim;
import tern.harness.PageJson.Facts;

/// Writes a single trace for the browser page, as a graph that has only the states of the trace.
@Internal
public final class PageTrace {
  /// The version of the format of a saved trace.
  public static final int VERSION = 1;

  /// The beginning of a line that names a violation.
  private static final String MARK = "✗ ";

  private PageTrace() {}

  /// Returns a trace as JSON for the page.
  ///
  /// @param set the protocol's settings, one `name=value` on each line
  /// @param conclusion the lines that say how the trace ends
  public static <S, N, M, E> String json(
      NodeSystem<S, N, M, E> protocol,
      List<Property<S>> properties,
      String model,
      String set,
      Path<S, E> path,
      TraceEnd end,
      List<String> conclusion) {
    var states = new PageStates<>(protocol, properties);
    var trail = PageTrail.of(states, path);
    var scene = states.scene(trail.start());
    var json = new PageJson(states.nodes(), scene);
    int number = 0;
    for (var step : trail.steps()) {
      var next = states.scene(step.exit().next());
      json.state(step.before());
      json.step(states.action(step.title(), step.exit(), scene, next), ++number);
      scene = next;
    }
    var visit = states.visit(trail.end());
    var last = visit.facts().with(List.of(), /* partial= */ !visit.exits().isEmpty());
    Optional<Happening> throwing =
        last.violated().isEmpty() ? Optional.empty() : throwingStep(protocol, path, conclusion);
    if (throwing.isPresent()) {
      json.state(last.withoutViolations()); // they belong to the step that follows
      json.step(states.throwing(throwing.get(), trail.end()), ++number);
      json.state(Facts.violating(last.violated()));
    } else {
      json.state(last);
    }
    var claims = states.properties().stream().map(Claim::undecided).toList();
    return packed(model, set, json.graph(claims, List.of()), end, conclusion);
  }

  /// Returns the step after `path` that throws the exception that `conclusion` names, if any.
  private static <S, E> Optional<Happening> throwingStep(
      NodeSystem<S, ?, ?, E> protocol, Path<S, E> path, List<String> conclusion) {
    var walk = Walk.along(protocol, path).upToException(String.join("\n", conclusion));
    return walk.happenings().stream().skip(path.length()).findFirst();
  }

  /// Returns a trace that was recorded as scenes, and whose properties are unknown.
  static String jsonOfScenes(
      List<String> nodes,
      PageState initial,
      List<PageState.Action> steps,
      List<String> conclusion) {
    var json =
        new PageJson(
            nodes.stream()
                .map(it ->
                    new PageJson.Node(
                        PageState.brief(it), /* shared= */ false, /* ordered= */ false))
                .toList(),
            initial);
    var violated =
        conclusion.stream()
            .filter(it -> it.startsWith(MARK))
            .map(it -> it.substring(MARK.length()));
    for (int i = 0; i < steps.size(); i++) {
      json.state(Facts.UNKNOWN);
      json.step(steps.get(i), i + 1);
    }
    json.state(Facts.violating(violated.toList()));
    return packed(
        "Simulation", "", json.graph(List.of(), List.of()), new TraceEnd.Finite(), conclusion);
  }

  private static String packed(
      String model, String set, String graph, TraceEnd end, List<String> conclusion) {
    var lines = new ArrayList<>(conclusion);
    lines.sort(Comparator.comparing(it -> !it.startsWith(MARK)));
    var headline = lines.isEmpty() ? "" : lines.removeFirst();
    boolean fails = headline.startsWith(MARK) && end instanceof TraceEnd.Finite;
    var ending = new PageJson.Ending(headline, lines, end.repeated().orElse(-1), fails);
    return PageJson.packTrace(model, set, ending, graph);
  }
}
