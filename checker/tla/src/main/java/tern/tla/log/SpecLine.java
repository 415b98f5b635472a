package tern.tla.log;

import java.util.List;
import java.util.stream.IntStream;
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
/// @param fitsInstances whether the line may also mean an instance's action of the same name
record SpecLine(
    String file,
    int line,
    @Nullable NamedCall call,
    List<String> parameters,
    boolean fitsInstances,
    @Nullable JsonNode state,
    PartialValue values)
    implements LogSearch.Line<Value> {
  @Override
  public boolean hasState() {
    return state != null && state.valueStream().anyMatch(it -> !it.isNull());
  }

  /// Writes strings with their quotes, since a log may have one where the spec has a number.
  @Override
  public String callText() {
    return call == null
        ? "a step"
        : new ActionCall(call.action(), List.copyOf(call.parameters().values())).toString();
  }

  @Override
  public List<Difference> differences(Value actual) {
    try {
      return state == null ? List.of() : Diff.between(values.completeState(state, actual), actual);
    } catch (IllegalArgumentException e) {
      throw new TraceFormatException(file, line, String.valueOf(e.getMessage()));
    }
  }

  /// Whether the line names one of these calls, in which `I!Send` is followed by `Send`.
  boolean namesOneOf(List<ActionCall> calls) {
    return IntStream.range(0, calls.size())
        .filter(i -> fitsInstances || i == 0 || !calls.get(i - 1).name().contains("!"))
        .anyMatch(i -> names(calls.get(i)));
  }

  /// Whether the line's action and parameters, as far as it has them, are those of `other`.
  private boolean names(ActionCall other) {
    if (call == null || !call.action().equals(other.name())) {
      return call == null;
    }
    // In Node(i)!Read(v), the parameters of the instance come first.
    var arguments = other.parameters();
    int first = parameters.isEmpty() ? 0 : Math.max(0, arguments.size() - parameters.size());
    var own = arguments.subList(first, arguments.size());
    var all = NamedCall.of(other.name(), parameters, own).parameters();
    return call.parameters().entrySet().stream()
        .allMatch(given -> {
          var actual = all.get(given.getKey());
          return actual != null
              && values.complete(ValueJson.toJson(given.getValue()), actual).equals(actual);
        });
  }
}
