package tern.tla.log;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Diff;
import tern.checker.value.Difference;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.tla.trace.NamedCall;
import tern.tla.trace.TraceFormatException;
import tools.jackson.databind.JsonNode;

/// A line of a log of any spec.
///
/// @param parameters the names of all parameters of the line's action, in order
record SpecLine(
    String file,
    int line,
    @Nullable NamedCall call,
    List<String> parameters,
    @Nullable JsonNode state,
    PartialValue values)
    implements LogSearch.Line<Value> {
  @Override
  public boolean hasState() {
    return state != null && state.valueStream().anyMatch(it -> !it.isNull());
  }

  @Override
  public List<Difference> differences(Value actual) {
    try {
      return state == null ? List.of() : Diff.between(values.complete(state, actual), actual);
    } catch (IllegalArgumentException e) {
      throw new TraceFormatException(file, line, String.valueOf(e.getMessage()));
    }
  }

  /// Whether the line's action and parameters, as far as it has them, are those of `other`.
  boolean names(ActionCall other) {
    if (call == null || !call.action().equals(other.name())) {
      return call == null;
    }
    var all = NamedCall.of(other.name(), parameters, other.parameters()).parameters();
    return call.parameters().entrySet().stream()
        .allMatch(given -> {
          var actual = all.get(given.getKey());
          return actual != null
              && values.complete(ValueJson.toJson(given.getValue()), actual).equals(actual);
        });
  }
}
