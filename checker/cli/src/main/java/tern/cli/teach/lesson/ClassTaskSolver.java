package tern.cli.teach.lesson;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tern.binding.predicate.Spelling;
import tern.binding.user.UserBinding;
import tern.binding.user.UserPage;
import tern.binding.user.UserPredicate;
import tern.cli.teach.lesson.UncheckedTask.Entry;
import tern.engine.serve.PageGraph;
import tern.engine.serve.StepNotEnabledException;
import tern.engine.serve.TooLargeForPageException;
import tern.support.UserError;

/// The solver for all tasks on one class with the same settings. They share a graph.
///
/// @param place the `FILE:LINE` of the first of these tasks
/// @param warnings receives each warning, which begins with its `FILE:LINE`
record ClassTaskSolver(
    UserBinding binding, PageGraph<Object, ?, ?, ?> graph, String place, Consumer<String> warnings)
    implements TaskSolver {
  @Override
  public Task.Setup setup() {
    return new Task.Setup(
        binding.name(), UserPage.settings(binding), /* repairs= */ "", /* rules= */ "");
  }

  @Override
  public List<String> begin(UncheckedTask task) {
    for (var name : List.of("repairs", "rules")) {
      if (task.entry(name).isPresent()) {
        throw task.get(name)
            .error(
                "applies only to a model of Ceph; change a class with set, and state the broken rule with rule");
      }
    }
    var steps = task.list("begin");
    try {
      var titles = steps.stream().map(Entry::value).toList();
      var exact = requireFitsPage(task.place(), () -> graph.addStart(titles));
      var meanings = graph.meanings(titles);
      for (int i = 0; i < steps.size(); i++) {
        warnIfAmbiguous(steps.get(i), meanings.get(i));
      }
      return exact;
    } catch (StepNotEnabledException e) {
      throw steps.get(e.index()).error(String.valueOf(e.getMessage()));
    }
  }

  private void warnIfAmbiguous(Entry step, int meanings) {
    if (meanings > 1) {
      warnings.accept(
          step.about(
              "%1$s has %2$s outcomes, and means the first; write %1$s~1 to %1$s~%2$s, as diagrams do"
                  .formatted(step.value(), meanings)));
    }
  }

  @Override
  public Optional<List<String>> shortestPath(UncheckedTask task, List<String> begin) {
    var goal = task.get("goal");
    var test = goal.attempt(() -> new UserPredicate(binding, goal.value()));
    var mistake = Spelling.mistake(goal.value(), binding.system(), graph.sample());
    if (mistake.isPresent()) {
      throw goal.error(mistake.get());
    }
    graph.addGoal(goal.value(), (state, holds) -> goal.attempt(() -> test.test(state, holds)));
    var path = graph.shortestPath(begin, goal.value());
    test.doubts(/* isReached= */ path.isPresent()).forEach(it -> warnings.accept(goal.about(it)));
    graph
        .exceptionAfter(begin)
        .ifPresent(
            it -> warnings.accept(goal.about("the search left out steps that throw: " + it)));
    return path;
  }

  /// Returns the graph as JSON for the page.
  String json() {
    return requireFitsPage(place, () -> graph.json(binding.name(), UserPage.settings(binding)));
  }

  /// Runs `work`, and reports a graph that is too large for the page as an error at `where`.
  private <T> T requireFitsPage(String where, Supplier<T> work) {
    try {
      return work.get();
    } catch (TooLargeForPageException e) {
      throw new UserError(
          "%s: %s, or start later with begin"
              .formatted(where, UserPage.tooLargeMessage(binding, e, "set")),
          e);
    }
  }
}
