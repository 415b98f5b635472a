package tern.checker.binding.userclass;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.net.URLEncoder;
import java.util.List;
import tern.checker.binding.PageStart;
import tern.checker.binding.TraceView;
import tern.harness.page.PageGraph;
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
        graph.goal(goal.strip(), binding.situation(goal));
      }
      var address = address(binding, new PageStart(graph.start(start.steps()), goal));
      if (goal != null) {
        start.requireTask(graph.way(start.steps(), goal.strip()).map(List::size));
      }
      var json = graph.json(binding.name(), binding.settings());
      return TraceView.pageData(binding.heading(), json).put("open", address);
    } catch (PageGraph.NotEnabled e) {
      throw new UserError("--steps: " + e.getMessage(), e);
    } catch (PageGraph.TooLarge e) {
      throw binding.tooLarge(e);
    }
  }

  /// Returns the address that opens the protocol in free play, or with a task if there is a goal.
  static String address(ClassBinding binding, PageStart start) {
    return "#lesson=free"
        + word("model", List.of(binding.name()))
        + word("set", binding.settings().lines().toList())
        + word("steps", start.steps())
        + word("goal", start.goal() == null ? List.of() : List.of(start.goal().strip()));
  }

  /// Returns a part of the page's address.
  private static String word(String key, List<String> values) {
    var coded = values.stream().map(it -> URLEncoder.encode(it, UTF_8));
    return values.isEmpty() ? "" : coded.collect(joining(";", "&" + key + "=", ""));
  }
}
