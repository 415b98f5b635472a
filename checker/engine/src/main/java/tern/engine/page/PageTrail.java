package tern.engine.page;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import tern.checker.engine.Path;
import tern.engine.page.PageJson.Facts;
import tern.engine.trace.PageStep;
import tern.engine.trace.StateParts;
import tern.harness.Walk;

/// A path of a protocol, with the titles that the browser page gives to its steps.
public record PageTrail<N, M, E>(StateParts<N, M> start, List<TakenStep<N, M, E>> steps) {
  /// A step, with the facts of the state that it leaves.
  public record TakenStep<N, M, E>(PageStep<N, M, E> step, Facts before) {
    public String title() {
      return step.title().text();
    }
  }

  /// The beginning of a trail. Alternatives share their earlier steps.
  private sealed interface Prefix<N, M, E> {
    StateParts<N, M> end();
  }

  private record Start<N, M, E>(StateParts<N, M> end) implements Prefix<N, M, E> {}

  private record Extension<N, M, E>(Prefix<N, M, E> before, TakenStep<N, M, E> last)
      implements Prefix<N, M, E> {
    @Override
    public StateParts<N, M> end() {
      return last.step.next();
    }
  }

  /// Finds the steps of a path. A state may leave out the channels, so several sequences of steps
  /// can fit the beginning of a path.
  public static <S, N, M, E> PageTrail<N, M, E> of(PageStates<S, N, M, E> states, Path<S, E> path) {
    var prefixes =
        states.starts().stream()
            .filter(it -> states.state(it).equals(path.initial()))
            .<Prefix<N, M, E>>map(Start::new)
            .toList();
    for (var step : path.steps()) {
      var next = new LinkedHashMap<StateParts<N, M>, Prefix<N, M, E>>();
      for (var prefix : prefixes) {
        var visit = states.visit(prefix.end());
        var facts = visit.facts().with(List.of(), /* partial= */ visit.steps().size() > 1);
        for (var candidate : visit.steps()) {
          if (candidate.transition().move().event().equals(step.event())
              && states.state(candidate.next()).equals(step.next())) {
            next.putIfAbsent(
                candidate.next(), new Extension<>(prefix, new TakenStep<>(candidate, facts)));
          }
        }
      }
      prefixes = next.values().stream().limit(Walk.MAX_ALTERNATIVES).toList();
    }
    var steps = new ArrayList<TakenStep<N, M, E>>();
    var prefix = prefixes.getFirst();
    while (prefix instanceof Extension<N, M, E> it) {
      steps.add(it.last);
      prefix = it.before;
    }
    return new PageTrail<>(prefix.end(), steps.reversed());
  }

  /// Returns the last state.
  StateParts<N, M> end() {
    return steps.isEmpty() ? start : steps.getLast().step.next();
  }
}
