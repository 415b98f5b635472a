package tern.ceph;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tern.binding.GoalSearch;
import tern.binding.PageStart;
import tern.ceph.trace.correction.Corrections;
import tern.ceph.trace.describe.KernelMachine;
import tern.checker.engine.Path;
import tern.engine.explore.Limits;
import tern.harness.Walk;
import tern.support.UserError;
import tern.tla.trace.ValuePath;
import tools.jackson.databind.node.ObjectNode;

/// The point in a behaviour of one of Ceph's models at which the page opens.
///
/// @param behaviour the steps that the page has already taken when it opens
record CephPage(CephBinding binding, ValuePath behaviour) {
  private static final Limits LIMITS = new Limits(2_000_000, Duration.ofMinutes(2));

  static ObjectNode data(CephBinding binding, PageStart start) {
    var moment = after(binding, start.steps());
    var data = binding.explainer().explainViolation(moment.behaviour, "", List.of()).page();
    var goal = start.goal();
    if (goal != null) {
      start.requireTask(moment.distance(goal));
      data.put("goal", goal);
    }
    return data;
  }

  /// Takes the steps with the given titles; throws a [UserError] if one is not enabled.
  private static CephPage after(CephBinding binding, List<String> steps) {
    var machine = new KernelMachine(binding.model());
    var moves = new ArrayList<ValuePath.Move>();
    for (var step : steps) {
      var state = moves.isEmpty() ? machine.initial() : moves.getLast().next();
      try {
        moves.add(findEnabled(machine.moves(state), step, moves.size() + 1));
      } catch (UserError e) {
        throw Corrections.all(binding.model())
            .after(new ValuePath(machine.initial(), moves))
            .explain(step.strip() + " is not enabled")
            .map(it -> new UserError("--steps: step " + (moves.size() + 1) + ": " + it, e))
            .orElse(e);
      }
    }
    return new CephPage(binding, new ValuePath(machine.initial(), moves));
  }

  /// Returns the number of steps from this moment to a goal, if it can be reached.
  private Optional<Integer> distance(String goal) {
    var walk = new Walk<>(binding.system());
    for (var move : behaviour.moves()) {
      var from = walk.state();
      walk.take(
          walk.steps().stream()
              .filter(it -> binding.behaviour(new Path<>(from, List.of(it))).moves().contains(move))
              .findFirst()
              .orElseThrow());
    }
    var search = GoalSearch.find(binding.name(), walk.ahead(), binding.situation(goal), LIMITS);
    return search.path().map(Path::length);
  }

  private static ValuePath.Move findEnabled(List<ValuePath.Move> enabled, String step, int number) {
    var titles = enabled.stream().map(move -> String.valueOf(move.call())).toList();
    int found =
        titles.stream().map(CephPage::withoutWhitespace).toList().indexOf(withoutWhitespace(step));
    if (found < 0) {
      throw new UserError(
          "--steps: step %s, %s, is not enabled; enabled steps: %s"
              .formatted(
                  number, step.strip(), titles.isEmpty() ? "none" : String.join(", ", titles)));
    }
    return enabled.get(found);
  }

  private static String withoutWhitespace(String title) {
    return title.replaceAll("\\s", "");
  }
}
