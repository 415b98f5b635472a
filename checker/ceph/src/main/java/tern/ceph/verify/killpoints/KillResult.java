package tern.ceph.verify.killpoints;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The result of exploring a model in which the exporter and the importer crash at given kill
/// points.
///
/// @param states the number of reachable states
/// @param dead the number of states in which every rank with a kill point has crashed
/// @param ends the number of final states after the crashes, by the subtree's owner; a state is
///   final if no weakly fair step is enabled
/// @param wrong the properties, assertions and checks of [KillRun] that fail after the crashes
/// @param aborts whether an assertion fails in some state, even before the crashes
public record KillResult(
    KillPointPair pair,
    int states,
    int dead,
    Map<Owner, Integer> ends,
    SortedSet<String> wrong,
    boolean aborts) {
  public KillResult {
    ends = Collections.unmodifiableMap(copy(ends));
    wrong = Collections.unmodifiableSortedSet(new TreeSet<>(wrong));
  }

  private static EnumMap<Owner, Integer> copy(Map<Owner, Integer> ends) {
    var copy = new EnumMap<Owner, Integer>(Owner.class);
    copy.putAll(ends);
    return copy;
  }

  /// Whether this combination of crashes can occur: in some behaviour, every rank that has a kill
  /// point crashes at that point.
  public boolean isReached() {
    return dead > 0;
  }

  /// Returns, as text, the ranks that the protocol allows to own the subtree after these crashes.
  /// For example, `A/B` means the exporter (`A`) or the importer (`B`).
  public String expected() {
    return words(OutcomeMatrix.owners(pair));
  }

  /// Returns, as text, the ranks that own the subtree in the final states found. For example, `A/B`
  /// means the exporter (`A`) in some states and the importer (`B`) in others.
  public String owners() {
    return words(ends.keySet());
  }

  private static String words(Collection<Owner> owners) {
    return owners.stream().map(Owner::toString).collect(Collectors.joining("/"));
  }

  /// Returns the problems found: an owner that is not allowed, the lack of a final state, and the
  /// failed checks.
  public List<String> complaints() {
    var complaints = new ArrayList<String>();
    ends.keySet().stream()
        .filter(owner -> !OutcomeMatrix.owners(pair).contains(owner))
        .forEach(owner -> complaints.add("owner " + owner));
    if (isReached() && ends.isEmpty()) {
      complaints.add("no end");
    }
    complaints.addAll(wrong);
    return complaints;
  }
}
