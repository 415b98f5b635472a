package tern.tla.wire;

import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;

/// A name at one kind of place in a state. It is either a string or a model value there.
///
/// @param isKey whether it is the field of a record, or an element of a function's domain
public record NameUse(String name, boolean isKey) {
  public void write(ByteWriter out) {
    out.writeString(name);
    out.writeBoolean(isKey);
  }

  public static NameUse read(ByteReader in) {
    return new NameUse(in.readString(), in.readBoolean());
  }
}
