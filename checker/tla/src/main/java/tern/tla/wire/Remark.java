package tern.tla.wire;

import java.util.Collection;
import java.util.List;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;

/// A fact about a spec that accompanies its results, as a doubt or a note.
///
/// @param subject the operator or property that the remark is about; empty if there is none
/// @param text a sentence without its full stop, which says where, what, and what to do
public record Remark(Kind kind, String subject, String text) {
  /// The kinds of remark.
  public enum Kind {
    /// An action uses an operator whose result TLC draws at random.
    RANDOM_STEP,
    /// The initial predicate uses such an operator.
    RANDOM_START,
    /// Another formula, such as an invariant, uses such an operator.
    RANDOM_VALUE,
    /// An action uses `CHOOSE` as if it could give any element of a set.
    FIXED_CHOICE,
    /// The spec uses an operator whose Java override TLC has not loaded.
    DROPPED_OVERRIDE,
    /// The definition of such an operator ignores its parameters.
    PLACEHOLDER,
    /// An `ASSUME` needs a running model checker.
    ASSUMPTION,
    /// A liveness property is checked under a constraint.
    CONSTRAINED_LIVENESS,
    /// A `PROPERTY` is a state predicate.
    STATE_PROPERTY,
    /// The constants leave no action.
    NO_ACTION,
    /// The configuration has a value that only Tern can read, or that may not mean what it says.
    CONSTANT,
    /// TLC is not the bundled one.
    OTHER_TLC,
    /// TLC has printed a warning while it read or evaluated the spec.
    TLC_WARNING
  }

  public static void write(Collection<Remark> remarks, ByteWriter out) {
    out.writeCount(remarks.size());
    for (Remark remark : remarks) {
      out.writeString(remark.kind.name());
      out.writeString(remark.subject);
      out.writeString(remark.text);
    }
  }

  public static List<Remark> read(ByteReader in) {
    return in.readList(
        () -> new Remark(Kind.valueOf(in.readString()), in.readString(), in.readString()));
  }
}
