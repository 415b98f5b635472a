package tern.harness;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import tern.checker.engine.Internal;
import tern.checker.engine.Path;
import tern.harness.PageJson.Facts;
import tern.harness.Walk.Exit;
import tern.harness.Walk.Parts;

/// A path of a protocol, with the titles that the browser page gives to its steps.
@Internal
public record PageTrail<N, M, E>(Parts<N, M> start, List<TitledStep<N, M, E>> steps) {
  /// A step with its title, and with the facts of the state that it leaves.
  public record TitledStep<N, M, E>(String title, Exit<N, M, E> exit, Facts before) {}

  /// The beginning of a trail. Alternatives share their earlier steps.
  private sealed interface Prefix<N, M, E> {
    Parts<N, M> end();
  }

  private record Start<N, M, E>(Parts<N, M> end) implements Prefix<N, M, E> {}

  private record Extension<N, M, E>(Prefix<N, M, E> before, TitledStep<N, M, E> step)
      implements Prefix<N, M, E> {
    @Override
    public Parts<N, M> end() {
      return step.exit.next();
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
      var next = new LinkedHashMap<Parts<N, M>, Prefix<N, M, E>>();
      for (var prefix : prefixes) {
        var visit = states.visit(prefix.end());
        var facts = visit.facts().with(List.of(), /* partial= */ visit.exits().size() > 1);
        visit
            .exits()
            .forEach((title, exit) -> {
              if (exit.move().event().equals(step.event())
                  && states.state(exit.next()).equals(step.next())) {
                next.putIfAbsent(
                    exit.next(), new Extension<>(prefix, new TitledStep<>(title, exit, facts)));
              }
            });
      }
      prefixes = next.values().stream().limit(Walk.MAX_ALTERNATIVES).toList();
    }
    var steps = new ArrayList<TitledStep<N, M, E>>();
    var prefix = prefixes.getFirst();
    while (prefix instanceof Extension<N, M, E> it) {
      steps.add(it.step);
      prefix = it.before;
    }
    return new PageTrail<>(prefix.end(), steps.reversed());
  }

  /// Returns the last state.
  Parts<N, M> end() {
    return steps.isEmpty() ? start : steps.getLast().exit.next();
  }
}
