package tern.checker.tools.rules;

import io.vavr.collection.Vector;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tern.checker.tools.rules.CoverageRule.Proof;
import tern.kernel.Effect;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.Kernel;
import tern.kernel.Mds;
import tern.kernel.Rules;
import tern.kernel.Transition;
import tern.kernel.cluster.Cluster;

/// Counts the steps that exercise each protocol rule ([CoverageRule]). Steps that have the same
/// event and input, and start from the same local state of a rank, count as one even if the rest of
/// the cluster differs.
public final class RuleCounter {
  private final Rules rules;
  private final Set<Seen> seen = new HashSet<>();
  private final SortedMap<String, Integer> counts = new TreeMap<>();

  /// Creates a counter for one model, whose constants are given by `rules`.
  public RuleCounter(Rules rules) {
    this.rules = rules;
  }

  /// Returns the number of steps that exercise each protocol rule, by the rule's id. Rules that no
  /// step exercises are absent.
  public SortedMap<String, Integer> counts() {
    return Collections.unmodifiableSortedMap(counts);
  }

  /// Adds a step to the count of each protocol rule that it exercises.
  ///
  /// @return false if the step is a duplicate: the rank has already taken it, from the same local
  ///   state and with the same input, in another cluster state
  public boolean see(Cluster before, Event event) {
    var whole = new ClusterStep(before, event);
    for (var rule : CoverageRules.of(event.getClass())) {
      if (rule.proof() instanceof Proof.OfCluster(_, var taken) && taken.test(whole)) {
        count(rule);
      }
    }
    if (event instanceof Event.AtRank at) {
      var mds = whole.rank(at.r());
      var input = before.input(at);
      if (!seen.add(new Seen(mds, at, payload(input)))) {
        return false;
      }
      countRows(mds, at, input);
    }
    return true;
  }

  private void countRows(Mds before, Event.AtRank event, Input input) {
    var step = step(before, event, input);
    boolean failsAssertion = step.after().assertion() != null;
    for (var rule : CoverageRules.of(event.getClass())) {
      boolean taken =
          switch (rule.proof()) {
            case Proof.OfRank(_, var takes) -> !failsAssertion && takes.test(step);
            case Proof.OfAssertion(var assertion) -> step.after().assertion() == assertion;
            case Proof.OfCluster _, Proof.None _ -> false;
          };
      if (taken) {
        count(rule);
      }
    }
  }

  private RankStep step(Mds before, Event.AtRank event, Input input) {
    return switch (Kernel.step(rules, before, event, input)) {
      case Transition.Taken(var next, var effects) ->
          new RankStep(rules, before, event, input, next, effects);
      case Transition.Died(var assertion) ->
          new RankStep(
              rules, before, event, input, before.withAssertion(assertion), Vector.<Effect>empty());
      case Transition.Disabled(var guard) ->
          throw new IllegalStateException(event + " is not enabled: " + guard);
    };
  }

  private void count(CoverageRule rule) {
    counts.merge(rule.id(), 1, Integer::sum);
  }

  private static @Nullable Object payload(Input input) {
    return switch (input) {
      case Input.Nothing _ -> null;
      case Input.Said(var call) -> call;
      case Input.Lease(var over) -> over;
      case Input.Unaware _, Input.Blacklisted _ -> true;
      case Input.Mail(var message) -> message;
      case Input.Published(var map) -> map;
      case Input.Standing(var state) -> state;
    };
  }

  /// The identity of a rank's local step. The explorer interns equal states and messages, so
  /// comparing their references is enough.
  private record Seen(Mds before, Event event, @Nullable Object payload) {
    @Override
    @SuppressWarnings("ReferenceEquality") // interned values are compared by identity
    public boolean equals(@Nullable Object other) {
      return other instanceof Seen that
          && before == that.before
          && payload == that.payload
          && event.equals(that.event);
    }

    @Override
    public int hashCode() {
      return 31 * (31 * System.identityHashCode(before) + System.identityHashCode(payload))
          + event.hashCode();
    }
  }
}
