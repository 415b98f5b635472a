package tern.checker.tlc;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.checker.value.ByteReader;
import tern.checker.value.ValueDecoder;
import tern.engine.Internal;

/// The actions that are called in one way of taking a step, such as `worker(1)` and its PlusCal
/// label `enter(1)`. The step satisfies each of them.
///
/// @param calls the actions in the order of evaluation, beginning with [TraceStep#action]
/// @param main the index of the action that describes the step best. The actions before it only
///   choose among other actions, and those after it are its helpers
/// @param direct the number of calls that the step makes directly. Those after them are passed to a
///   wrapper, or are another spelling of a call
/// @param written as in [StepName]
/// @param writtenNames as in [StepName]
/// @param choices the values that the step has chosen, if they were requested
@Internal
public record CallChain(
    List<ActionCall> calls,
    int main,
    int direct,
    @Nullable ActionCall written,
    Map<String, String> writtenNames,
    List<Choice> choices) {
  public CallChain {
    calls = List.copyOf(calls);
    writtenNames = Map.copyOf(writtenNames);
    choices = List.copyOf(choices);
  }

  public CallChain(List<ActionCall> calls, int main) {
    this(
        calls,
        main,
        calls.size(),
        /* written= */ null,
        /* writtenNames= */ Map.of(),
        /* choices= */ List.of());
  }

  /// Reads the chains of a step whose outermost action is `outer`.
  public static List<CallChain> read(ActionCall outer, ByteReader in, ValueDecoder values) {
    List<CallChain> chains = new ArrayList<>();
    for (int i = in.readCount(); i > 0; i--) {
      List<ActionCall> calls = new ArrayList<>(List.of(outer));
      calls.addAll(in.readList(() -> ActionCall.read(in, values)));
      int main = in.readCount();
      int direct = in.readCount();
      var written = in.readBoolean() ? ActionCall.read(in, values) : null;
      var writtenNames = new HashMap<String, String>();
      for (int left = in.readCount(); left > 0; left--) {
        writtenNames.put(
            in.readString().intern(), StepName.withoutInstance(in.readString()).intern());
      }
      var choices = in.readList(() -> Choice.read(in, values));
      chains.add(new CallChain(calls, main, direct, written, writtenNames, choices));
    }
    return chains;
  }

  /// Returns the action that describes the step best.
  public ActionCall mainCall() {
    return calls.get(main);
  }
}
