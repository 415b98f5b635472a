package tern.binding.user;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.net.URLEncoder;
import java.util.List;
import tern.binding.PageStart;
import tern.binding.TraceView;
import tern.engine.serve.PageGraph;
import tern.engine.serve.StepNotEnabledException;
import tern.engine.serve.TooLargeForPageException;
import tern.support.UserError;
import tools.jackson.databind.node.ObjectNode;

/// The browser page for a user's protocol: its heading, its graph, and the address to open.
public final class UserPage {
  private UserPage() {}

  static ObjectNode data(UserBinding binding, PageStart start) {
    var graph = new PageGraph<>(binding.system());
    var goal = start.goal();
    try {
      if (goal != null) {
        graph.addGoal(goal.strip(), new UserPredicate(binding, goal));
      }
      var address = address(binding, new PageStart(graph.addStart(start.steps()), goal));
      if (goal != null) {
        start.requireTask(graph.shortestPath(start.steps(), goal.strip()).map(List::size));
      }
      var json = graph.json(binding.name(), settings(binding));
      return TraceView.pageData(heading(binding), json).put("open", address);
    } catch (StepNotEnabledException e) {
      throw new UserError("--steps: " + e.getMessage(), e);
    } catch (TooLargeForPageException e) {
      throw tooLarge(binding, e);
    }
  }

  /// Returns the protocol's name on the page: the name as given, without its package.
  static String heading(UserBinding binding) {
    return binding.spec().isPresent() ? binding.simpleName() : shortName(binding.name());
  }

  /// Returns the name of a class or file without its package, directory and extension.
  public static String shortName(String name) {
    return name.replaceFirst("(?i)\\.(java|tla)$", "").replaceFirst(".*[.$/]", "");
  }

  /// Returns the values from `--set` in the page's format, which has a line for each `NAME=VALUE`.
  public static String settings(UserBinding binding) {
    return binding.set().entrySet().stream().map(Object::toString).collect(joining("\n"));
  }

  /// Says that the protocol does not fit the page, and names the values that `option` can change.
  public static String tooLargeMessage(
      UserBinding binding, TooLargeForPageException cause, String option) {
    var values = binding.constants();
    var advice =
        values.isEmpty()
            ? "make it smaller or bound it"
            : "limit any counter or retry that has no bound, choose smaller values with %s (it has %s)"
                .formatted(option, String.join(", ", values));
    return "%s is too large for the page: %s; %s"
        .formatted(binding.name(), cause.getMessage(), advice);
  }

  /// Returns the error for a protocol that does not fit the page, with ways to make it smaller.
  private static UserError tooLarge(UserBinding binding, TooLargeForPageException cause) {
    var command = binding.spec().isPresent() ? "explore" : "check";
    return new UserError(
        "%s, start later with --steps, show only a counterexample with tern %s %s --format html, or compute each step on demand with tern serve %3$s"
            .formatted(tooLargeMessage(binding, cause, "--set"), command, binding.arguments()),
        cause);
  }

  /// Returns the address that opens the protocol in free play, or with a task if there is a goal.
  static String address(UserBinding binding, PageStart start) {
    return "#lesson=free"
        + parameter("model", List.of(binding.name()))
        + parameter("set", settings(binding).lines().toList())
        + parameter("steps", start.steps())
        + parameter("goal", start.goal() == null ? List.of() : List.of(start.goal().strip()));
  }

  /// Returns a parameter of the page's address, or an empty string if it has no values.
  private static String parameter(String key, List<String> values) {
    var coded = values.stream().map(it -> URLEncoder.encode(it, UTF_8));
    return values.isEmpty() ? "" : coded.collect(joining(";", "&" + key + "=", ""));
  }
}
