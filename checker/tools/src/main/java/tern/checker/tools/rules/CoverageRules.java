package tern.checker.tools.rules;

import static java.util.Comparator.comparing;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import tern.checker.tools.rules.CoverageRule.Proof;
import tern.kernel.Event;

/// The registry of all protocol rules that the models should exercise. Each rule is a
/// [CoverageRule].
public final class CoverageRules {
  private static final SequencedMap<String, CoverageRule> ALL = all();
  private static final Map<Class<? extends Event>, List<CoverageRule>> BY_EVENT = new HashMap<>();

  private CoverageRules() {}

  /// Returns all coverage rules by id, ordered by section.
  public static SequencedMap<String, CoverageRule> byId() {
    return ALL;
  }

  private static SequencedMap<String, CoverageRule> all() {
    var tables =
        List.of(
            new CancelRules(),
            new CancelCallerRules(),
            new ExportLossRules(),
            new ImportLossRules(),
            new LossRules(),
            new OutcomeRules(),
            new MapRules(),
            new JournalRules(),
            new ResolveSentRules(),
            new ResolveRules(),
            new DisambiguateRules(),
            new RejoinRules(),
            new CacheRules(),
            new QueueRules(),
            new SplitRules(),
            new StartRules(),
            new StopRules());
    var all = new LinkedHashMap<String, CoverageRule>();
    // The sort is stable, so the rules of one section stay in their order of definition.
    var rules = tables.stream().flatMap(table -> table.rules.stream());
    for (var rule : rules.sorted(comparing(CoverageRule::section)).toList()) {
      if (all.put(rule.id(), rule) != null) {
        throw new IllegalStateException("duplicate row id: " + rule.id());
      }
    }
    return Collections.unmodifiableSequencedMap(all);
  }

  /// Returns the protocol rules that a step with this type of event could exercise.
  static synchronized List<CoverageRule> of(Class<? extends Event> event) {
    return BY_EVENT.computeIfAbsent(
        event, _ -> ALL.values().stream().filter(rule -> appliesTo(rule, event)).toList());
  }

  private static boolean appliesTo(CoverageRule rule, Class<? extends Event> event) {
    return switch (rule.proof()) {
      case Proof.OfRank(var type, _) -> type.isAssignableFrom(event);
      case Proof.OfCluster(var type, _) -> type.isAssignableFrom(event);
      case Proof.OfAssertion _ -> true;
      case Proof.None _ -> false;
    };
  }
}
