package tern.checker.userclass;

import java.util.List;
import java.util.TreeMap;
import tern.checker.cli.Main;
import tern.checker.diff.DiffReport;
import tern.checker.engine.Path;
import tern.checker.engine.StateGraph;
import tern.checker.engine.diff.Change;
import tern.checker.engine.diff.GraphDiff;
import tern.checker.value.Diff;
import tern.checker.value.Value;
import tern.harness.Walk;
import tern.tla.UserError;
import tern.tla.trace.Behaviour;
import tern.tla.trace.Call;
import tern.tla.trace.TraceHead;

/// `diff`: how two versions of a protocol differ, or one with different components.
final class Diffing {
  private final Request request;
  private final Side left;
  private final Side right;

  /// One of the two.
  ///
  /// @param name what tells it from the other
  private record Side(String name, ClassBinding protocol) {}

  private Diffing(Request request, Side left, Side right) {
    this.request = request;
    this.left = left;
    this.right = right;
  }

  static int diff(Request request) {
    var words = request.options().matchedPositionalValue(0, List.<String>of());
    if (words.size() == 2 && words.stream().allMatch(request::isClass)) {
      return new Diffing(request, version(request, words.get(0)), version(request, words.get(1)))
          .print("the protocol");
    }
    if (words.size() == 3 && words.subList(1, 3).stream().allMatch(word -> word.contains("="))) {
      return new Diffing(request, variant(request, words.get(1)), variant(request, words.get(2)))
          .print(request.name());
    }
    throw new UserError(
        "expected two classes, or a class and twice its components, such as org.example.Commit managers=2 managers=3");
  }

  private static Side version(Request request, String word) {
    return new Side(word, new Request(word, request.options()).protocol());
  }

  /// @param word `NAME=VALUE`, several with commas between them
  private static Side variant(Request request, String word) {
    var components = new TreeMap<String, String>();
    for (var change : word.split(",", -1)) {
      TraceHead.addChange(components, change);
    }
    return new Side(word, request.protocolWith(components));
  }

  private int print(String model) {
    var diff = GraphDiff.of(explore(left), explore(right));
    var report = new DiffReport<>(model, left.name(), right.name(), diff);
    var out = request.out();
    if (request.json()) {
      out.println(report.json(Diffing::behaviour));
    } else {
      report.lines().forEach(out::println);
      diff.changes()
          .forEach(change -> out.print("\n" + report.title(change) + "\n" + text(change)));
    }
    out.flush();
    return diff.equal() ? Main.HOLDS : Main.VIOLATED;
  }

  private StateGraph<Value, Call> explore(Side side) {
    var name = side.protocol().name();
    var graph = request.explore(name, side.protocol().system(), List.of());
    return request.explore(name, TranslatedGraph.of(graph), List.of());
  }

  private static Behaviour behaviour(Path<Value, Call> path) {
    return new Behaviour(
        path.initial(),
        path.steps().stream().map(step -> new Behaviour.Move(step.event(), step.next())).toList());
  }

  private String text(Change<Value, Call> change) {
    var under = change.kind() == Change.Kind.NEW ? right : left;
    var text = new StringBuilder();
    text.append(
        Walk.along(
                under.protocol().system(),
                ClassMachine.path(under.protocol(), behaviour(change.way())))
            .diagram(-1, request.paper()));
    change
        .instead()
        .ifPresent(instead -> {
          text.append("Under %s instead:%n".formatted(right.name()));
          Diff.between(change.way().last(), instead.next())
              .forEach(it ->
                  text.append(
                      "  • %s: %s%n"
                          .formatted(it.path(), it.right() == null ? "nothing" : it.right())));
        });
    return text.toString();
  }
}
