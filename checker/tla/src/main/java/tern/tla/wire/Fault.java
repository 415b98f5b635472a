package tern.tla.wire;

import java.util.List;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;

/// An error that prevented TLC from reading or checking a spec.
///
/// @param kind the category of the error
/// @param message the description, usually in TLC's words
/// @param spots the positions in the spec, outermost first; empty if TLC does not know them
public record Fault(Kind kind, String message, List<Spot> spots) {

  /// The category of a fault.
  public enum Kind {
    /// A module has a syntax error, an unknown or duplicate name, or a level error such as a doubly
    /// primed variable.
    PARSE,
    /// The configuration is invalid or does not match the spec.
    CONFIG,
    /// A model value and a string have one name, so Tern cannot tell them apart, although TLC can.
    AMBIGUITY,
    /// An expression cannot be evaluated.
    EVALUATION,
    /// An `Assert` of the spec failed.
    ASSERTION,
    /// An `ASSUME` of the spec is false.
    ASSUMPTION,
    /// TLC itself failed, for example for lack of memory or disk space, or because its version is
    /// incompatible.
    SYSTEM
  }

  /// A position in a module.
  public record Spot(String module, int line, int column) {
    public void write(ByteWriter out) {
      out.writeString(module);
      out.writeCount(line);
      out.writeCount(column);
    }

    public static Spot read(ByteReader in) {
      return new Spot(in.readString(), in.readCount(), in.readCount());
    }

    @Override
    public String toString() {
      return module + ".tla:" + line + ":" + column;
    }
  }

  public Fault {
    spots = List.copyOf(spots);
  }

  /// Returns the fault of a spec whose states have both a model value and the string of its name.
  public static Fault ofAmbiguous(String name) {
    String message =
        "the spec has both the model value %s and the string or field \"%1$s\", which are the same in Java: give the model value another name in the .cfg file"
            .formatted(name);
    return new Fault(Kind.AMBIGUITY, message, List.of());
  }

  public void write(ByteWriter out) {
    out.writeString(kind.name());
    out.writeString(message);
    out.writeCount(spots.size());
    spots.forEach(spot -> spot.write(out));
  }

  public static Fault read(ByteReader in) {
    return new Fault(
        Kind.valueOf(in.readString()), in.readString(), in.readList(() -> Spot.read(in)));
  }

  /// Returns the innermost position and the message, on one line.
  @Override
  public String toString() {
    String line = message.replaceAll("\\s*\n\\s*", " ");
    return spots.isEmpty() ? line : spots.getLast() + ": " + line;
  }
}
