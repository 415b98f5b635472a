package tern.engine.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import tern.engine.fuzz.CampaignStatistics;
import tern.engine.fuzz.UnrepeatedViolation;
import tern.engine.shrink.RawViolation;
import tern.engine.verdict.DeclaredActions;
import tern.engine.verdict.Judgement;
import tern.harness.FuzzResult;
import tern.harness.Schedule;

/// All that a fuzzing run has found. A command prints it, and a test gets its [#result].
///
/// @param findings one violation for each property and cause, in the order in which they were found
/// @param unrepeated the violations of other properties that only the walks of an evaluator have
///   met
/// @param seen the names of all violations that walks have met, whether or not they were examined
/// @param unreached the `sometimes` properties that no walk satisfied
/// @param unchecked the liveness properties
/// @param neverHappened the declared actions that no walk took; none if something is violated
/// @param isBounded whether walks end at a bound that the protocol declares
/// @param notes the sentences about the stored corpus, and about an early end
/// @param longestWalk computes the steps of the longest walk
public record FuzzOutcome<S, E>(
    long seed,
    CampaignStatistics statistics,
    List<FuzzFinding<S, E>> findings,
    List<UnrepeatedViolation> unrepeated,
    Set<String> seen,
    List<String> unreached,
    List<String> unchecked,
    List<String> neverHappened,
    boolean isBounded,
    List<String> notes,
    Judgement judgement,
    Supplier<List<String>> longestWalk) {

  public FuzzResult<S, E> result() {
    var violations = new TreeMap<String, Schedule<S, E>>();
    findings.forEach(it -> violations.putIfAbsent(it.shrunk().name(), it.schedule()));
    for (var it : unrepeated) {
      var raw = new RawViolation(it.name(), List.of(), it.events(), /* exception= */ null);
      var why = "A replay of the walk gave other results.";
      violations.put(it.name(), Replayer.asSeen(List.of(), List.of(raw), why));
    }
    var lines = new ArrayList<>(notes);
    if (isBounded) {
      lines.add(FuzzedProtocol.BOUND_NOTE);
    }
    if (!judgement.isViolated()) {
      DeclaredActions.line(neverHappened).ifPresent(lines::add);
      statistics.walks().line("Fuzz.steps").ifPresent(lines::add);
    }
    return new FuzzResult<>(
        seed, statistics.events(), violations, unreached, unchecked, lines, judgement);
  }
}
