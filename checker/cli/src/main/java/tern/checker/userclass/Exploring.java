package tern.checker.userclass;

import java.util.List;
import tern.checker.cli.Main;
import tern.harness.Check;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.harness.Result;
import tern.tla.UserError;
import tools.jackson.databind.json.JsonMapper;

/// `explore` and `liveness`: every state of a protocol, and what it promises of them.
final class Exploring {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private Exploring() {}

  static int explore(Request request) {
    var protocol = request.protocol();
    return print(request, protocol, protocol.properties(), run(request, protocol));
  }

  /// Only the properties that speak of what comes about in the end.
  static int liveness(Request request) {
    if (request.options().matchedPositionalValue(0, List.<String>of()).size() > 1) {
      throw new UserError("name one class at a time, and no model beside it");
    }
    var protocol = request.protocol();
    var wanted =
        protocol.properties().stream()
            .filter(property -> property.kind() == Kind.EVENTUALLY)
            .toList();
    if (wanted.isEmpty()) {
      throw new UserError(
          protocol.name() + " has no liveness property: add an eventually(...) to properties()");
    }
    var names = wanted.stream().map(Property::name).toList();
    var result = run(request, protocol);
    if (!result.graph().complete()) {
      throw new UserError(protocol.name() + " was not explored to the end: give more with --time");
    }
    var violations =
        result.violations().stream()
            .filter(violation -> names.contains(violation.property()))
            .toList();
    return print(
        request, protocol, wanted, new Result<>(result.graph(), wanted.size(), violations));
  }

  private static Result<Object, Object> run(Request request, ClassBinding protocol) {
    return Check.of(protocol.system()).within(request.limits()).on(request.paper()).run();
  }

  private static int print(
      Request request,
      ClassBinding protocol,
      List<Property<Object>> properties,
      Result<Object, Object> result) {
    if (OwnPage.isWanted(request) && !result.holds()) {
      OwnPage.deliver(request, protocol, result.violations().getFirst());
      return Main.VIOLATED;
    }
    var out = request.out();
    out.println(request.json() ? json(protocol, properties, result) : result);
    out.flush();
    if (!request.json()) {
      properties.stream()
          .filter(it -> it.kind() != Kind.SOMETIMES)
          .filter(it -> result.violations().stream().anyMatch(v -> v.property().equals(it.name())))
          .findFirst()
          .ifPresent(it -> OwnPage.hint(request, protocol, it));
    }
    return result.holds() ? Main.HOLDS : Main.VIOLATED;
  }

  /// One object, with the fields that it has for Tern's own models.
  private static String json(
      ClassBinding protocol, List<Property<Object>> properties, Result<Object, Object> result) {
    var graph = result.graph();
    var json = JSON.createObjectNode().put("model", protocol.name());
    var set = json.putObject("set");
    protocol.set().forEach(set::put);
    json.put("complete", graph.complete());
    json.putObject("kernel")
        .put("distinct", graph.size())
        .put("transitions", graph.transitions())
        .put("depth", graph.depth());
    var actions = json.putObject("actions");
    graph.actionCounts().forEach(actions::put);
    var violated = result.violations().stream().map(violation -> violation.property()).toList();
    var list = json.putArray("properties");
    for (var property : properties) {
      list.addObject()
          .put("name", property.name())
          .put("kind", property.kind().toString())
          .put("holds", !violated.contains(property.name()));
    }
    var violations = json.putArray("violations");
    for (var violation : result.violations()) {
      var object = violations.addObject().put("property", violation.property());
      object.put("what", violation.what()).put("steps", violation.path().length());
      if (!violation.cycle().isEmpty()) {
        object.put("repeated", violation.cycle().size());
      }
      var trace = object.putArray("trace");
      violation.path().steps().forEach(step -> trace.add(ClassSteps.json(step.event())));
      violation.cycle().forEach(step -> trace.add(ClassSteps.json(step.event())));
    }
    return JSON.writeValueAsString(json);
  }
}
