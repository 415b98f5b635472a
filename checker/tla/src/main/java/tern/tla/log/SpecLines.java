package tern.tla.log;

import static java.util.stream.Collectors.toMap;

import java.io.InputStream;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.support.Excerpt;
import tern.support.Suggestions;
import tern.tla.load.SpecEvaluator;
import tern.tla.syntax.Declaration;
import tern.tla.syntax.ParsedSpec;
import tern.tla.trace.LogReader;
import tern.tla.trace.NamedCall;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceSpec;
import tern.tla.trace.ValueSchema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Reads the lines of a log of any spec, and checks their names.
final class SpecLines {
  final LogReader log;
  private final String file;
  private final ParsedSpec parsed;
  private final List<String> variables;
  private final Set<String> actions = new TreeSet<>(Set.of(NamedCall.INIT));
  private final boolean isWhole;
  private final PartialValue values;

  SpecLines(SpecEvaluator spec, String file, InputStream in, LogOptions options) {
    this.file = file;
    isWhole = options.matching() == LogOptions.Matching.WHOLE;
    parsed = spec.parsed();
    variables = spec.service().variables();
    actions.addAll(spec.service().outline().actions());
    var schemas =
        variables.stream().collect(toMap(it -> it, it -> (ValueSchema) ValueSchema.Atom.OTHER));
    var known = new TraceSpec(schemas, actions::contains, this::parameters);
    log = new LogReader(file, in, known, options.ignored(), LogReader.Rules.OF_ANY_SPEC);
    values =
        new PartialValue(
            options.ignored(), isWhole ? PartialValue.Keys.ALL : PartialValue.Keys.SOME);
  }

  private List<String> parameters(String action) {
    var declaration =
        parsed.find(action).or(() -> parsed.declarations(action).stream().findFirst());
    return declaration.map(Declaration::parameterNames).orElse(List.of());
  }

  /// Returns the names of an action's parameters, or their positions if `call` has those instead,
  /// as it does in the traces that Tern writes.
  private List<String> parametersFor(NamedCall call) {
    var declared = parameters(call.action());
    if (!call.hasPositionalParameters() || declared.contains(NamedCall.positionalName(0))) {
      return declared;
    }
    int count = Math.max(declared.size(), call.parameters().size());
    return IntStream.range(0, count).mapToObj(NamedCall::positionalName).toList();
  }

  /// Returns a line that has neither an action nor a state.
  SpecLine blank(int line) {
    return new SpecLine(
        file,
        line,
        /* call= */ null,
        /* parameters= */ List.of(),
        /* fitsInstances= */ true,
        /* state= */ null,
        values);
  }

  /// Returns the next line, or null at the end of the log. Throws [TraceFormatException] if the
  /// line names something that the spec lacks.
  @Nullable SpecLine next() {
    var line = log.next();
    if (line == null) {
      return null;
    }
    var call = line.call();
    var state = line.state();
    var parameters = call == null ? List.<String>of() : parametersFor(call);
    requireKnownNames(line, parameters);
    var nulls = parameters.stream().filter(line.nullParameters()::contains).toList();
    if (isWhole) {
      call = call == null ? null : withNullParameters(call, parameters, nulls);
      state = state == null ? null : withNulls(state);
    }
    return new SpecLine(file, line.number(), call, parameters, fitsInstances(call), state, values);
  }

  /// Throws unless the spec has the action, the parameters and the variables that a line names.
  private void requireKnownNames(LogReader.Line line, List<String> parameters) {
    var call = line.call();
    var state = line.state();
    if (call != null) {
      requireAmong(line, "the next-state relation has no action ", call.action(), actions);
      for (var name : call.parameters().keySet()) {
        requireAmong(line, call.action() + " has no parameter ", name, parameters);
      }
    }
    if (state != null && !state.isObject()) {
      throw new TraceFormatException(
          file,
          line.number(),
          "expected an object for state, found " + Excerpt.of(state.toString()));
    }
    if (state != null) {
      state.propertyNames().stream()
          .filter(it -> !log.ignored().contains(it))
          .forEach(it -> requireAmong(line, "the spec has no variable ", it, variables));
    }
  }

  /// Whether a module that the root only instantiates may have an action with a call's parameters.
  private boolean fitsInstances(@Nullable NamedCall call) {
    if (call == null) {
      return true;
    }
    var own = parsed.find(call.action()).orElse(null);
    return own == null
        || parsed.declarations(call.action()).stream()
            .filter(it -> !it.equals(own))
            .anyMatch(it ->
                call.hasPositionalParameters()
                    || it.parameterNames().containsAll(call.parameters().keySet()));
  }

  /// Returns a call in which the parameters `nulls` have the value of JSON's null.
  private static NamedCall withNullParameters(
      NamedCall call, List<String> order, List<String> nulls) {
    var given = new LinkedHashMap<String, Value>();
    for (var name : order) {
      var value = nulls.contains(name) ? ValueJson.NULL : call.parameters().get(name);
      if (value != null) {
        given.put(name, value);
      }
    }
    return new NamedCall(call.action(), given);
  }

  /// Replaces each `null` by the JSON of its value.
  private static JsonNode withNulls(JsonNode json) {
    if (json instanceof ObjectNode object) {
      object.properties().forEach(it -> it.setValue(withNulls(it.getValue())));
    }
    for (int i = 0; json instanceof ArrayNode array && i < array.size(); i++) {
      array.set(i, withNulls(array.get(i)));
    }
    return json.isNull() ? ValueJson.toJson(ValueJson.NULL) : json;
  }

  /// Throws unless `names` has `name`. The message is `errorPrefix`, the name and a hint.
  private void requireAmong(
      LogReader.Line line, String errorPrefix, String name, Collection<String> names) {
    if (!names.contains(name)) {
      var hint = names.isEmpty() ? "" : Suggestions.hint(name, names, "the spec has");
      throw new TraceFormatException(file, line.number(), errorPrefix + Excerpt.of(name) + hint);
    }
  }
}
