package tern.checker.conform;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import tern.checker.conform.SameGraph.Replayed;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Step;
import tern.engine.page.PageState;
import tern.engine.page.PageStates;
import tern.engine.trace.StepTitle;
import tern.support.UserError;
import tern.tla.trace.SavedTraceFile;

/// Follows the trace that a failed test has saved through a [ComparedGraph]. The file has only the
/// titles of its steps, so the protocol takes them, and the spec is compared with that.
final class SavedReplay {
  private SavedReplay() {}

  static <S, E> Replayed run(ComparedGraph<S, E> graph, Path file) {
    return run(graph, graph.comparison.protocol, file);
  }

  private static <S, N, M, E> Replayed run(
      ComparedGraph<S, E> graph, NodeSystem<S, N, M, E> protocol, Path file) {
    var saved = SavedTraceFile.read(file);
    var states = new PageStates<>(protocol, List.of());
    var at =
        Collections.max(
            states.starts(),
            Comparator.comparingLong(it -> equalFields(saved, states.describe(it))));
    var initial = states.state(at);
    int start =
        graph.starts().stream()
            .filter(it -> graph.side.search.graph().state(it).equals(initial))
            .findFirst()
            .orElseThrow(() ->
                new UserError(file + " begins in a state that a constraint of the spec cuts off"));
    var route = new FollowedRoute<>(graph, start, file.toString());
    for (int i = 0; i < saved.titles().size(); i++) {
      var title = saved.titles().get(i);
      var step =
          states.visit(at).steps().stream()
              .filter(it -> StepTitle.areSame(it.title().text(), title))
              .findFirst();
      if (step.isEmpty()) {
        return route.result(
            "%s: the class does not allow step %s, %s".formatted(file, i + 1, title));
      }
      at = step.get().next();
      route.follow(new Step<>(step.get().transition().move().event(), states.state(at)));
    }
    return route.result(/* ending= */ "");
  }

  private static long equalFields(SavedTraceFile saved, PageState state) {
    return saved.startFields().entrySet().stream()
        .filter(it -> it.getKey().card() < state.cards().size())
        .filter(it ->
            it.getValue().equals(state.cards().get(it.getKey().card()).get(it.getKey().name())))
        .count();
  }
}
