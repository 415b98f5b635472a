package tern.tla.wire;

import java.util.List;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;

/// A part of an invariant on which it depends whether TLC evaluates another part, such as the `P`
/// of `P => Q`. The condition *arises* in a state in which TLC goes on to that other part.
///
/// @param text the formula or the set, as it is written
/// @param calls the calls that lead from the invariant to it, outermost first, as far as they have
///   arguments or enter an instance
public record Condition(Kind kind, Fault.Spot spot, String text, List<String> calls) {
  /// The way in which a condition arises.
  public enum Kind {
    /// The formula is true.
    TRUE,
    /// The formula is false.
    FALSE,
    /// The set has an element.
    ELEMENT,
    /// The string, which is compared, also occurs in the spec or the model.
    KNOWN_STRING
  }

  public Condition {
    calls = List.copyOf(calls);
  }

  public void write(ByteWriter out) {
    out.writeString(kind.name());
    spot.write(out);
    out.writeString(text);
    out.writeCount(calls.size());
    calls.forEach(out::writeString);
  }

  public static Condition read(ByteReader in) {
    var kind = Kind.valueOf(in.readString());
    return new Condition(kind, Fault.Spot.read(in), in.readString(), in.readList(in::readString));
  }
}
