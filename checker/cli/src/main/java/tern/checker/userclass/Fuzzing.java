package tern.checker.userclass;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import tern.checker.cli.FuzzOptions;
import tern.checker.cli.Main;
import tern.checker.engine.Path;
import tern.checker.engine.Step;
import tern.checker.engine.fuzz.Plan;
import tern.harness.Fault;
import tern.harness.Fuzz;
import tern.harness.FuzzResult;
import tern.harness.Schedule;
import tern.harness.Unreliable;
import tern.tla.OutputFile;
import tern.tla.Progress;
import tern.tla.UserError;
import tern.tla.trace.NdjsonTrace;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// `fuzz`: random walks of a protocol.
final class Fuzzing {
  private Fuzzing() {}

  static int fuzz(Request request) {
    if (request.options().matchedPositionalValue(0, List.<String>of()).size() > 1) {
      throw new UserError("name one class at a time, and nothing beside it");
    }
    var options =
        (FuzzOptions)
            Objects.requireNonNull(request.options().commandSpec().mixins().get(FuzzOptions.NAME))
                .userObject();
    var protocol = request.protocol();
    var faults = options.faults().toArray(Fault[]::new);
    return FuzzOptions.withCorpus(() ->
        faults.length == 0
            ? run(request, options, protocol, Fuzz.of(protocol.system()))
            : run(
                request, options, protocol, Fuzz.of(Unreliable.of(protocol.system(), 1, faults))));
  }

  private static <E> int run(
      Request request, FuzzOptions options, ClassBinding protocol, Fuzz<Object, E> fuzz) {
    var plan = options.plan(1, Plan.STEPS);
    var output = options.output();
    fuzz.seed(plan.seed())
        .events(plan.events())
        .time(plan.time())
        .threads(plan.threads())
        .steps(plan.steps())
        .strategy(plan.strategy());
    options.corpus(protocol.name(), List.of(protocol.set())).ifPresent(fuzz::corpus);
    FuzzResult<Object, E> result;
    try (var progress = new Progress()) {
      fuzz.progress(events ->
          progress.show(() -> "--random-seed %d: %,d events".formatted(plan.seed(), events)));
      result = (options.untilFirst() ? fuzz.untilFirst() : fuzz).run();
    }
    request.out().println(options.json() ? json(protocol, result) : result);
    request.out().flush();
    output.ifPresent(directory ->
        result
            .violations()
            .forEach((name, schedule) -> {
              var file = FuzzOptions.fileName(protocol.simpleName(), name);
              OutputFile.write(directory.resolve(file + ".txt"), schedule.toString());
              if (options.faults().isEmpty()) {
                OutputFile.write(
                    directory.resolve(file + ".ndjson"),
                    NdjsonTrace.write(
                        protocol.head(),
                        protocol.behaviour(path(schedule)),
                        protocol.mayBeginElsewhere()));
              }
            }));
    return result.holds() ? Main.HOLDS : Main.VIOLATED;
  }

  private static Path<Object, Object> path(Schedule<Object, ?> schedule) {
    var states = schedule.states();
    return new Path<>(
        states.getFirst(),
        IntStream.range(1, states.size())
            .mapToObj(i -> new Step<Object, Object>(schedule.events().get(i - 1), states.get(i)))
            .toList());
  }

  private static ObjectNode json(ClassBinding protocol, FuzzResult<Object, ?> result) {
    var json =
        JsonNodeFactory.instance
            .objectNode()
            .put("model", protocol.name())
            .put("randomSeed", result.seed())
            .put("events", result.events());
    protocol.set().forEach(json.putObject("set")::put);
    result.unreached().forEach(json.putArray("unreached")::add);
    var violations = json.putArray("violations");
    result
        .violations()
        .forEach((name, schedule) -> {
          var trace =
              violations
                  .addObject()
                  .put("property", name)
                  .put("steps", schedule.events().size())
                  .putArray("trace");
          schedule
              .events()
              .forEach(event ->
                  trace.add(
                      ClassSteps.json(
                          event instanceof Unreliable.OfProtocol<?>(var own, _) ? own : event)));
        });
    return json;
  }
}
