package tern.tla.tlc;

import java.util.List;
import tern.checker.tlc.ActionCall;
import tern.checker.value.ByteReader;
import tern.checker.value.Value;
import tern.checker.value.ValueDecoder;
import tern.engine.Internal;

/// The conjunct at which one branch of the next-state relation fails in a state.
///
/// @param calls the actions that the branch has called, outermost first
/// @param choices the values that it has bound with `\E`
/// @param passed the number of guards before it
/// @param line the place, the text and the values of the conjunct; empty if TLC cannot tell
@Internal
public record FalseGuard(List<Call> calls, List<Value> choices, int passed, String line) {
  /// A call, with the variables that its action primes.
  public record Call(ActionCall call, List<String> primed) {}

  static FalseGuard read(ByteReader in, ValueDecoder values) {
    var calls =
        in.readList(() ->
            new Call(
                new ActionCall(in.readString(), in.readList(values::read)),
                in.readList(in::readString)));
    return new FalseGuard(calls, in.readList(values::read), in.readCount(), in.readString());
  }
}
