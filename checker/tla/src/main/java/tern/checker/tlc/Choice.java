package tern.checker.tlc;

import java.util.List;
import tern.checker.value.ByteReader;
import tern.checker.value.Value;
import tern.checker.value.ValueDecoder;
import tern.engine.Internal;

/// The value that a step has bound to a name with `\E`.
///
/// @param owners the names of the actions inside which the name is bound
@Internal
public record Choice(String name, Value value, List<String> owners) {
  static Choice read(ByteReader in, ValueDecoder values) {
    return new Choice(
        in.readString().intern(), values.read(), in.readList(() -> in.readString().intern()));
  }
}
