package tern.checker.binding.userclass;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.net.URLEncoder;
import java.util.List;
import tern.checker.binding.PageStart;
import tern.checker.binding.TraceView;
import tern.harness.page.PageGraph;
import tern.harness.page.StepNotEnabledException;
import tern.harness.page.TooLargeForPageException;
import tern.tla.UserError;
import tools.jackson.databind.node.ObjectNode;

/// The data of the browser page for a user's class: its graph, and the address to open.
final class ClassPage {
  private ClassPage() {}

  static ObjectNode data(ClassBinding binding, PageStart start) {
    var graph = new PageGraph<>(binding.system());
    var goal = start.goal();
    try {
      if (goal != null) {
        graph.addGoal(goal.strip(), binding.situation(goal));
      }
      var address = address(binding, new PageStart(graph.addStart(start.steps()), goal));
      if (goal != null) {
        start.requireTask(graph.shortestPath(start.steps(), goal.strip()).map(List::size));
      }
      var json = graph.json(binding.name(), binding.settings());
      return TraceView.pageData(binding.heading(), json).put("open", address);
    } catch (StepNotEnabledException e) {
      throw new UserError("--steps: " + e.getMessage(), e);
    } catch (TooLargeForPageException e) {
      throw tooLarge(binding, e);
    }
  }

  /// Returns the error for a protocol that does not fit the page, with ways to make it smaller.
  private static UserError tooLarge(ClassBinding binding, TooLargeForPageException cause) {
    var command = binding.isSpec() ? "explore" : "check";
    return new UserError(
        "%s, start later with --steps, show only a counterexample with tern %s %s --format html, or compute each step on demand with tern serve %3$s"
            .formatted(binding.tooLarge(cause, "--set"), command, binding.arguments()),
        cause);
  }

  /// Returns the address that opens the protocol in free play, or with a task if there is a goal.
  static String address(ClassBinding binding, PageStart start) {
    return "#lesson=free"
        + parameter("model", List.of(binding.name()))
        + parameter("set", binding.settings().lines().toList())
        + parameter("steps", start.steps())
        + parameter("goal", start.goal() == null ? List.of() : List.of(start.goal().strip()));
  }

  /// Returns a parameter of the page's address, or an empty string if it has no values.
  private static String parameter(String key, List<String> values) {
    var coded = values.stream().map(it -> URLEncoder.encode(it, UTF_8));
    return values.isEmpty() ? "" : coded.collect(joining(";", "&" + key + "=", ""));
  }
}
