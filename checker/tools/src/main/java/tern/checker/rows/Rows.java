package tern.checker.rows;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import tern.checker.rows.Row.Proof;
import tern.kernel.Event;

/// The registry of all protocol rules that the models should exercise. Each rule is a [Row].
public final class Rows {
  private static final SequencedMap<String, Row> ALL = all();
  private static final Map<Class<? extends Event>, List<Row>> BY_EVENT = new HashMap<>();

  private Rows() {}

  /// Returns all coverage rules by id, ordered by section.
  public static SequencedMap<String, Row> byId() {
    return ALL;
  }

  private static SequencedMap<String, Row> all() {
    var tables =
        List.of(
            CancelRows.rows(),
            CancelCallerRows.rows(),
            ExportLossRows.rows(),
            ImportLossRows.rows(),
            LossRows.rows(),
            OutcomeRows.rows(),
            MapRows.rows(),
            JournalRows.rows(),
            ResolveSentRows.rows(),
            ResolveRows.rows(),
            DisambiguateRows.rows(),
            RejoinRows.rows(),
            CacheRows.rows(),
            QueueRows.rows(),
            SplitRows.rows(),
            StartRows.rows(),
            StopRows.rows());
    var all = new LinkedHashMap<String, Row>();
    for (var row : tables.stream().flatMap(List::stream).sorted(Sections.ORDER).toList()) {
      if (all.put(row.id(), row) != null) {
        throw new IllegalStateException("duplicate row id: " + row.id());
      }
    }
    return Collections.unmodifiableSequencedMap(all);
  }

  /// Returns the protocol rules that a step with this type of event could exercise.
  static synchronized List<Row> of(Class<? extends Event> event) {
    return BY_EVENT.computeIfAbsent(event, Rows::find);
  }

  private static List<Row> find(Class<? extends Event> event) {
    var found = new ArrayList<Row>();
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
