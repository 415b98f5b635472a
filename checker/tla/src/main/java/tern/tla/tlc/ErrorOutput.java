package tern.tla.tlc;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/// The last lines of a child JVM's standard error, from which its exit is explained.
final class ErrorOutput {
  private static final int LINES = 4;
  private static final int OUT_OF_MEMORY = 3;

  /// An exit status above this number is this number plus the signal that ended the process.
  private static final int SIGNALLED = 128;

  private static final int SIGKILL = 9;

  /// Matches stack frames, warnings, and the lines that Java adds to every failed start.
  private static final Pattern NOISE =
      Pattern.compile(
          "\\s*|\\s+(at |\\.\\.\\. ).*|WARNING: .*|(NOTE: )?Picked up .*|.*InstanceAlreadyExistsException.*"
              + "|Error: (Could not create the Java|A fatal exception has).*");

  private final Deque<String> last = new ArrayDeque<>();

  /// Reads the standard error to its end.
  void read(BufferedReader stderr) {
    try (stderr) {
      stderr.lines().filter(NOISE.asMatchPredicate().negate()).forEach(this::add);
    } catch (IOException | UncheckedIOException ignored) {
      // The child was killed; the lines read so far are enough.
    }
  }

  private synchronized void add(String line) {
    last.addLast(line.strip());
    if (last.size() > LINES) {
      last.removeFirst();
    }
  }

  /// Returns one line that says why the child exited with this status.
  synchronized String explain(int status) {
    String said = String.join(" ", last);
    if (status == OUT_OF_MEMORY && said.contains("OutOfMemoryError")) {
      return "TLC ran out of memory: use a smaller model, or a larger heap, as in TERN_OPTS=-D%s=-Xmx8g"
          .formatted(JvmOptions.MORE);
    }
    String how =
        status == SIGNALLED + SIGKILL
            ? "TLC was killed, perhaps because the machine ran out of memory"
            : "TLC exited with status " + status;
    return said.isEmpty() ? how : how + ": " + said;
  }
}
