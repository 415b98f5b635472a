package tern.runtime.wire;

/// How the values of one type are written and read.
interface Codec {
  void write(Object value, Sink out);

  /// Reads a value that takes all of the source.
  Object read(Source in);
}
