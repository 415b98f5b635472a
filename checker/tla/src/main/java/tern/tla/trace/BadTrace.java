package tern.tla.trace;

/// Thrown when a trace is malformed or cannot be interpreted. The message gives the reason and,
/// where known, the file and line.
public class BadTrace extends RuntimeException {
  private static final long serialVersionUID = 1;

  public BadTrace(String file, int line, String message) {
    super(file + ":" + line + ": " + message);
  }

  public BadTrace(String message) {
    super(message);
  }
}
