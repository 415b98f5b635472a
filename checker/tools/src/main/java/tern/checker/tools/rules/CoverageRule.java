package tern.checker.tools.rules;

import java.util.function.Predicate;
import tern.kernel.Assertion;
import tern.kernel.Event;

/// One rule of the protocol, such as the effect of a cancel in one phase, which some step of a
/// model should exercise ("cover"). The command line and `rows.json` call a rule a row.
///
/// @param id the rule's permanent identifier
/// @param words a one-line description of the rule
/// @param proof the condition under which a step covers the rule
public record CoverageRule(String id, Section section, String words, Proof proof) {
  /// The condition under which a step counts as exercising a protocol rule.
  public sealed interface Proof {
    /// Matches a step of one rank that fails no assertion and satisfies the predicate `taken`.
    ///
    /// @param event the type of the step's event
    record OfRank(Class<? extends Event> event, Predicate<RankStep> taken) implements Proof {}

    /// Matches a step in which this assertion fails.
    record OfAssertion(Assertion assertion) implements Proof {}

    /// Matches a step that satisfies a predicate on the state of the whole cluster.
    record OfCluster(Class<? extends Event> event, Predicate<ClusterStep> taken) implements Proof {}

    /// Matches no step. A rule with this condition is never exercised, so it needs a reason in
    /// `spec/coverage/rows.json`.
    record None() implements Proof {}
  }

  @Override
  public String toString() {
    return id;
  }
}
