package tern.tla.trace;

/// Thrown when a trace is malformed or cannot be interpreted. The message gives the reason and,
/// where known, the file and line.
public class TraceFormatException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public TraceFormatException(String file, int line, String message) {
    super(file + ":" + line + ": " + message);
  }

  public TraceFormatException(String message) {
    super(message);
  }
}
