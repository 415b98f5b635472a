package tern.checker.userclass;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tern.checker.cli.Main;
import tern.checker.page.PageHint;
import tern.checker.value.Difference;
import tern.harness.Plain;
import tern.harness.Property.Kind;
import tern.tla.UserError;
import tern.tla.trace.BadTrace;
import tern.tla.trace.Behaviour;
import tern.tla.trace.Replay;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceReader;
import tern.tla.trace.TraceSpec;
import tern.words.why.Ending;
import tools.jackson.databind.json.JsonMapper;

/// `replay` and `explain`: a trace that TLC or Tern has written, taken step by step.
final class Replaying {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final int MOST = 20;

  private Replaying() {}

  static int replay(Request request) {
    var out = request.out();
    boolean agree = true;
    var files = request.options().matchedPositionalValue(0, List.<Path>of());
    if (OwnPage.isWanted(request) && files.size() > 1) {
      throw new UserError("--format and --output are for one trace: name one file");
    }
    for (var file : files) {
      var protocol = protocol(request, file);
      var trace = read(file, protocol);
      var outcome = run(trace, protocol);
      agree &= outcome instanceof Replay.Agreement;
      if (request.json()) {
        out.println(json(protocol, trace, outcome));
      } else if (OwnPage.isWanted(request)) {
        show(request, protocol, trace, outcome);
      } else {
        lines(protocol, trace, outcome).stream().map(Plain::of).forEach(out::println);
      }
    }
    out.flush();
    return agree ? Main.HOLDS : Main.VIOLATED;
  }

  static int explain(Request request) {
    Path file = request.options().matchedPositionalValue(0, Path.of(""));
    var protocol = protocol(request, file);
    var trace = read(file, protocol);
    switch (run(trace, protocol)) {
      case Replay.Agreement agreement -> show(request, protocol, trace, agreement);
      case Replay.Divergence divergence ->
          throw new UserError(
              "%s:%d: step %d is not one of %s: %s (tern replay shows more)"
                  .formatted(
                      trace.file(),
                      divergence.line(),
                      divergence.step(),
                      protocol.name(),
                      divergence.what()));
    }
    return Main.HOLDS;
  }

  /// The steps that are the protocol's, as a diagram or as a page.
  private static void show(
      Request request, ClassBinding protocol, Trace trace, Replay.Outcome outcome) {
    var walk = ClassMachine.walk(protocol, outcome.behaviour());
    int repeated = outcome.behaviour().withoutStuttering().repeated().orElse(-1);
    var broken =
        protocol.properties().stream()
            .filter(it -> it.kind() == Kind.ALWAYS && !it.test().test(walk.state()))
            .map(it -> "✗ " + it.name() + " does not hold at the end")
            .toList();
    if (OwnPage.isWanted(request)) {
      var ending =
          outcome instanceof Replay.Divergence divergence
              ? Ending.of(trace, divergence)
              : new Ending(!broken.isEmpty(), String.join(" ", broken));
      OwnPage.deliver(request, protocol, walk, repeated, ending);
      return;
    }
    var out = request.out();
    out.print(walk.diagram(repeated, request.paper()));
    broken.forEach(out::println);
    out.flush();
    if (!broken.isEmpty()) {
      PageHint.again(request.options().commandSpec());
    }
  }

  /// The protocol that a trace is of, with the values that its head may say.
  private static ClassBinding protocol(Request request, Path file) {
    return request.protocolOf(read(file, new TraceSpec(Map.of(), _ -> true)).head());
  }

  private static Trace read(Path file, TraceSpec spec) {
    try {
      return TraceReader.read(file, spec);
    } catch (BadTrace e) {
      throw new UserError(String.valueOf(e.getMessage()), e);
    }
  }

  private static Trace read(Path file, ClassBinding protocol) {
    var initial = ClassSteps.state(protocol.initial());
    var actions = ClassSteps.actions(protocol);
    var forms = Forms.of(protocol.initial().getClass());
    var trace = read(file, new TraceSpec(forms, actions::contains));
    for (var step : trace.steps()) {
      var state = step.state();
      if (state != null && !WrongSpec.names(state).equals(WrongSpec.names(initial))) {
        throw new UserError(
            "%s: no state of %s: the variables are %s, not %s"
                .formatted(
                    trace.place(step),
                    protocol.name(),
                    String.join(", ", WrongSpec.names(state)),
                    String.join(", ", WrongSpec.names(initial))));
      }
    }
    return trace;
  }

  private static Replay.Outcome run(Trace trace, ClassBinding protocol) {
    return Replay.run(trace, new ClassMachine(protocol, trace.steps().getFirst().state()));
  }

  private static List<String> lines(ClassBinding protocol, Trace trace, Replay.Outcome outcome) {
    return switch (outcome) {
      case Replay.Agreement(Behaviour behaviour) ->
          List.of(
              "%s: %s, %d step%s, all of them the protocol's"
                  .formatted(
                      trace.file(),
                      protocol.name(),
                      behaviour.moves().size(),
                      behaviour.moves().size() == 1 ? "" : "s"));
      case Replay.Divergence divergence -> {
        var lines = new ArrayList<String>();
        lines.add(
            "%s:%d: %s, step %d: %s"
                .formatted(
                    trace.file(),
                    divergence.line(),
                    protocol.name(),
                    divergence.step(),
                    divergence.what()));
        var differences = divergence.differences();
        differences.stream().limit(MOST).map(Replaying::line).forEach(lines::add);
        if (differences.size() > MOST) {
          lines.add("  ... and " + (differences.size() - MOST) + " more");
        }
        yield lines;
      }
    };
  }

  private static String line(Difference difference) {
    return "  %s: expected %s, got %s"
        .formatted(
            difference.path().isEmpty() ? "the state" : difference.path(),
            difference.left() == null ? "nothing" : difference.left(),
            difference.right() == null ? "nothing" : difference.right());
  }

  private static String json(ClassBinding protocol, Trace trace, Replay.Outcome outcome) {
    var json =
        JSON.createObjectNode()
            .put("file", trace.file())
            .put("model", protocol.name())
            .put("agrees", outcome instanceof Replay.Agreement)
            .put("steps", outcome.behaviour().moves().size());
    if (outcome instanceof Replay.Divergence divergence) {
      json.put("line", divergence.line()).put("step", divergence.step());
      var differences = json.put("what", divergence.what()).putArray("differences");
      for (var difference : divergence.differences()) {
        differences
            .addObject()
            .put("path", difference.path())
            .put("expected", String.valueOf(difference.left()))
            .put("got", String.valueOf(difference.right()));
      }
    }
    return JSON.writeValueAsString(json);
  }
}
