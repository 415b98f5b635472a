package tern.runtime.wire;

/// The format of sockets and journals, derived from the types of records.
///
/// - A record is a sequence of field number, length and value. The number is the component's
///   position, from 1. Unknown fields are skipped; missing ones are 0, false or empty. So a record
///   may grow at its end within one [#VERSION].
/// - A case of a sealed type or an enum begins with the low 28 bits of its name's `hashCode`.
/// - Vavr's `Vector`, `TreeSet`, `Option` and `TreeMap` are their elements, each behind its length.
/// - Numbers are zigzag varints, texts UTF-8.
///
/// A type must not contain itself. A null component is left out, and cannot be read back.
public final class Wire {
  /// Connections and files begin with it. Another version is refused.
  public static final int VERSION = 1;

  private Wire() {}

  /// A value as bytes, which are the same in every process.
  public static <T> Bytes write(Class<T> type, T value) {
    var out = new Sink();
    Codecs.of(type).write(value, out);
    return out.done();
  }

  /// The value, or a [WireException].
  public static <T> T read(Class<T> type, Bytes bytes) {
    var codec = Codecs.of(type);
    try {
      return type.cast(codec.read(new Source(bytes)));
    } catch (ArithmeticException | IllegalArgumentException e) {
      throw new WireException("a number is out of range", e);
    }
  }

  /// A checksum by which processes compare a record; `hashCode` differs between them.
  public static int digest(Record value) {
    var out = new Sink();
    Codecs.of(value.getClass()).write(value, out);
    return Frames.checksum(out.done());
  }
}
