package tern.checker.conform;

import static java.util.Objects.requireNonNull;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.tla.tlc.TlcException;

/// Searches for a behaviour of a spec that passes through some patterns, with a few steps from one
/// to the next. It goes on from the state that has come furthest and differs least, so a usual
/// explanation takes one or two evaluations. It is complete if its budget suffices.
final class ExplanationSearch {
  enum Outcome {
    FOUND,
    NONE,
    UNKNOWN
  }

  private static final Comparator<Candidate> BEST_FIRST =
      Comparator.comparingInt((Candidate it) -> -it.position)
          .thenComparingInt(Candidate::distance)
          .thenComparing(it -> it.path.isOutside)
          .thenComparingInt(Candidate::steps)
          .thenComparingInt(Candidate::order);

  /// A path on its way to the pattern at `position`, which it has taken `steps` steps towards.
  record Candidate(SpecPath path, int position, int steps, int distance, int order) {}

  private record Place(int position, Value state) {}

  private final CachedSpec spec;
  private final List<StatePattern> patterns;
  private final int first;
  private final int maxSteps;
  private final Map<Place, Integer> fewestSteps = new HashMap<>();
  private final Queue<Candidate> open = new PriorityQueue<>(BEST_FIRST);

  /// The states whose steps the search has listed.
  final Set<Value> expanded = new HashSet<>();

  /// The last position at which only one state fits, and has been found.
  private int settled = -1;

  private int offers;
  private @Nullable Candidate best;

  /// Prepares a search for the patterns at the positions from `first` on.
  ExplanationSearch(CachedSpec spec, List<StatePattern> patterns, int first, int maxSteps) {
    this.spec = spec;
    this.patterns = patterns;
    this.first = first;
    this.maxSteps = maxSteps;
  }

  /// Continues some paths, of which there must be at least one.
  ///
  /// @param budget the number of states that may be expanded
  Outcome run(List<SpecPath> starts, long budget) {
    starts.forEach(it -> offer(it, first, /* steps= */ 0));
    boolean isComplete = true;
    for (long left = budget; !isFound() && !open.isEmpty() && left > 0; left--) {
      var from = open.remove();
      try {
        for (var step : spec.steps(from.path.state)) {
          offer(from.path.then(step, from.position), from.position, from.steps + 1);
        }
        expanded.add(from.path.state);
      } catch (TlcException e) {
        if (!from.path.isOutside) {
          throw e;
        }
        isComplete = false; // a spec need have no meaning beyond its constraints
      }
    }
    if (isFound()) {
      return Outcome.FOUND;
    }
    return isComplete && open.isEmpty() ? Outcome.NONE : Outcome.UNKNOWN;
  }

  /// Returns the explanation, or else the path that has come furthest and nearest.
  Candidate best() {
    return requireNonNull(best);
  }

  private boolean isFound() {
    return best().position == last() && best().distance == 0;
  }

  private int last() {
    return first + patterns.size() - 1;
  }

  private void offer(SpecPath path, int position, int steps) {
    var place = new Place(position, path.state);
    var earlier = fewestSteps.get(place);
    if (position <= settled || (earlier != null && earlier <= steps)) {
      return;
    }
    fewestSteps.put(place, steps);
    var pattern = patterns.get(position - first);
    var candidate = new Candidate(path, position, steps, pattern.distance(path.state), offers++);
    if (best == null || BEST_FIRST.compare(candidate, best) < 0) {
      best = candidate;
    }
    if (steps < maxSteps) {
      open.add(candidate);
    }
    if (candidate.distance == 0 && earlier == null) {
      if (pattern.isComplete()) {
        settled = position;
        open.removeIf(it -> it.position <= position);
      }
      if (position < last()) {
        offer(path, position + 1, /* steps= */ 0);
      }
    }
  }
}
