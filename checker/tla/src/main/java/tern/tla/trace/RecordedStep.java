package tern.tla.trace;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;

/// A step as a trace file records it: an action, the resulting state, or both.
///
/// @param line the step's line number in the file
/// @param declaredPicks in a trace of Quint, the names for which any step may pick a value
public record RecordedStep(
    int line, @Nullable NamedCall call, @Nullable Value state, Set<String> declaredPicks) {
  public RecordedStep(int line, @Nullable NamedCall call, @Nullable Value state) {
    this(line, call, state, Set.of());
  }

  /// Returns the call as a spec has it. Quint's picks have names and no order, so they become the
  /// leading arguments of the same names. A single pick of another name becomes the first.
  ///
  /// @param names returns the names of an action's arguments, in their order
  public @Nullable NamedCall callWith(Function<String, List<String>> names) {
    if (call == null || declaredPicks.isEmpty()) {
      return call;
    }
    var picks = call.parameters();
    var wanted = names.apply(call.action());
    var arguments = wanted.stream().takeWhile(picks::containsKey).map(picks::get).toList();
    boolean isRenamed = arguments.isEmpty() && picks.size() == 1 && wanted.size() == 1;
    return NamedCall.of(
        call.action(), List.of(), isRenamed ? List.copyOf(picks.values()) : arguments);
  }
}
