package tern.tla.wire;

import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;

/// The kinds of conjunct that a `PROPERTY` has.
///
/// @param hasSafety whether one is a state predicate, `[]P` or `[][A]_v`
/// @param hasOtherSafety whether one is a safety property that no single state or step decides
/// @param hasLiveness whether one has `<>`, `~>`, `WF` or `SF`, once negations are pushed inwards
/// @param premises the number of conjuncts `P ~> Q`, as they are written
public record PropertyShape(
    String name, boolean hasSafety, boolean hasOtherSafety, boolean hasLiveness, int premises) {
  public void write(ByteWriter out) {
    out.writeString(name);
    out.writeBoolean(hasSafety);
    out.writeBoolean(hasOtherSafety);
    out.writeBoolean(hasLiveness);
    out.writeCount(premises);
  }

  public static PropertyShape read(ByteReader in) {
    return new PropertyShape(
        in.readString(), in.readBoolean(), in.readBoolean(), in.readBoolean(), in.readCount());
  }
}
