package tern.runtime.wire;

/// The binary format of network messages and journals, derived by reflection from record types.
///
/// - A record is a sequence of field number, length and value. The field number is the component's
///   position, from 1. Unknown fields are skipped, and missing ones read as 0, false or empty. So a
///   record may gain components at its end without a new [#VERSION].
/// - A case of a sealed type or an enum begins with the low 28 bits of its name's `hashCode`.
/// - Vavr's `Vector`, `TreeSet`, `Option` and `TreeMap` are written as their elements, each
///   prefixed with its length.
/// - Numbers are zigzag varints, and strings are UTF-8.
///
/// A type must not be recursive. A null component is omitted, and does not read back as null.
///
/// The version covers this encoding, not the protocol: a case that the reader does not know is
/// refused. All processes of a cluster must therefore run the same release.
public final class Wire {
  /// The format version at the start of every connection and journal file. Any other version is
  /// refused.
  public static final int VERSION = 1;

  private Wire() {}

  /// Encodes a value. Equal values give the same bytes in every process.
  public static <T> Bytes write(Class<T> type, T value) {
    var out = new Sink();
    WireCodecs.of(type).write(value, out);
    return out.done();
  }

  /// Decodes a value of the given type.
  ///
  /// @throws WireException if the bytes are not a valid encoding
  public static <T> T read(Class<T> type, Bytes bytes) {
    var codec = WireCodecs.of(type);
    try {
      return type.cast(codec.read(new Source(bytes)));
    } catch (ArithmeticException | IllegalArgumentException e) {
      throw new WireException("a number is out of range", e);
    }
  }

  /// Returns a checksum of a record's encoding. Processes compare records by it, because `hashCode`
  /// can differ between JVMs.
  public static int digest(Record value) {
    var out = new Sink();
    WireCodecs.of(value.getClass()).write(value, out);
    return Frames.checksum(out.done());
  }
}
