package tern.tla.log;

import static java.util.stream.Collectors.toMap;

import java.io.InputStream;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.checker.conform.SpecEvaluator;
import tern.tla.support.Excerpt;
import tern.tla.support.Suggestions;
import tern.tla.syntax.Declaration;
import tern.tla.syntax.ParsedSpec;
import tern.tla.trace.LogReader;
import tern.tla.trace.NamedCall;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceSpec;
import tern.tla.trace.ValueSchema;

/// Reads the lines of a log of any spec, and checks their names.
final class SpecLines {
  final LogReader log;
  private final String file;
  private final ParsedSpec parsed;
  private final List<String> variables;
  private final Set<String> actions = new TreeSet<>(Set.of(NamedCall.INIT));
  private final PartialValue values;

  SpecLines(SpecEvaluator spec, String file, InputStream in, Set<String> ignored) {
    this.file = file;
    parsed = spec.parsed();
    variables = spec.service().variables();
    actions.addAll(spec.service().outline().actions());
    var forms =
        variables.stream().collect(toMap(it -> it, it -> (ValueSchema) ValueSchema.Atom.OTHER));
    var known = new TraceSpec(forms, actions::contains, this::parameters);
    log = new LogReader(file, in, known, ignored, LogReader.Header.OPTIONAL);
    values = new PartialValue(ignored, PartialValue.Keys.SOME);
  }

  private List<String> parameters(String action) {
    var declaration =
        parsed.find(action).or(() -> parsed.declarations(action).stream().findFirst());
    return declaration.map(Declaration::parameterNames).orElse(List.of());
  }

  /// Returns a line that has neither an action nor a state.
  SpecLine blank(int line) {
    return new SpecLine(file, line, null, List.of(), null, values);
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
    var parameters = call == null ? List.<String>of() : parameters(call.action());
    if (call != null) {
      require(line, "the next-state relation has no action ", call.action(), actions);
      for (var name : call.parameters().keySet()) {
        require(line, call.action() + " has no parameter ", name, parameters);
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
          .forEach(it -> require(line, "the spec has no variable ", it, variables));
    }
    return new SpecLine(file, line.number(), call, parameters, state, values);
  }

  private void require(
      LogReader.Line line, String otherwise, String name, Collection<String> names) {
    if (!names.contains(name)) {
      var hint = names.isEmpty() ? "" : Suggestions.hint(name, names, "the spec has");
      throw new TraceFormatException(file, line.number(), otherwise + Excerpt.of(name) + hint);
    }
  }
}
