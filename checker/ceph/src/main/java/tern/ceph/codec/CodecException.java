package tern.ceph.codec;

/// Thrown when a TLA+ value does not match the expected Java type. The message begins with the path
/// to the offending part: `mds[1].exports["/a"].state: no such alternative: "FROZEN"`.
public final class CodecException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String path;
  private final String problem;
  private final boolean foreign;

  CodecException(String problem) {
    this(/* path= */ "", problem, /* foreign= */ false);
  }

  private CodecException(String path, String problem, boolean foreign) {
    super(path.isEmpty() ? problem : path + ": " + problem);
    this.path = path;
    this.problem = problem;
    this.foreign = foreign;
  }

  /// Returns an exception for a name that has the right type, but is not one of the model's ranks,
  /// clients or dirfrags.
  static CodecException foreign(String problem) {
    return new CodecException(/* path= */ "", problem, /* foreign= */ true);
  }

  /// Whether the error is that the value names a rank, client or dirfrag that the model does not
  /// have.
  public boolean isForeign() {
    return foreign;
  }

  /// Returns the first element of the path to the offending part, such as `mds`.
  public String rootOfPath() {
    return path.replaceFirst("[.\\[].*", "");
  }

  /// Returns a copy of this exception that also names the enclosing field or index, `step`. That
  /// name is prepended to the path that locates the invalid part of the value.
  CodecException under(String step) {
    return new CodecException(
        step + (path.startsWith("[") || path.isEmpty() ? "" : ".") + path, problem, foreign);
  }
}
