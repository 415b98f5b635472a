package tern.binding.user;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Path;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.engine.report.TraceEnd;
import tern.engine.text.PrintableText;
import tern.engine.text.Warning;
import tern.harness.SpecMapping;
import tern.harness.Walk;
import tern.harness.World;
import tern.tla.trace.Fields;
import tern.tla.trace.ItfTrace;
import tern.tla.trace.NamedCall;
import tern.tla.trace.NdjsonTrace;
import tern.tla.trace.RecordedStep;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.TraceReader;
import tern.tla.trace.TraceSpec;
import tern.tla.trace.ValuePath;
import tern.tla.trace.ValueSchema;
import tern.tla.wire.ActionSignature;

/// Writes and reads the trace files of a user's protocol.
///
/// The formats require the names of actions and parameters to be TLA+ identifiers. Any other call
/// is stored as the action `_`, with the parameters `action` and `params`.
record UserTraceFile(UserBinding binding) {
  private static final Pattern IDENTIFIER = Pattern.compile("\\w{1,100}");
  private static final String ESCAPED = "_";
  private static final String ACTION = "action";
  private static final String PARAMS = "params";

  /// Returns a path as NDJSON. The text has the states only if the actions do not determine them.
  String ndjson(TraceHeader head, Path<Object, Object> path, TraceEnd end) {
    var behaviour = behaviour(path, end);
    var ambiguity = ambiguity(behaviour);
    ambiguity.warnIfUnresolvable();
    var moves =
        behaviour.moves().stream()
            .map(it -> new ValuePath.Move(escaped(named(it.call())), it.next()));
    return PrintableText.ofJson(
        NdjsonTrace.write(
            head,
            new ValuePath(behaviour.initial(), moves.toList(), behaviour.repeated()),
            /* withStates= */ ambiguity.needsStates()));
  }

  /// The ways in which a trace file could fail to determine a path.
  ///
  /// @param needsStates whether the actions alone would not determine it
  /// @param hasIdenticalOutcomes whether two outcomes of a step have the same TLA+ value
  private record Ambiguity(boolean needsStates, boolean hasIdenticalOutcomes) {
    void warnIfUnresolvable() {
      if (hasIdenticalOutcomes) {
        System.err.println(
            Warning.note(
                    "two outcomes of a step look the same in a trace file, so it may replay the other one. Rename any record component called type, which the record's tag replaces")
                .sentence());
      }
    }
  }

  /// Replays a behaviour to find out whether it is ambiguous.
  private Ambiguity ambiguity(ValuePath behaviour) {
    boolean needsStates = binding.system().starts().size() > 1 || behaviour.moves().isEmpty();
    var target = UserReplayTarget.startingIn(binding, behaviour.initial());
    for (int i = 0; i < behaviour.moves().size(); i++) {
      var move = behaviour.moves().get(i);
      // A reader takes a first action named Init for the initial state.
      needsStates =
          needsStates
              || (i == 0 && move.call() != null && move.call().action().equals(NamedCall.INIT))
              || target.moves(behaviour.state(i), move.call()).size() > 1;
      target.follow(move.call(), move.next());
    }
    return new Ambiguity(needsStates, target.hasMerged());
  }

  /// Returns a path in Apalache's Informal Trace Format.
  String itf(TraceHeader head, Path<Object, Object> path, TraceEnd end) {
    var behaviour = behaviour(path, end);
    ambiguity(behaviour).warnIfUnresolvable();
    var variables =
        hasVariables(path)
            ? UserSchemas.ofVariables(path.initial())
            : Map.<String, ValueSchema>of(UserSteps.WHOLE, ValueSchema.Atom.OTHER);
    return PrintableText.ofJson(ItfTrace.write(head, behaviour, variables, NamedCall::plain));
  }

  private static ValuePath behaviour(Path<Object, Object> path, TraceEnd end) {
    Function<Object, Value> state = hasVariables(path) ? UserSteps::state : UserSteps::whole;
    return new ValuePath(
        state.apply(path.initial()),
        path.steps().stream()
            .map(it -> new ValuePath.Move(UserSteps.call(it.event()), state.apply(it.next())))
            .toList(),
        end.repeated());
  }

  /// Whether the components of a path's states can be the variables of a trace. All states must be
  /// worlds, or records of one class, which is not one of several alternatives.
  private static boolean hasVariables(Path<Object, Object> path) {
    var type = path.initial().getClass();
    return (type.isRecord() || type == World.class)
        && Stream.of(type.getInterfaces()).noneMatch(Class::isSealed)
        && !UserSchemas.ofVariables(path.initial()).containsKey(TraceSpec.COUNTER)
        && path.steps().stream().allMatch(it -> it.next().getClass() == type);
  }

  /// Returns a call in the form in which a file stores it.
  private static @Nullable NamedCall escaped(@Nullable NamedCall call) {
    if (call == null || hasOnlyIdentifiers(call)) {
      return call;
    }
    return NamedCall.of(
        ESCAPED,
        List.of(ACTION, PARAMS),
        List.of(Value.of(call.action()), Value.record(call.parameters())));
  }

  private static boolean hasOnlyIdentifiers(NamedCall call) {
    return Stream.concat(Stream.of(call.action()), call.parameters().keySet().stream())
        .allMatch(IDENTIFIER.asMatchPredicate());
  }

  /// Reverses [#escaped].
  private static @Nullable NamedCall unescaped(@Nullable NamedCall call) {
    var stored = call == null ? null : call.parameters().get(PARAMS);
    if (call == null
        || !call.action().equals(ESCAPED)
        || !(call.parameters().get(ACTION) instanceof Str action)
        || stored == null
        || !Fields.isFunction(stored)) {
      return call;
    }
    var parameters = new LinkedHashMap<String, Value>();
    Fields.mappings(stored)
        .forEach((name, value) -> parameters.put(NamedCall.unquoted(name), value));
    return new NamedCall(action.text(), parameters);
  }

  /// Parses a trace; throws a [TraceFormatException] unless its first state has the variables of
  /// the class.
  Trace parse(String file, String text) {
    var actions = new HashSet<>(UserActions.withoutSearch(binding));
    actions.remove("Next"); // TLC also gives this name to steps that the class names more closely
    var spec = new TraceSpec(UserSchemas.ofVariables(binding.initial()), actions::contains);
    var trace = TraceReader.parse(file, text, spec);
    TraceReader.requireRoom(file, trace);
    if (binding.system() instanceof SpecMapping && UserSteps.isOfSpec(trace)) {
      // The spec's actions are not the class's events, so the states alone determine the steps.
      var variables =
          UserSchemas.ofVariables(UserSteps.specVariables(binding).apply(binding.initial()));
      trace = TraceReader.parse(file, text, new TraceSpec(variables, _ -> false));
    }
    var first = trace.steps().getFirst();
    if (first.state() != null) {
      requireVariables(file, first.line(), first.state(), StateTranslation.of(binding, trace));
    }
    var steps =
        trace.steps().stream()
            .map(it -> new RecordedStep(it.line(), unescaped(callOf(it)), it.state()));
    return new Trace(
        file, trace.line(), trace.head(), steps.toList(), trace.repeated(), trace.format());
  }

  /// Gives the parameters of a spec's action the names of its definition.
  private @Nullable NamedCall named(@Nullable NamedCall call) {
    if (call == null || binding.spec().isEmpty()) {
      return call;
    }
    var names = parameters(call.action());
    return names.size() == call.parameters().size() ? call.named(names) : call;
  }

  /// Returns a step's call. A spec identifies the parameters by their positions.
  private @Nullable NamedCall callOf(RecordedStep step) {
    var call = binding.spec().isEmpty() ? step.call() : step.callWith(this::parameters);
    if (call == null || binding.spec().isEmpty()) {
      return call;
    }
    var names = parameters(call.action());
    return call.parameters().keySet().equals(Set.copyOf(names))
        ? NamedCall.of(
            call.action(), List.of(), names.stream().map(call.parameters()::get).toList())
        : call;
  }

  private List<String> parameters(String action) {
    var signatures = binding.spec().orElseThrow().spec().service().signatures();
    return signatures.getOrDefault(action, ActionSignature.UNKNOWN).parameters();
  }

  private void requireVariables(String file, int line, Value state, StateTranslation translation) {
    var given = SpecNameCheck.variables(state);
    var expected =
        Walk.all(binding.system()).stream()
            .map(walk -> SpecNameCheck.variables(translation.apply(walk.state(), 0)))
            .toList();
    if (!expected.contains(given)) {
      boolean hasAlias =
          binding
              .spec()
              .filter(it -> !it.spec().config().names(Set.of("ALIAS")).isEmpty())
              .isPresent();
      throw new TraceFormatException(
          file,
          line,
          "not a state of %s: the trace has the variables %s, but the %s has %s%s"
              .formatted(
                  binding.name(),
                  String.join(", ", given),
                  binding.spec().isPresent() ? "spec" : "class",
                  String.join(", ", expected.getFirst()),
                  hasAlias
                      ? "; if TLC has printed it through the ALIAS, record it again without one"
                      : ""));
    }
  }
}
