package tern.spec;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.engine.text.Text;
import tern.spec.DriverClass.Command;
import tern.support.Suggestions;
import tern.support.UserError;
import tern.tla.tlc.NamedStep;
import tern.tla.trace.Fields;

/// Chooses the call of a driver's method that performs a step of the spec. A method that does not
/// fit causes a [UserError]. This class is thread-safe.
final class CommandMatcher {
  private static final int MAX_CACHED_CALLS = 10_000;

  private final Class<?> type;
  private final DriverMethods methods;
  private final List<Method> lifecycle;
  private final Spec.Source source;
  private final LazyGraph graph;

  /// The commands of recent calls, whose parameters are known to fit.
  private final Map<ActionCall, Command> cache = new ConcurrentHashMap<>();

  /// Creates a matcher.
  ///
  /// @param lifecycle the driver's `init`, `observe` and `close`, which perform no action
  CommandMatcher(
      Class<?> type,
      DriverMethods methods,
      List<Method> lifecycle,
      Spec.Source source,
      LazyGraph graph) {
    this.type = type;
    this.methods = methods;
    this.lifecycle = lifecycle;
    this.source = source;
    this.graph = graph;
  }

  /// Returns the call of the method that is named after the step, or else after one of its other
  /// actions, or else the call of `perform`.
  Command match(NamedStep step) {
    var named = step.name().forMethod(this::hasMethod);
    return named.isPresent() ? ofOwnMethod(step, named.get()) : ofPerform(step);
  }

  private boolean hasMethod(ActionCall call) {
    return methods.hasMethodFor(call.name());
  }

  private Method method(ActionCall call) {
    return Objects.requireNonNull(methods.find(DriverMethods.methodName(call.name())));
  }

  /// Tries the meanings of a method without choices before the one with them.
  private Command ofOwnMethod(NamedStep step, ActionCall named) {
    for (var call : step.name().meanings(named)) {
      var command = cache.get(call);
      if (command == null && hasMethod(call) && takesParameters(call)) {
        command = bindIfTypesFit(call);
      }
      if (command != null) {
        return command;
      }
    }
    var best = step.name().withWrittenArguments(named);
    var choices =
        new ChoiceParameters(
            method(best), best, step.choicesOf(best.name()), graph.signature(best.name()));
    if (lifecycle.contains(choices.method()) || !choices.fit()) {
      return bind(best); // throws, and says why the method does not fit
    }
    var command = choices.command(type);
    try {
      var _ = methods.arguments(command.method(), command.arguments());
      return command;
    } catch (UserError misfit) {
      // A parameter may have the name of a choice by chance, and be meant for the last argument.
      return Optional.ofNullable(bindIfTypesFit(best)).orElseThrow(() -> misfit);
    }
  }

  private List<String> choiceNames(ActionCall call) {
    return graph.signature(call.name()).choices();
  }

  /// Whether a method takes all parameters of a call and is `void`, or takes all but the result.
  private boolean takesParameters(ActionCall call) {
    var method = method(call);
    int missing = call.parameters().size() - method.getParameterCount();
    return source == Spec.Source.QUINT_TRACE
        || missing == 1
        || (missing == 0
            && method.getReturnType() == void.class
            && !ChoiceParameters.hasChoiceInPlaceOfResult(
                method, call, graph.signature(call.name())));
  }

  private @Nullable Command bindIfTypesFit(ActionCall call) {
    try {
      return bind(call);
    } catch (UserError ignored) {
      return null; // the caller reports the misfit if no other meaning fits
    }
  }

  private Command ofPerform(NamedStep step) {
    var perform = methods.find("perform");
    if (perform == null || !DriverMethods.takesAnyAction(perform)) {
      var wanted = DriverMethods.methodName(Fields.lastPart(step.action().name()));
      var near = Suggestions.misspelt(wanted, methods.names()).map(it -> ", or rename " + it);
      methods.explainIfUnusable(wanted);
      throw methods.misfit(
          "has no method for the action %s: add %s, neither private nor static%s"
              .formatted(step.action(), wanted, near.orElse("")));
    }
    return new Command(type, perform, step.action(), null);
  }

  private Command bind(ActionCall call) {
    var command = cache.get(call);
    if (command == null) {
      var method = method(call);
      command = source == Spec.Source.QUINT_TRACE ? byName(method, call) : byPosition(method, call);
      var _ = methods.arguments(method, command.arguments()); // throws on a misfit
      if (cache.size() >= MAX_CACHED_CALLS) {
        cache.clear();
      }
      cache.put(call, command);
    }
    return command;
  }

  /// Passes an action's parameters in order. An extra last one is the expected result.
  private Command byPosition(Method method, ActionCall call) {
    if (lifecycle.contains(method)) {
      throw methods.misfit(
          "needs %s() for itself: give the action %s another name"
              .formatted(method.getName(), call.name()));
    }
    var parameters = call.parameters();
    int inputs = method.getParameterCount();
    if (inputs + 1 == parameters.size()) {
      return new Command(
          type,
          method,
          new ActionCall(call.name(), parameters.subList(0, inputs)),
          parameters.getLast());
    } else if (inputs != parameters.size()) {
      throw methods.misfit(
          "has %s with %s, but the action is %s: take all its parameters, or all but a last one that is the result%s"
              .formatted(
                  method.getName(),
                  Text.count(inputs, "parameter"),
                  call,
                  choiceNames(call).isEmpty()
                      ? ""
                      : ", and then any of its choices " + String.join(", ", choiceNames(call))));
    } else if (method.getReturnType() != void.class) {
      throw methods.misfit(
          "returns a result from %s, but the action %s has no parameter for it: add one, or return void"
              .formatted(method.getName(), call));
    }
    return new Command(type, method, call, null);
  }

  /// Passes the values that Quint has picked to the parameters of the same names. A name that the
  /// trace declares, but this step does not pick, is null.
  private Command byName(Method method, ActionCall call) {
    var picks = call.parameters().getFirst();
    var names = Fields.names(picks);
    var inputs = new ArrayList<@Nullable Value>();
    for (var parameter : method.getParameters()) {
      boolean only = names.size() == 1 && method.getParameterCount() == 1;
      var name = only ? names.iterator().next() : parameter.getName();
      var picked = Fields.get(picks, name);
      if (picked.isEmpty() && !graph.declaredPicks.contains(name)) {
        throw methods.misfit(
            "has %s with the parameter %s, but the step picks %s: use these names, and compile with -parameters"
                .formatted(method.getName(), name, names));
      }
      inputs.add(picked.orElse(null));
    }
    var shown = inputs.stream().map(it -> Objects.requireNonNullElse(it, ValueJson.NULL)).toList();
    return new Command(
        type,
        method,
        new ActionCall(call.name(), shown),
        inputs,
        /* result= */ null,
        /* takesChoices= */ false);
  }
}
