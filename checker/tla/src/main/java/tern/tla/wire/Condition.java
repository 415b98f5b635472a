package tern.tla.wire;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    KNOWN_STRING,
    /// Evaluation goes on. It is no mistake if it never does, as after the `A` of `A \/ B`.
    UNREMARKABLE
  }

  public Condition {
    calls = List.copyOf(calls);
  }

  /// Writes some conditions, and whether each has arisen.
  public static void write(Map<Condition, Boolean> conditions, ByteWriter out) {
    out.writeCount(conditions.size());
    conditions.forEach((it, arose) -> {
      out.writeString(it.kind.name());
      it.spot.write(out);
      out.writeString(it.text);
      out.writeCount(it.calls.size());
      it.calls.forEach(out::writeString);
      out.writeBoolean(arose);
    });
  }

  public static Map<Condition, Boolean> read(ByteReader in) {
    var conditions = new HashMap<Condition, Boolean>();
    for (int left = in.readCount(); left > 0; left--) {
      var kind = Kind.valueOf(in.readString());
      var it =
          new Condition(kind, Fault.Spot.read(in), in.readString(), in.readList(in::readString));
      conditions.put(it, in.readBoolean());
    }
    return conditions;
  }
}
