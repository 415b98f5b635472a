package tern.cli.oracle;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import tern.cli.oracle.Machine.Action;
import tern.cli.oracle.Machine.Edge;

/// Prints one action of a [Machine] as TLA+, in a random style. The action's input is `x`, and its
/// result `r`.
final class ActionText {
  /// The helpers that the actions share. `Go` is defined elsewhere.
  static final String HELPERS =
      """
      Stay == UNCHANGED vars
      Reply(r, v, t) == r = v /\\ Go(t)
      Jump(t) == Go(t)
      When(c, t) == c /\\ Go(t)
      """;

  private final Machine machine;
  private final Action action;
  private final ActionStyle style;
  private final RandomGenerator random;
  private boolean onlyListsCalls;

  ActionText(Machine machine, Action action, ActionStyle style, RandomGenerator random) {
    this.machine = machine;
    this.action = action;
    this.style = style;
    this.random = random;
  }

  /// Returns an operator's name with the parameters of an action, such as `Get(x, r)`.
  static String call(String name, Action action) {
    return ActionStyle.PLAIN.head(name, action);
  }

  /// Whether the [#definition] is a mere list of calls, which Tern may take for a part of `Next`.
  boolean onlyListsCalls() {
    return onlyListsCalls;
  }

  String definition() {
    var body = body();
    var inputs = MachineSpec.values(random);
    var head = style.head(action.name(), action) + " == ";
    return switch (style) {
      case CHOOSING -> head + "\\E x \\in %s : (%s) /\\ at' >= 0".formatted(inputs, body);
      case CHOOSING_IN_HELPER -> {
        var helper = style.head("Pick" + action, action);
        yield "%s == \\E x \\in %s : (%s)\n%sat >= 0 /\\ %1$s"
            .formatted(helper, inputs, body, head);
      }
      case OPERATOR_ARGUMENTS -> head + "F(at) \\in S /\\ (" + body + ")";
      case REPLACED -> head + "at' = 9 /\\ box' = box\n" + plainDefinition("MC" + action, body);
      default -> plainDefinition(action.name(), body);
    };
  }

  private String plainDefinition(String name, String body) {
    var own = call("Do" + action, action);
    var head = call(name, action) + " == ";
    return switch (random.nextInt(6)) {
      case 0 -> own + " == " + body + "\n" + head + own;
      case 1 -> head + "LET Local == " + body + " IN Local";
      case 2 -> head + "/\\ (" + body + ")";
      default -> head + body;
    };
  }

  private String body() {
    var edges = machine.edges().keySet().stream().filter(it -> it.action() == action).toList();
    for (var it : machine.delegations()) {
      if (it.action() == action) {
        var target = call(it.target().name(), action);
        var others = edges.stream().filter(edge -> !it.states().contains(edge.from())).toList();
        return it.states().size() == machine.states().size()
            ? target
            : "IF at \\in %s THEN %s ELSE (%s)"
                .formatted(MachineSpec.set(it.states()), target, choice(others));
      }
    }
    return choice(edges);
  }

  private String choice(List<Edge> edges) {
    if (edges.isEmpty()) {
      return "at < 0 /\\ " + Machine.pick(List.of("Stay", "Go(0)", "UNCHANGED vars"), random);
    }
    int form = random.nextInt(5);
    // Without parameters, a list of calls may also have guards.
    onlyListsCalls = form > 2 || (form == 2 && !style.head("", action).contains("("));
    return switch (form) {
      case 0 ->
          edges.stream()
              .map(it -> "IF %s THEN (%s) ELSE ".formatted(guard(it), effect(it)))
              .collect(joining("", "", "FALSE"));
      case 1 ->
          edges.stream()
              .map(it -> "%s -> (%s) [] ".formatted(guard(it), effect(it)))
              .collect(joining("", "CASE ", "OTHER -> FALSE"));
      case 2 ->
          edges.stream()
              .map(it -> "(%s /\\ %s)".formatted(guard(it), effect(it)))
              .collect(joining(" \\/ "));
      case 3 ->
          edges.stream()
              .map(it -> "When(%s, %s)".formatted(guardWithResult(it), machine.outcome(it).to()))
              .collect(joining(" \\/ "));
      default ->
          edges.stream()
              .map(it -> "(%s /\\ t = %s)".formatted(guardWithResult(it), machine.outcome(it).to()))
              .collect(
                  joining(" \\/ ", "\\E u \\in {t \\in 0..3 : ", "} : \\E w \\in {u} : Go(w)"));
    };
  }

  private String guard(Edge edge) {
    return "at = " + edge.from() + (action.hasInput ? " /\\ x = " + edge.input() : "");
  }

  private String guardWithResult(Edge edge) {
    return guard(edge) + (action.hasResult ? " /\\ r = " + machine.outcome(edge).result() : "");
  }

  private String effect(Edge edge) {
    var outcome = machine.outcome(edge);
    if (action.hasResult && random.nextInt(3) > 0) {
      return "Reply(r, %s, %s)".formatted(outcome.result(), outcome.to());
    }
    var ways = new ArrayList<>(List.of("Go(%s)", "Jump(%s)", "at' = %s /\\ box' = Boxes[%s + 1]"));
    ways.addAll(
        outcome.to() == edge.from() ? List.of("Stay", "Stay", "UNCHANGED vars") : List.of());
    return (action.hasResult ? "r = " + outcome.result() + " /\\ " : "")
        + Machine.pick(ways, random).replace("%s", "" + outcome.to());
  }
}
