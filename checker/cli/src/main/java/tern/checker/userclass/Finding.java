package tern.checker.userclass;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import tern.checker.cli.Main;
import tern.checker.conform.ByName;
import tern.checker.engine.ExploreProgress;
import tern.checker.engine.Explorer;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
import tern.checker.page.PageHint;
import tern.harness.OneLine;
import tern.harness.Walk;
import tern.tla.OutputFile;
import tern.tla.UserError;
import tern.tla.trace.NdjsonTrace;
import tern.words.why.Ending;
import tools.jackson.databind.json.JsonMapper;

/// `find`: the shortest trace to a state that a predicate is true of.
final class Finding {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private Finding() {}

  static int find(Request request) {
    var protocol = request.protocol();
    var words = request.options().matchedPositionalValue(1, List.<String>of());
    var text = String.join(" ", words);
    var goal = goal(protocol, text);
    var graph = search(request, protocol, goal);
    var found = graph.witness(0);
    if (found.isEmpty() && !graph.complete()) {
      throw new UserError(
          "%s: no such state among the first %,d, and there are more"
              .formatted(protocol.name(), graph.expanded()));
    }
    var out = request.out();
    if (request.json()) {
      out.println(json(protocol, graph));
    } else if (found.isEmpty()) {
      out.println(
          "not reachable in %s: %,d states, complete".formatted(protocol.name(), graph.size()));
    } else {
      var walk = Walk.along(protocol.system(), found.get());
      int steps = found.get().length();
      var headline =
          "Found, %d step%s from the start: %s"
              .formatted(steps, steps == 1 ? "" : "s", OneLine.of(text));
      if (OwnPage.isWanted(request)) {
        OwnPage.deliver(request, protocol, walk, -1, new Ending(false, headline));
      } else {
        out.print(walk.diagram(-1, request.paper()));
        out.println(headline);
        PageHint.again(request.options().commandSpec());
      }
    }
    out.flush();
    Path trace = request.options().matchedOptionValue("--trace", null);
    if (trace != null && found.isPresent()) {
      OutputFile.write(
          trace,
          NdjsonTrace.write(
              protocol.head(), ClassSteps.behaviour(found.get()), protocol.mayBeginElsewhere()));
    }
    return found.isPresent() ? Main.HOLDS : Main.VIOLATED;
  }

  private static Predicate<Object> goal(ClassBinding protocol, String text) {
    var properties = new HashMap<String, Predicate<Object>>();
    protocol.properties().forEach(property -> properties.put(property.name(), property.test()));
    var initial = protocol.initial();
    var variables =
        initial instanceof Record state
            ? new ByName<Object, Object>().fields(state).keySet()
            : Set.<String>of();
    var predicate = PredicateParser.parse(text, variables, Map.copyOf(properties));
    return state -> predicate.test(new StateView(state));
  }

  private static StateGraph<Object, Object> search(
      Request request, ClassBinding protocol, Predicate<Object> goal) {
    var question = Question.<Object, Object>ofState("found", Question.Kind.REACH, goal);
    return new Explorer(Request.threads())
        .search(protocol.system(), question, request.limits(), ExploreProgress.NONE);
  }

  private static String json(ClassBinding protocol, StateGraph<Object, Object> graph) {
    var found = graph.witness(0);
    var json =
        JSON.createObjectNode()
            .put("model", protocol.name())
            .put("found", found.isPresent())
            .put("states", graph.expanded());
    found.ifPresent(path -> {
      var trace = json.put("steps", path.length()).putArray("trace");
      path.steps().forEach(step -> trace.add(ClassSteps.json(step.event())));
    });
    return JSON.writeValueAsString(json);
  }
}
