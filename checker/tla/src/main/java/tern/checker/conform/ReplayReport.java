package tern.checker.conform;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.engine.page.TraceFiles;
import tern.engine.report.Diagram;
import tern.engine.report.TraceEnd;
import tern.engine.system.Thrown;
import tern.engine.text.Plain;
import tern.support.Excerpt;
import tern.tla.tlc.Behaviour;

/// Builds the error of a failed replay, and saves its steps for `tern page`.
record ReplayReport<S, E>(ComparedGraph<S, E> graph) {
  /// Returns the error for the failure at the end of a route.
  ///
  /// @param origin the line that says how to meet the failure again
  AssertionError ofRoute(Route<E> route, String origin) {
    var states = graph.side.search.graph();
    var start = graph.side.comparer.ifSeveralStarts(graph.value(route.start()));
    var failure = Objects.requireNonNull(graph.at(route.end()).failure());
    var edges = new ArrayList<>(route.edges());
    if (failure instanceof ReplayFailure.ViolatesOwn<S, E>(var _, var last) && last != null) {
      edges.add(last);
    }
    var calls = edges.stream().map(it -> it.step().action()).toList();
    var steps = edges.stream().map(it -> new Step<>(it.event(), states.state(it.target())));
    var path = states.real(new Path<>(states.state(route.start()), steps.toList()));
    return switch (failure) {
      case ReplayFailure.Differs<S, E>(var found) ->
          ofFinding(
              new Finding<>(
                  after(calls, found.mismatch()), start, path, found.unmatched(), found.refused()),
              origin);
      case ReplayFailure.Violates<S, E>(var properties, var last) -> {
        var behaviour =
            new ArrayList<>(List.of(new TraceStep(ActionCall.INIT, graph.value(route.start()))));
        route.edges().forEach(it -> behaviour.add(it.step()));
        Optional.ofNullable(last).ifPresent(behaviour::add);
        var violation =
            new Mismatch.Violation(
                properties.stream().limit(1).toList(), new Behaviour(behaviour, null));
        yield ofFinding(new Finding<>(violation, start, path, Unmatched.NONE), origin);
      }
      case ReplayFailure.ViolatesOwn<S, E>(var property, var _) -> {
        var headline =
            "%s, %s does not hold in the class".formatted(MismatchLine.after(calls), property);
        yield error(
            headline,
            MismatchStory.steps(start, calls),
            path,
            new TraceEnd.Finite(),
            origin,
            /* thrown= */ null);
      }
      case ReplayFailure.Throws<S, E>(var exception) -> {
        var headline =
            MismatchLine.after(calls)
                + ", the class throws "
                + Thrown.ofProtocol(exception).description();
        yield error(
            headline,
            MismatchStory.steps(start, calls),
            path,
            new TraceEnd.Finite(),
            origin,
            exception);
      }
    };
  }

  /// Returns a mismatch with another path to its state.
  private static Mismatch after(List<ActionCall> path, Mismatch mismatch) {
    return switch (mismatch) {
      case Mismatch.Steps it -> new Mismatch.Steps(path, it.state(), it.extra());
      case Mismatch.Truth it ->
          new Mismatch.Truth(path, it.state(), it.predicate(), it.spec(), it.kernel());
      case Mismatch.Unevaluated it -> new Mismatch.Unevaluated(path, it.state(), it.problem());
      case Mismatch.Beginning it -> it;
      case Mismatch.Violation it -> it;
    };
  }

  AssertionError ofFinding(Finding<S, E> finding, String origin) {
    var mismatch = finding.mismatch();
    var details = MismatchDetails.of(finding, graph.comparison.mapping, graph.spec);
    var story = new ArrayList<>(MismatchStory.ofClass(mismatch, finding.start(), details));
    story.addAll(MismatchHints.of(mismatch, finding.unmatched()));
    var headline = MismatchLine.of(mismatch, finding.unmatched());
    graph.comparison.notes.forEach(it -> story.add(Plain.of("Note: " + it + ".")));
    return error(
        headline,
        story,
        finding.approach(),
        MismatchLine.end(mismatch),
        origin,
        /* thrown= */ null);
  }

  /// Returns an error whose cause is the story, or else the exception that the protocol has thrown.
  private AssertionError error(
      String headline,
      List<String> story,
      @Nullable Path<S, E> path,
      TraceEnd end,
      String origin,
      @Nullable Throwable thrown) {
    var comparison = graph.comparison;
    var protocol = comparison.protocol;
    var name = protocol instanceof Record ? protocol.toString() : comparison.protocolName();
    var lines = new ArrayList<String>();
    lines.add(Plain.of(headline));
    lines.add(
        Plain.of(
            "Replay of %s on %s:"
                .formatted(comparison.module.getFileName(), Excerpt.of(name, 200))));
    lines.addAll(story);
    var conclusion = new ArrayList<>(lines);
    conclusion.set(0, "✗ " + lines.getFirst());
    var saved =
        path == null ? "" : TraceFiles.save(protocol, comparison.properties, path, end, conclusion);
    var message = (lines.getFirst() + "\n" + (origin + "\n" + saved).strip()).strip();
    var trace = new Diagram(String.join("\n", lines.subList(1, lines.size())));
    var error = new AssertionError(message, thrown != null ? thrown : trace);
    if (thrown != null) {
      error.addSuppressed(trace);
    }
    return error;
  }
}
