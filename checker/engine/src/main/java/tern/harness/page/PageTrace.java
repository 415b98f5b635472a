package tern.harness.page;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Path;
import tern.harness.Happening;
import tern.harness.Property;
import tern.harness.TraceEnd;
import tern.harness.TraceFiles;
import tern.harness.Walk;
import tern.harness.Walk.Exit;
import tern.harness.Walk.Parts;
import tern.harness.page.PageJson.Claim;
import tern.harness.page.PageJson.Facts;

/// Writes a single trace for the browser page, as a graph that has only the states of the trace.
public final class PageTrace {
  /// The version of the format of a saved trace.
  public static final int VERSION = 1;

  /// The beginning of a line that names a violation.
  private static final String MARK = "✗ ";

  private PageTrace() {}

  /// A state of a trace, with the step that has led to it.
  static final class Stop<N, M, E> {
    final @Nullable Stop<N, M, E> before;
    final String title;
    final @Nullable Exit<N, M, E> exit;
    final Parts<N, M> parts;
    @Nullable Facts facts;

    Stop(
        @Nullable Stop<N, M, E> before,
        String title,
        @Nullable Exit<N, M, E> exit,
        Parts<N, M> parts) {
      this.before = before;
      this.title = title;
      this.exit = exit;
      this.parts = parts;
    }
  }

  /// Returns the states of a path. A state may leave out the channels, so several sequences of
  /// steps can fit the beginning of a path.
  static <S, N, M, E> List<Stop<N, M, E>> follow(PageStates<S, N, M, E> scenes, Path<S, E> path) {
    var stops =
        scenes.starts().stream()
            .filter(it -> scenes.state(it).equals(path.initial()))
            .map(it -> new Stop<N, M, E>(null, "", null, it))
            .toList();
    for (var step : path.steps()) {
      var next = new LinkedHashMap<Parts<N, M>, Stop<N, M, E>>();
      for (var stop : stops) {
        var visit = scenes.visit(stop.parts);
        stop.facts = visit.facts().with(List.of(), visit.exits().size() > 1);
        visit
            .exits()
            .forEach((title, it) -> {
              if (it.move().event().equals(step.event())
                  && scenes.state(it.next()).equals(step.next())) {
                next.putIfAbsent(it.next(), new Stop<>(stop, title, it, it.next()));
              }
            });
      }
      stops = next.values().stream().limit(Walk.MOST_ALTERNATIVES).toList();
    }
    var last = stops.getFirst();
    var visit = scenes.visit(last.parts);
    last.facts = visit.facts().with(List.of(), !visit.exits().isEmpty());
    var trail = new ArrayList<Stop<N, M, E>>();
    for (var it = last; it != null; it = it.before) {
      trail.add(it);
    }
    return trail.reversed();
  }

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
    var scenes = new PageStates<>(protocol, properties);
    var stops = follow(scenes, path);
    var scene = scenes.scene(stops.getFirst().parts);
    var json = new PageJson(scenes.nodes, scene);
    var last = stops.getLast();
    var violated = requireNonNull(last.facts).violated();
    var throwing =
        violated.isEmpty() ? Optional.<Happening>empty() : throwingStep(protocol, path, conclusion);
    if (throwing.isPresent()) {
      last.facts = last.facts.withoutViolations(); // they belong to the step that follows
    }
    int number = 0;
    for (var stop : stops) {
      if (stop.exit != null) {
        var next = scenes.scene(stop.parts);
        json.step(scenes.action(stop.title, stop.exit, scene, next), ++number);
        scene = next;
      }
      json.state(requireNonNull(stop.facts));
    }
    if (throwing.isPresent()) {
      json.step(scenes.throwing(throwing.get(), last.parts), number + 1);
      json.state(Facts.violating(violated));
    }
    var claims = scenes.properties.stream().map(it -> Claim.of(it, null, null)).toList();
    return packed(model, set, json.graph(claims, List.of()), end, conclusion);
  }

  /// Returns the step after `path` that throws the exception that `conclusion` names, if any.
  private static <S, E> Optional<Happening> throwingStep(
      NodeSystem<S, ?, ?, E> protocol, Path<S, E> path, List<String> conclusion) {
    var walk = Walk.along(protocol, path).upToException(String.join("\n", conclusion));
    return walk.happenings().stream().skip(path.length()).findFirst();
  }

  /// Returns a trace that was recorded as scenes, and whose properties are unknown.
  public static String json(
      List<String> nodes,
      PageState initial,
      List<PageState.Action> steps,
      List<String> conclusion) {
    var json =
        new PageJson(
            nodes.stream().map(it -> new PageJson.Node(PageState.brief(it), false, false)).toList(),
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
    return PageJson.packed(model, set, ending, false, graph);
  }

  /// Saves the trace of a failed test, and returns the lines that say how to open it.
  public static <S, E> String save(
      NodeSystem<S, ?, ?, E> protocol,
      List<Property<S>> properties,
      Path<S, E> path,
      TraceEnd end,
      List<String> conclusion) {
    var name = PageStates.name(protocol);
    return TraceFiles.save(name, () -> json(protocol, properties, name, "", path, end, conclusion));
  }
}
