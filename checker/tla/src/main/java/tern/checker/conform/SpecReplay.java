package tern.checker.conform;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import tern.checker.conform.SameGraph.Replayed;
import tern.engine.explore.Limits;
import tern.engine.text.Warning;
import tern.engine.verdict.Judgement;
import tern.tla.load.LeftOutParts;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcJar;
import tern.tla.wire.PropertyShape;

/// Runs the two replays of [SameGraph], which compare a protocol with its spec as [Conformance]
/// does, but only in the states of some behaviours.
record SpecReplay<S, E>(SpecComparison<S, E> comparison, TlcJar jar) {
  Replayed walk(int states, long seed) {
    return run(graph -> {
      var starts = graph.starts();
      var origin = "Again: .replay(%s, %sL)".formatted(states, seed);
      var report = new ReplayReport<>(comparison);
      if (new ReplayWalks<>(graph, states, seed).findFailure(starts)) {
        throw report.ofRoute(graph, new RouteShrinker<>(graph, starts, states).shrunk(), origin);
      }
      var hidden = graph.side.compareEqualStates(graph::isCompared, Limits.NONE);
      if (hidden.isPresent()) {
        throw report.ofFinding(hidden.get(), origin);
      }
      return new Replayed(
          graph.size(), graph.neverEnabled(), /* violated= */ List.of(), /* ending= */ "");
    });
  }

  Replayed follow(Path trace) {
    return run(graph -> {
      var replay = new StoredReplay<>(graph, graph.starts(), trace);
      var ending = replay.run().orElse("");
      var violated = Stream.concat(graph.violated(), replay.violatedBySteps()).distinct().sorted();
      return new Replayed(graph.size(), graph.neverEnabled(), violated.toList(), ending);
    });
  }

  private Replayed run(Function<ComparedGraph<S, E>, Replayed> job) {
    return KeptTlc.use(
        comparison,
        jar,
        tlc -> {
          var graph = new ComparedGraph<>(comparison, tlc.spec);
          Replayed result;
          try {
            result = job.apply(graph);
          } catch (AssertionError difference) {
            judge(tlc, tlc.spec.remarks().warnings()); // such a doubt may be its cause
            throw difference;
          }
          graph.side.search.requireUnchanged();
          judge(tlc, tlc.spec.remarks().warnings());
          judge(tlc, Warning.notes(graph.side.warnings(graph::isCompared)));
          if (result.violated().isEmpty()) {
            judge(tlc, leftOut(tlc.spec));
          }
          comparison.skips.line().ifPresent(tlc::printOnce);
          return result;
        });
  }

  /// Returns a warning for each part of the configuration that a replay does not check.
  private static List<Warning> leftOut(SpecEvaluator spec) {
    var liveness =
        spec.shapes().stream()
            .filter(PropertyShape::hasLiveness)
            .map(it -> Warning.note("a replay cannot check the liveness of " + it.name()));
    return Stream.concat(new LeftOutParts(spec).safetyDoubts().stream(), liveness).toList();
  }

  /// Throws for a doubt that is not skipped, and otherwise prints the warnings.
  private void judge(KeptTlc tlc, List<Warning> warnings) {
    var judgement = new Judgement(/* isViolated= */ false, warnings, comparison.skips);
    if (!judgement.passes()) {
      throw judgement.failure(/* summary= */ "");
    }
    judgement.warnings().forEach(it -> tlc.printOnce(it.line()));
  }
}
