package tern.engine.page;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.engine.page.PageJson.Claim;
import tern.engine.page.PageJson.Facts;
import tern.engine.page.PageState.Caption;
import tern.engine.report.Happening;
import tern.engine.report.TraceEnd;
import tern.engine.report.ValueFormat;
import tern.harness.Property;
import tern.harness.Walk;

/// Writes a single trace for the browser page, as a graph that has only the states of the trace.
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
    var shown = states.describe(trail.start());
    var json = new PageJson(states.cardHeaders(), shown);
    int number = 0;
    for (var taken : trail.steps()) {
      var next = states.describe(taken.step().next());
      json.addState(taken.before());
      json.addStep(states.action(taken.step(), shown, next), ++number);
      shown = next;
    }
    var visit = states.visit(trail.end());
    var last = visit.facts().with(List.of(), /* partial= */ !visit.steps().isEmpty());
    Optional<Happening> throwing =
        last.violated().isEmpty() ? Optional.empty() : throwingStep(protocol, path, conclusion);
    if (end instanceof TraceEnd.Disputed(var step)) {
      var caption = Caption.withoutMessage(step, Caption.NO_NODE, PageState.Kind.DISPUTED);
      json.addState(last);
      json.addStep(PageState.Action.withoutEffect(caption), ++number);
      json.addState(Facts.UNKNOWN);
    } else if (throwing.isPresent()) {
      json.addState(last.withoutThrowingSteps());
      json.addStep(states.throwingAction(throwing.get(), trail.end()), ++number);
      json.addState(Facts.violating(last.violated()));
    } else {
      json.addState(last);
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

  /// Returns the trace of a simulation, which has no settings, and whose properties are unknown.
  public static String jsonOfSimulation(
      List<String> nodes,
      PageState initial,
      List<PageState.Action> steps,
      List<String> conclusion) {
    var json =
        new PageJson(
            nodes.stream()
                .map(it ->
                    new PageJson.Node(
                        ValueFormat.brief(it), /* shared= */ false, /* ordered= */ false))
                .toList(),
            initial);
    var violated =
        conclusion.stream()
            .filter(it -> it.startsWith(MARK))
            .map(it -> it.substring(MARK.length()));
    for (int i = 0; i < steps.size(); i++) {
      json.addState(Facts.UNKNOWN);
      boolean throwsHere =
          i == steps.size() - 1
              && conclusion.stream().anyMatch(it -> it.startsWith(MARK + "throws "));
      json.addStep(throwsHere ? steps.get(i).throwing() : steps.get(i), i + 1);
    }
    json.addState(Facts.violating(violated.toList()));
    var graph = json.graph(/* properties= */ List.of(), /* goals= */ List.of());
    return packed("Simulation", /* set= */ "", graph, new TraceEnd.Finite(), conclusion);
  }

  private static String packed(
      String model, String set, String graph, TraceEnd end, List<String> conclusion) {
    var lines = new ArrayList<>(conclusion);
    lines.sort(Comparator.comparing(it -> !it.startsWith(MARK)));
    var headline = lines.isEmpty() ? "" : lines.removeFirst();
    boolean fails = headline.startsWith(MARK) && end.repeated().isEmpty();
    int loop = end.repeated().orElse(PageJson.Ending.NO_LOOP);
    var ending = new PageJson.Ending(headline, lines, loop, fails);
    return PageJson.packTrace(model, set, ending, graph);
  }
}
