package tern.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Internal;
import tern.harness.page.PageTrace;

/// Writes the traces of failed tests, as files that `tern page` opens.
@Internal
public final class TraceFiles {
  /// The system property that names the directory. If it is empty, no trace is written.
  static final String DIRECTORY = "tern.traces";

  private static @Nullable Path temporary;
  private static int lastUnshrunk;

  private TraceFiles() {}

  /// Writes a trace, and returns a line for the test's message. A failure is only mentioned in that
  /// line, as it must not hide the failure of the test.
  public static synchronized String save(String name, Supplier<String> trace) {
    if ("".equals(System.getProperty(DIRECTORY))) {
      return "";
    }
    try {
      var text = "{\"ternPage\":%s,\"graph\":%s}\n".formatted(PageTrace.VERSION, trace.get());
      var stem = name.replaceAll("\\W+", "-") + suffix(text);
      var file = Plain.of(Files.writeString(place(stem), text).toAbsolutePath().toString());
      var word = file.matches("[\\w/.:-]+") ? file : "'" + file.replace("'", "'\\''") + "'";
      return "To step through the trace in a browser: tern page " + word + "\n";
    } catch (IOException | RuntimeException | VirtualMachineError | AssertionError e) {
      return "The trace was not saved for tern page: " + OneLine.of(e.toString()) + "\n";
    }
  }

  /// Returns a hash of the trace. While jqwik shrinks a schedule, it returns a hash of the test and
  /// its first failure instead, so that each failing attempt replaces the one before.
  private static String suffix(String text) {
    var calls =
        StackWalker.getInstance()
            .walk(all -> all.map(it -> it.getClassName() + "." + it.getMethodName()).toList());
    if (calls.contains("tern.harness.Schedule.requireHolds")
        && calls.stream().anyMatch(it -> it.startsWith("net.jqwik.engine.properties.shrinking."))) {
      var test = calls.stream().takeWhile(it -> !it.startsWith("net.jqwik.")).toList();
      return "-%08x-shrunk".formatted(test.hashCode() + lastUnshrunk);
    }
    lastUnshrunk = text.hashCode();
    return "-%08x".formatted(lastUnshrunk);
  }

  /// Returns a file in the output directory of Maven or Gradle, or else a temporary one.
  private static Path place(String stem) throws IOException {
    var built =
        Stream.of(Path.of("target", "tern"), Path.of("build", "tern"))
            .filter(it -> Files.isDirectory(it.getName(0)));
    var directory =
        Stream.concat(Stream.ofNullable(System.getProperty(DIRECTORY)).map(Path::of), built)
            .findFirst();
    if (directory.isEmpty() && temporary == null) {
      temporary = Files.createTempDirectory("tern-");
    }
    return Files.createDirectories(directory.orElse(temporary)).resolve(stem + ".json");
  }
}
