package tern.tla.child.actions;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.value.ByteWriter;
import tern.tla.child.values.TlcEncoder;
import tlc2.value.IValue;
import tlc2.value.impl.StringValue;

/// The actions that one [Branch] calls, and the values that it chooses. The parent JVM reads a
/// chain as a `CallChain`.
///
/// `calls` has four sections, of which only the first is never empty:
///
/// 1. The calls from the outermost action to the main one, such as the PlusCal process `worker(1)`
///    and its label `enter(1)`.
/// 2. The helpers of the main action, such as `Send(m)` in `enter(p) == ready[p] /\ Send(m)`.
/// 3. The calls that are passed to a wrapper, such as `Add(k)` in `Counted(Add(k))`.
/// 4. The calls as the user wrote them, if the other sections lack that form, such as `Drop(m)`
///    when the configuration has `Drop <- MCDrop`.
///
/// For the calls `worker(1)`, `enter(1)` and `Send(m)`, `main` is 1 and `direct` is 3.
///
/// @param main the index of the action that describes the step best, which ends section 1
/// @param direct the number of calls in sections 1 and 2
/// @param written the call that the user wrote in `Next`; null if the parent finds that call in
///   sections 1 and 2 by [OperatorRoles.Roles#listed]
/// @param replaced the calls whose operators the configuration has replaced
/// @param choices the names that the branch binds with `\E`, with their values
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
