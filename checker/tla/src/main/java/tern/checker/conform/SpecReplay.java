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
import tern.tla.referee.Disagreement;
import tern.tla.referee.RefereedSpec;
import tern.tla.tlc.TlcException;
import tern.tla.tlc.TlcJar;
import tern.tla.trace.SavedTraceFile;
import tern.tla.trace.TraceReader;
import tern.tla.wire.PropertyShape;

/// Runs the two replays of [SameGraph], which compare a protocol with its spec as [Conformance]
/// does, but only in the states of some behaviours.
record SpecReplay<S, E>(SpecComparison<S, E> comparison, TlcJar jar) {
  /// The number of states up to which TLC answers alone, since a sample would have half of them.
  private static final int TINY = 2 * RefereedSpec.SMALL_SAMPLE;

  /// The number of states up to which a replay has a small sample.
  private static final int SHORT = 10 * RefereedSpec.SAMPLE;

  Replayed walk(int states, long seed) {
    if (states > TINY) {
      int sample = states > SHORT ? RefereedSpec.SAMPLE : RefereedSpec.SMALL_SAMPLE;
      try {
        return run(sample, graph -> walk(graph, states, seed));
      } catch (ComparedGraph.OtherNames | TlcException _) {
        // TLC takes the same walks alone, and words any error.
      }
    }
    return run(/* sample= */ 0, graph -> walk(graph, states, seed));
  }

  Replayed walk(ComparedGraph<S, E> graph, int states, long seed) {
    var starts = graph.starts();
    var origin = "Again: .replay(%s, %sL)".formatted(states, seed);
    var report = new ReplayReport<>(graph);
    if (new ReplayWalks<>(graph, states, seed).findFailure(starts)) {
      var route = new RouteShrinker<>(graph, starts, states).shrunk();
      graph.confirm(route);
      throw report.ofRoute(route, origin);
    }
    graph.review();
    var hidden = graph.side.compareEqualStates(graph::isCompared, Limits.NONE);
    if (hidden.isPresent()) {
      throw report.ofFinding(hidden.get(), origin);
    }
    return new Replayed(
        graph.size(), graph.neverEnabled(), /* violated= */ List.of(), /* ending= */ "");
  }

  Replayed follow(Path trace) {
    return run(
        /* sample= */ 0,
        graph ->
            SavedTraceFile.looksLike(TraceReader.text(trace))
                ? SavedReplay.run(graph, trace)
                : new StoredReplay<>(graph, graph.starts(), trace).run());
  }

  private Replayed run(int sample, Function<ComparedGraph<S, E>, Replayed> job) {
    return KeptTlc.use(
        comparison,
        jar,
        tlc -> {
          var graph = new ComparedGraph<>(comparison, tlc.spec, sample);
          Replayed result;
          try {
            result = job.apply(graph);
          } catch (Disagreement e) {
            judge(tlc, List.of(e.doubt()));
            result = job.apply(new ComparedGraph<>(comparison, tlc.spec, /* sample= */ 0));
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
