package tern.ceph.trace.format;

import java.util.List;
import java.util.stream.Collectors;
import tern.ceph.codec.ModelCodec;
import tern.checker.value.Value;
import tern.engine.text.Shell;
import tern.tla.config.Config;
import tern.tla.config.Config.Behaviours.Specification;
import tern.tla.trace.NamedCall;
import tern.tla.trace.ValuePath;

/// Writes a TLA+ module that allows the spec to take only the steps of one trace. With that module,
/// TLC can check the trace independently of the Java kernel.
public final class TraceModule {
  private static final int WIDTH = 77;

  private TraceModule() {}

  /// Returns the text of the module. The file must be named after the module.
  static String module(String name, ExplainedTrace trace) {
    TraceGoal goal = TraceGoal.of(trace);
    StringBuilder text = new StringBuilder();
    text.append(rule(name)).append('\n').append(header(name, trace, goal));
    text.append("EXTENDS ").append(goal.extended()).append("\n\n");
    Config config = trace.config();
    String definitions = config == null ? "" : config.definitions();
    text.append(definitions).append(definitions.isEmpty() ? "" : "\n");
    text.append("VARIABLE traceStep\n\n");
    text.append("TraceInit == Init /\\ traceStep = 0\n\nTraceNext ==\n");
    appendSteps(text, trace.behaviour(), goal.continuation());
    text.append("\nTraceSpec == TraceInit /\\ [][TraceNext]_<<vars, traceStep>>\n");
    if (!goal.definitions().isEmpty()) {
      text.append('\n').append(goal.definitions());
    }
    return text.append("=".repeat(WIDTH)).append('\n').toString();
  }

  private static void appendSteps(
      StringBuilder text, ValuePath behaviour, TraceGoal.Continuation continuation) {
    List<ValuePath.Move> moves = behaviour.moves();
    for (int i = 0; i < moves.size(); i++) {
      boolean closes = continuation == TraceGoal.Continuation.REPEATS && i == moves.size() - 1;
      NamedCall call = moves.get(i).call();
      appendStep(text, i, closes ? behaviour.stem() : i + 1, call == null ? "TRUE" : tla(call));
    }
    if (continuation == TraceGoal.Continuation.FREELY) {
      appendStep(text, moves.size(), moves.size(), "Next");
    } else if (moves.isEmpty()) {
      text.append("    FALSE /\\ UNCHANGED <<vars, traceStep>>\n");
    }
  }

  private static void appendStep(StringBuilder text, int from, int to, String action) {
    text.append("    \\/ traceStep = %s /\\ traceStep' = %s /\\ %s\n".formatted(from, to, action));
  }

  /// Returns the TLC configuration for the generated module that replays the trace.
  public static String configuration(Config config, ExplainedTrace trace) {
    TraceGoal goal = TraceGoal.of(trace);
    return config
        .over(new Specification("TraceSpec"))
        .checking(goal.invariants(), goal.properties())
        .withoutDefaults(ModelCodec.DEFAULTS)
        .text();
  }

  private static String rule(String name) {
    String title = " MODULE " + name + " ";
    int left = Math.max(4, (WIDTH - title.length()) / 2);
    return "-".repeat(left) + title + "-".repeat(Math.max(4, WIDTH - title.length() - left));
  }

  private static String header(String name, ExplainedTrace trace, TraceGoal goal) {
    return """
    (* %s: %s steps, %s. To replay them with TLC, run

           java -DTLA-Library=spec -cp tla2tools.jar tlc2.TLC -deadlock %s-config %s %s

       where spec is the directory of Migration.tla. %s *)
    """
        .formatted(
            comment(trace.title()),
            trace.behaviour().moves().size(),
            goal.continuation() == TraceGoal.Continuation.FREELY
                ? "followed by any steps of the spec"
                : "and no others",
            goal.options(),
            Shell.quoted(name + ".cfg"),
            Shell.quoted(name + ".tla"),
            goal.report().replace("\n", "\n   "));
  }

  /// Escapes text so that it can neither close a TLA+ comment nor open a nested one.
  private static String comment(String text) {
    return text.replaceAll("\\p{Cntrl}+", " ").replaceAll("(?<=\\()(?=\\*)|(?<=\\*)(?=\\))", " ");
  }

  /// Formats a call in TLA+ syntax, such as `HandleMdsMap(0, 1)`.
  private static String tla(NamedCall call) {
    return call.parameters().isEmpty()
        ? call.action()
        : call.parameters().values().stream()
            .map(Value::toString)
            .collect(Collectors.joining(", ", call.action() + "(", ")"));
  }
}
