package tern.checker.tlc.child;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/// TLC's standard output. It discards everything except the last errors, which explain a failure
/// for which TLC returns no error code.
final class Console extends PrintStream {
  private static final String ERROR = "Error: ";
  private static final int KEPT = 2;
  private static final Deque<String> ERRORS = new ConcurrentLinkedDeque<>();

  Console() {
    super(OutputStream.nullOutputStream(), /* autoFlush= */ false, StandardCharsets.UTF_8);
  }

  @Override
  public void println(@Nullable String message) {
    // The heading of a counterexample is printed as an error too.
    if (message != null && message.startsWith(ERROR) && !message.strip().endsWith(":")) {
      ERRORS.addLast(message.substring(ERROR.length()).strip().replaceAll("\\s+", " "));
      if (ERRORS.size() > KEPT) {
        ERRORS.pollFirst();
      }
    }
  }

  /// Returns the last errors since [#forget], on one line.
  static Optional<String> error() {
    return ERRORS.stream().reduce((first, second) -> first + " " + second).map(TlcErrors::simplify);
  }

  static void forget() {
    ERRORS.clear();
  }
}
