package tern.checker.tlc.child;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.value.ByteWriter;
import tlc2.value.IValue;
import tlc2.value.impl.StringValue;

/// The actions and choices of one branch.
///
/// @param calls the actions, beginning with the outermost
/// @param main the index of the action that describes the step best
/// @param direct the number of calls before the wrapped ones and any copy of `written`
/// @param written the call that the user wrote in `Next`; null if it is the one that
///   [OperatorRoles.Roles#listed] selects among the direct calls
/// @param replaced the calls whose operators the configuration has replaced
record Chain(
    List<NamedAction> calls,
    int main,
    int direct,
    @Nullable NamedAction written,
    List<Call> replaced,
    List<Branch.Bound> choices) {
  NamedAction mainCall() {
    return calls.get(main);
  }

  /// Writes this chain without its outermost action, which the parent has with the step.
  void write(ByteWriter out, TlcEncoder encoder) {
    List<NamedAction> inner = calls.subList(1, calls.size());
    out.writeCount(inner.size());
    inner.forEach(call -> call.write(out, encoder));
    out.writeCount(main);
    out.writeCount(direct);
    out.writeBoolean(written != null);
    if (written != null) {
      written.write(out, encoder);
    }
    out.writeCount(replaced.size());
    for (Call call : replaced) {
      out.writeString(call.name());
      out.writeString(call.writtenName());
    }
    out.writeCount(choices.size());
    choices.forEach(choice -> write(choice, out, encoder));
  }

  private static void write(Branch.Bound choice, ByteWriter out, TlcEncoder encoder) {
    String name = choice.name().getName().toString();
    out.writeString(name);
    List<IValue> value = Branches.ifStorable(() -> (IValue) choice.binding().lookup(choice.name()));
    encoder.writeChoice(value.isEmpty() ? new StringValue(name) : value.getFirst());
    List<String> owners = choice.owners().stream().flatMap(Call::names).distinct().toList();
    out.writeCount(owners.size());
    owners.forEach(out::writeString);
  }
}
