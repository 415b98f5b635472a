package tern.ceph.play;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tern.kernel.cluster.Cluster;

/// A run of the protocol on the browser page: the steps that the user has taken, and the resulting
/// states.
public final class PlaySession {
  private final PlayRules rules;
  private final List<Cluster> states = new ArrayList<>();
  private final List<PlayStep> moves = new ArrayList<>();

  /// The possible steps of each state for which they were needed. The page lists a state's steps
  /// before it takes one.
  private final Map<Integer, List<PlayStep>> possible = new HashMap<>();

  public PlaySession(PlayRules rules) {
    this.rules = rules;
    states.add(Cluster.initial(rules.model()));
  }

  public PlayRules rules() {
    return rules;
  }

  /// Returns the steps taken, in order.
  public List<PlayStep> moves() {
    return Collections.unmodifiableList(moves);
  }

  /// Returns the state after the given number of steps.
  public Cluster state(int steps) {
    return states.get(steps);
  }

  public Cluster last() {
    return states.getLast();
  }

  /// Returns the steps that are possible after the given number of steps.
  public List<PlayStep> possibleSteps(int steps) {
    return possible.computeIfAbsent(steps, it -> List.copyOf(rules.moves(state(it))));
  }

  /// Takes the step with this title, such as `ExportDir(r0, /a, r1)`. Spaces are ignored.
  ///
  /// @return whether the step was possible
  public boolean take(String title) {
    var wanted = withoutSpaces(title);
    for (var move : possibleSteps(moves.size())) {
      if (withoutSpaces(move.title()).equals(wanted)) {
        moves.add(move);
        states.add(move.next());
        return true;
      }
    }
    return false;
  }

  private static String withoutSpaces(String title) {
    return title.replace(" ", "");
  }

  /// Truncates the run to its first `steps` steps.
  public void truncate(int steps) {
    while (moves.size() > steps) {
      possible.remove(moves.size());
      moves.removeLast();
      states.removeLast();
    }
  }
}
