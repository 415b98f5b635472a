package tern.cli.teach.lesson;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tern.ceph.CephBinding;
import tern.ceph.model.file.Repairs;
import tern.ceph.play.Assumption;
import tern.ceph.play.HintSearch;
import tern.ceph.play.PlayRules;
import tern.ceph.play.PlaySession;
import tern.ceph.play.PlayStep;
import tern.cli.teach.lesson.UncheckedTask.Entry;
import tern.engine.text.Text;
import tern.support.Suggestions;

/// The solver for one task on a model of Ceph. It runs the same search as the browser.
record CephTaskSolver(Task.Setup setup, PlaySession run) implements TaskSolver {
  /// Returns the solver of a task.
  ///
  /// @param changed the constants that differ from the model's, in the order of the lesson
  /// @param defaultRepairs the repairs that apply if the task names none
  static CephTaskSolver of(
      CephBinding binding, Collection<String> changed, String defaultRepairs, UncheckedTask task) {
    var set =
        changed.stream().map(it -> it + "=" + binding.config().constant(it)).collect(joining("\n"));
    var signed = Repairs.NAMES.stream().flatMap(it -> Stream.of(it, "-" + it));
    var known = Stream.concat(Stream.of("all"), signed).toList();
    var repairs =
        task.entry("repairs").isEmpty()
            ? defaultRepairs
            : names(task.get("repairs"), known, "tern repairs lists");
    var rules =
        names(
            task.get("rules"),
            Stream.of(Assumption.values()).map(it -> it.name().toLowerCase(Locale.ROOT)).toList(),
            "docs/reference/lessons.md lists");
    var setting = PlayRules.of(Course.constants(binding.file()) + "\n" + set, repairs, rules);
    return new CephTaskSolver(
        new Task.Setup(binding.name(), set, repairs, rules), new PlaySession(setting));
  }

  /// Returns the words of a setting, spelt as in `known` and separated by spaces.
  private static String names(Entry entry, List<String> known, String list) {
    return Stream.of(entry.value().split("[\\s,;]+"))
        .filter(word -> !word.isEmpty())
        .map(word ->
            known.stream()
                .filter(word::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() ->
                    entry.error("unknown name " + word + Suggestions.hint(word, known, list))))
        .collect(joining(" "));
  }

  @Override
  public List<String> begin(UncheckedTask task) {
    for (var step : task.list("begin")) {
      int at = run.moves().size();
      if (!run.take(step.value().replaceAll("\\s", ""))) {
        var enabled = String.join("; ", titles(run.possibleSteps(at)));
        throw step.error(
            "step %s, %s, is not enabled; enabled steps: %s"
                .formatted(at + 1, step.value(), enabled.isEmpty() ? "none" : enabled));
      }
    }
    return titles(run.moves());
  }

  @Override
  public Optional<List<String>> shortestPath(UncheckedTask task, List<String> begin) {
    var goal = task.get("goal");
    var test = goal.attempt(() -> run.rules().situation(goal.value()));
    var result = HintSearch.find(run.rules(), run.last(), test, HintSearch.LIMIT, (_, _) -> {});
    if (!result.found() && !result.complete()) {
      throw goal.error(
          Text.format(
              "not reached within %,d states, the limit of a search in the browser; choose smaller bounds with set, or start later with begin",
              HintSearch.LIMIT));
    }
    return Optional.of(titles(result.path())).filter(_ -> result.found());
  }

  private static List<String> titles(List<PlayStep> moves) {
    return moves.stream().map(PlayStep::title).toList();
  }
}
