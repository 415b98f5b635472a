package tern.runtime.wire;

/// Encodes and decodes the values of one type in the wire format.
interface WireCodec {
  void write(Object value, Sink out);

  /// Decodes one value, which occupies all the remaining bytes of `in`.
  Object read(Source in);
}
