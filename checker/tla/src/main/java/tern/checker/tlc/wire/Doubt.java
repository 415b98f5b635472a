package tern.checker.tlc.wire;

import java.util.Collection;
import java.util.List;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;

/// A reason why a result on a spec may be wrong, or may mean less than it seems to.
///
/// @param subject the operator or property that the doubt is about; empty if there is none
/// @param text a sentence without its full stop, which says where, what, and what to do
public record Doubt(Kind kind, String subject, String text) {
  /// The kinds of doubt.
  public enum Kind {
    /// The spec has a [KnownBugSite].
    KNOWN_BUG,
    /// The spec applies `EXCEPT` to the result of `TLCEval`.
    FORCED_UPDATE,
    /// The spec uses an operator whose result TLC draws at random.
    RANDOM,
    /// An action uses `CHOOSE` as if it could give any element of a set.
    FIXED_CHOICE,
    /// The spec uses an operator whose Java override TLC has not loaded.
    DROPPED_OVERRIDE,
    /// A liveness property is checked under a constraint.
    CONSTRAINED_LIVENESS,
    /// A `PROPERTY` is a state predicate.
    STATE_PROPERTY,
    /// The constants leave no action.
    NO_ACTION,
    /// The configuration has a value that only Tern can read, or that may not mean what it says.
    CONSTANT,
    /// TLC has printed a warning while it read or evaluated the spec.
    TLC_WARNING
  }

  public static void write(Collection<Doubt> doubts, ByteWriter out) {
    out.writeCount(doubts.size());
    for (Doubt doubt : doubts) {
      out.writeString(doubt.kind.name());
      out.writeString(doubt.subject);
      out.writeString(doubt.text);
    }
  }

  public static List<Doubt> read(ByteReader in) {
    return in.readList(
        () -> new Doubt(Kind.valueOf(in.readString()), in.readString(), in.readString()));
  }
}
