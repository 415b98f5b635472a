package tern.tla.wire;

import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;

/// The kinds of conjunct that a `PROPERTY` has.
///
/// @param hasSafety whether one is a state predicate, `[]P` or `[][A]_v`
/// @param hasLiveness whether one has any other form
/// @param premises the number of conjuncts `P ~> Q`
public record PropertyShape(String name, boolean hasSafety, boolean hasLiveness, int premises) {
  public void write(ByteWriter out) {
    out.writeString(name);
    out.writeBoolean(hasSafety);
    out.writeBoolean(hasLiveness);
    out.writeCount(premises);
  }

  public static PropertyShape read(ByteReader in) {
    return new PropertyShape(in.readString(), in.readBoolean(), in.readBoolean(), in.readCount());
  }
}
