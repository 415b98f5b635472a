package tern.checker.userclass;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import tern.checker.bind.CommandResult;
import tern.checker.bind.Search;
import tern.checker.check.Deadline;
import tern.checker.conform.ApartFromClasses;
import tern.checker.conform.ByName;
import tern.checker.conform.Certificate;
import tern.checker.conform.Conformance;
import tern.checker.conform.Constants;
import tern.checker.conform.MismatchStory;
import tern.checker.conform.Outcome;
import tern.checker.engine.Limits;
import tern.checker.engine.Question;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TlcException;
import tern.checker.tlc.TlcJar;
import tern.checker.tlc.TlcRun;
import tern.checker.tlc.TlcSpec;
import tern.tla.UserError;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Compares the state graph of a user's class with that of its TLA+ module.
///
/// @param properties the names of the properties that both the class and the module define
record ClassConformance(ClassBinding binding, SpecFile module, List<String> properties) {
  /// Compares the state graph of a user's class with that of a TLA+ module, using TLC. Throws a
  /// [UserError] if the time runs out, or if the module's variables or actions do not match the
  /// class.
  static CommandResult run(ClassBinding binding, SpecFile module, TlcJar tlc, Duration time) {
    var deadline = Deadline.in(time);
    var shared = binding.questions().stream().filter(it -> module.defines(it.name())).toList();
    var limits = new Limits(binding.limits().states(), time, binding.limits().heap());
    var graph = Search.all(binding.name(), binding.system(), shared, limits);
    var config = Constants.config(module.path(), binding.system());
    var conformance = new Conformance<>(graph, new ByName<>(), (_, _) -> !deadline.isOver());
    var compared =
        new ClassConformance(binding, module, shared.stream().map(Question::name).toList());
    try (var isolated = ApartFromClasses.of(module.path());
        var run = TlcRun.start(tlc, new TlcSpec(isolated.module(), config), conformance)) {
      return switch (conformance.outcome(run.await().verdict())) {
        case Outcome.Equal(var certificate) -> compared.equal(certificate);
        case Outcome.Different(var mismatch, int states) -> {
          WrongSpec.rejectIfNamesDiffer(
              mismatch, binding, ClassSteps.actions(binding, graph), module);
          yield compared.different(
              MismatchStory.tell(mismatch, "class", ActionCall::toString), states);
        }
        case Outcome.Alone _, Outcome.Unfinished _ ->
            throw new UserError("the comparison ran out of time; raise the limit with --time");
      };
    } catch (TlcException e) {
      throw new UserError(module.path() + ": " + e.getMessage(), e);
    }
  }

  private CommandResult equal(Certificate it) {
    var json =
        json(it.states()).put("transitions", it.transitions()).put("graphHash", it.graphHash());
    properties.forEach(json.putArray("properties")::add);
    var agreed =
        properties.isEmpty()
            ? "No property was compared: "
                + module.name()
                + " defines none of the class's properties"
            : "In every state they agree on " + String.join(", ", new TreeSet<>(properties));
    var verdict =
        "have the same state graph: %,d states, %,d steps".formatted(it.states(), it.transitions());
    return result(true, json, verdict, List.of(agreed, "graph hash " + it.graphHash()));
  }

  private CommandResult different(List<String> explanation, int states) {
    var json = json(states);
    explanation.forEach(json.putArray("story")::add);
    return result(false, json, "differ, after %,d equal states".formatted(states), explanation);
  }

  private ObjectNode json(long states) {
    return binding.identify(JsonNodeFactory.instance.objectNode()).put("states", states);
  }

  private CommandResult result(boolean equal, ObjectNode json, String verdict, List<String> lines) {
    var text =
        "%s and %s %s\n%s"
            .formatted(binding.name(), module.name(), verdict, CommandResult.text(lines));
    return new CommandResult(
        () -> equal, _ -> text, () -> json.put("equal", equal), Optional::empty, "");
  }
}
