package tern.checker.tools.rules;

import java.util.ArrayList;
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
            CancelRules.rows(),
            CancelCallerRules.rows(),
            ExportLossRules.rows(),
            ImportLossRules.rows(),
            LossRules.rows(),
            OutcomeRules.rows(),
            MapRules.rows(),
            JournalRules.rows(),
            ResolveSentRules.rows(),
            ResolveRules.rows(),
            DisambiguateRules.rows(),
            RejoinRules.rows(),
            CacheRules.rows(),
            QueueRules.rows(),
            SplitRules.rows(),
            StartRules.rows(),
            StopRules.rows());
    var all = new LinkedHashMap<String, CoverageRule>();
    for (var row : tables.stream().flatMap(List::stream).sorted(Sections.ORDER).toList()) {
      if (all.put(row.id(), row) != null) {
        throw new IllegalStateException("duplicate row id: " + row.id());
      }
    }
    return Collections.unmodifiableSequencedMap(all);
  }

  /// Returns the protocol rules that a step with this type of event could exercise.
  static synchronized List<CoverageRule> of(Class<? extends Event> event) {
    return BY_EVENT.computeIfAbsent(event, CoverageRules::find);
  }

  private static List<CoverageRule> find(Class<? extends Event> event) {
    var found = new ArrayList<CoverageRule>();
    for (var row : ALL.values()) {
      boolean applies =
          switch (row.proof()) {
            case Proof.OfRank(var type, _) -> type.isAssignableFrom(event);
            case Proof.OfCluster(var type, _) -> type.isAssignableFrom(event);
            case Proof.OfAssertion _ -> true;
            case Proof.None _ -> false;
          };
      if (applies) {
        found.add(row);
      }
    }
    return List.copyOf(found);
  }
}
