package tern.checker.userclass;

import static java.util.stream.Collectors.toCollection;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import tern.checker.cli.Main;
import tern.checker.conform.ApartFromClasses;
import tern.checker.conform.ByName;
import tern.checker.conform.Certificate;
import tern.checker.conform.Conformance;
import tern.checker.conform.Constants;
import tern.checker.conform.MismatchStory;
import tern.checker.conform.Outcome;
import tern.checker.engine.Question;
import tern.checker.engine.StateGraph;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TlcException;
import tern.checker.tlc.TlcJar;
import tern.checker.tlc.TlcRun;
import tern.checker.tlc.TlcSpec;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.tla.UserError;
import tools.jackson.databind.json.JsonMapper;

/// `conform`: whether a protocol and its TLA+ module have the same state graph.
final class Conforming {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private final Request request;
  private final ClassBinding protocol;
  private final SpecFile module;
  private final List<Property<Object>> properties;
  private final StateGraph<Object, Object> graph;

  private Conforming(Request request, ClassBinding protocol, SpecFile module) {
    this.request = request;
    this.protocol = protocol;
    this.module = module;
    this.properties =
        protocol.properties().stream()
            .filter(it -> it.kind() != Kind.EVENTUALLY && module.defines(it.name()))
            .toList();
    this.graph =
        request.explore(
            protocol.name(),
            protocol.system(),
            properties.stream()
                .map(it ->
                    Question.<Object, Object>ofState(it.name(), Question.Kind.INVARIANT, it.test()))
                .toList());
  }

  static int conform(Request request) {
    Path given = request.options().matchedOptionValue(OwnCommands.SPEC, null);
    var protocol = request.protocol();
    var conforming = new Conforming(request, protocol, SpecFile.of(protocol, given));
    return conforming.print(conforming.compare());
  }

  private Outcome compare() {
    long begin = System.nanoTime();
    Duration time = request.options().matchedOptionValue("--time", Duration.ofDays(1));
    Path jar = request.options().matchedOptionValue("--tlc", null);
    var config = Constants.config(module.path(), protocol.system());
    var conformance =
        new Conformance<>(
            graph, new ByName<>(), (_, _) -> System.nanoTime() - begin < time.toNanos());
    var tlc = jar == null ? TlcJar.bundled() : TlcJar.at(jar);
    try (var apart = ApartFromClasses.of(module.path());
        var run = TlcRun.start(tlc, new TlcSpec(apart.module(), config), conformance)) {
      return conformance.outcome(run.await().verdict());
    } catch (TlcException e) {
      throw new UserError(module.path() + ": " + e.getMessage(), e);
    }
  }

  private int print(Outcome outcome) {
    var out = request.out();
    switch (outcome) {
      case Outcome.Equal(var certificate) -> {
        if (request.json()) {
          out.println(json(certificate));
        } else {
          lines(certificate).forEach(out::println);
        }
      }
      case Outcome.Different(var mismatch, int states) -> {
        WrongSpec.refuse(mismatch, protocol, ClassSteps.actions(protocol, graph), module);
        var story = MismatchStory.tell(mismatch, "class", ActionCall::toString);
        if (request.json()) {
          var json = JSON.createObjectNode().put("model", protocol.name()).put("states", states);
          var lines = json.putArray("story");
          story.forEach(lines::add);
          out.println(json.put("equal", false));
        } else {
          out.println(
              "%s and %s differ, after %,d equal states"
                  .formatted(protocol.name(), module.name(), states));
          story.forEach(out::println);
        }
      }
      case Outcome.Alone _, Outcome.Unfinished _ ->
          throw new UserError("it did not end in time: give more with --time");
    }
    out.flush();
    return outcome instanceof Outcome.Equal ? Main.HOLDS : Main.VIOLATED;
  }

  private List<String> lines(Certificate certificate) {
    var names = properties.stream().map(Property::name).collect(toCollection(TreeSet::new));
    return List.of(
        "%s and %s have the same state graph: %,d states, %,d steps"
            .formatted(
                protocol.name(), module.name(), certificate.states(), certificate.transitions()),
        names.isEmpty()
            ? "No property was compared: " + module.name() + " defines none of the same name"
            : "In every state they agree on " + String.join(", ", names),
        "graph hash " + certificate.graphHash());
  }

  private String json(Certificate certificate) {
    var json =
        JSON.createObjectNode()
            .put("model", protocol.name())
            .put("states", certificate.states())
            .put("transitions", certificate.transitions())
            .put("graphHash", certificate.graphHash());
    var names = json.putArray("properties");
    properties.forEach(property -> names.add(property.name()));
    return JSON.writeValueAsString(json.put("equal", true));
  }
}
