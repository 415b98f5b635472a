package tern.checker.conform;

import java.nio.file.Path;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import tern.checker.conform.SameGraph.Replayed;
import tern.checker.tlc.TlcJar;
import tern.engine.explore.Limits;
import tern.engine.text.Warning;
import tern.tla.wire.PropertyShape;

/// Runs the two replays of [SameGraph], which compare a protocol with its spec as [Conformance]
/// does, but only in the states of some behaviours.
record SpecReplay<S, E>(SpecComparison<S, E> comparison, TlcJar jar) {
  Replayed walk(int states, long seed) {
    return run((graph, tlc) -> {
      var starts = graph.starts();
      var origin = "Again: .replay(%s, %sL)".formatted(states, seed);
      var report = new ReplayReport<>(comparison);
      if (new ReplayWalks<>(graph, states, seed).findFailure(starts)) {
        throw report.ofRoute(graph, new RouteShrinker<>(graph, starts).shrunk(), origin);
      }
      var hidden = graph.side.compareEqualStates(graph::isCompared, Limits.NONE);
      if (hidden.isPresent()) {
        throw report.ofFinding(hidden.get(), origin);
      }
      var violated = graph.violated().toList();
      violated.forEach(it ->
          tlc.note(
              Warning.note(
                  it
                      + " does not hold in a replayed state; to fail on that, use Check, or make it an INVARIANT of the .cfg file")));
      return new Replayed(graph.size(), graph.neverEnabled(), violated, /* ending= */ "");
    });
  }

  Replayed follow(Path trace) {
    return run((graph, tlc) -> {
      var replay = new StoredReplay<>(graph, graph.starts(), trace);
      var ending = replay.run().orElse("");
      var violated = Stream.concat(graph.violated(), replay.violatedBySteps()).distinct().sorted();
      return new Replayed(graph.size(), graph.neverEnabled(), violated.toList(), ending);
    });
  }

  private Replayed run(BiFunction<ComparedGraph<S, E>, KeptTlc, Replayed> job) {
    return KeptTlc.use(
        comparison,
        jar,
        tlc -> {
          var graph = new ComparedGraph<>(comparison, tlc.spec);
          Replayed result;
          try {
            result = job.apply(graph, tlc);
          } catch (AssertionError difference) {
            reportRemarks(tlc);
            throw difference;
          }
          graph.side.search.requireUnchanged();
          reportRemarks(tlc);
          Warning.notes(graph.side.warnings(graph::isCompared)).forEach(tlc::note);
          tlc.spec.shapes().stream()
              .filter(PropertyShape::hasLiveness)
              .forEach(it ->
                  tlc.note(Warning.note("a replay cannot check the liveness of " + it.name())));
          return result;
        });
  }

  /// Prints the notes on the spec. Throws for a doubt, which leaves even a difference undecided.
  private void reportRemarks(KeptTlc tlc) {
    for (var it : tlc.spec.remarks().warnings()) {
      if (it.isDoubt()) {
        throw new AssertionError(it.line());
      }
      tlc.note(it);
    }
    comparison.config.postconditions().forEach(it -> tlc.note(it.asNote()));
  }
}
