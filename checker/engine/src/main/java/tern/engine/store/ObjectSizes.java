package tern.engine.store;

/// Computes object sizes in bytes, assuming HotSpot's layout with compressed references.
public final class ObjectSizes {
  public static final int REFERENCE = 4;

  /// The size of an `Integer`, or of any object with one `int` field.
  public static final long INTEGER = object(Integer.BYTES);

  private static final int HEADER = 12;

  private ObjectSizes() {}

  /// Returns the size of an object whose fields take `fields` bytes in total.
  public static long object(int fields) {
    return aligned(HEADER + fields);
  }

  /// Returns the size of an array of `length` elements of `each` bytes.
  public static long array(long length, int each) {
    return aligned(HEADER + Integer.BYTES + length * each);
  }

  private static long aligned(long bytes) {
    return (bytes + 7) & ~7L;
  }
}
