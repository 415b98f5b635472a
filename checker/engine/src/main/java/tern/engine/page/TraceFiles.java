package tern.engine.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.NodeSystem;
import tern.engine.report.TraceEnd;
import tern.engine.text.OneLine;
import tern.engine.text.Plain;
import tern.engine.text.PrintableText;
import tern.engine.text.Shell;
import tern.engine.usercode.OptionalWork;
import tern.harness.Property;

/// Writes the traces of failed tests, as files that `tern page` opens. If the class path has a
/// [#VIEWER], as in an assignment, it also writes each trace as a page of its own.
public final class TraceFiles {
  /// The system property that names the directory. If it is empty, no trace is written.
  static final String DIRECTORY = "tern.traces";

  /// The name of the resource that holds the browser page, without any data.
  public static final String VIEWER = "tern-viewer.html";

  private static @Nullable Path temporary;
  private static int lastUnshrunk;

  private TraceFiles() {}

  /// Whether [#save] writes a page, which opens without Tern.
  public static boolean writesPages() {
    return isEnabled() && viewer() != null;
  }

  private static boolean isEnabled() {
    return !"".equals(System.getProperty(DIRECTORY));
  }

  private static @Nullable URL viewer() {
    return TraceFiles.class.getResource("/" + VIEWER);
  }

  /// Saves the trace of a failed test, and returns the lines that say how to open it.
  public static <S, E> String save(
      NodeSystem<S, ?, ?, E> protocol,
      List<Property<S>> properties,
      tern.checker.engine.Path<S, E> path,
      TraceEnd end,
      List<String> conclusion) {
    var name = PageStates.name(protocol);
    return saveGraph(
        name,
        () -> PageTrace.json(protocol, properties, name, /* set= */ "", path, end, conclusion));
  }

  /// Writes a trace's JSON, and returns the lines for the test's message. A failure is only
  /// mentioned in those lines, as it must not hide the failure of the test.
  public static synchronized String saveGraph(String name, Supplier<String> trace) {
    if (!isEnabled()) {
      return "";
    }
    try {
      var graph = OptionalWork.page(trace);
      var text = "{\"ternPage\":%s,\"graph\":%s}\n".formatted(PageTrace.VERSION, graph);
      var stem = name.replaceAll("\\W+", "-") + suffix(text);
      var file = write(stem + ".json", text);
      var viewer = viewer();
      if (viewer != null) {
        var page = write(stem + ".html", page(viewer, name, graph));
        return "To see every step, open this file in a browser:\n" + page + "\n";
      }
      return "To step through the trace in a browser: tern page " + Shell.quoted(file) + "\n";
    } catch (ExecutionException e) {
      return notSaved(String.valueOf(e.getMessage()));
    } catch (IOException | RuntimeException | VirtualMachineError e) {
      return notSaved(e.toString());
    }
  }

  private static String notSaved(String reason) {
    return "The trace was not saved for tern page: " + OneLine.of(reason) + "\n";
  }

  private static String page(URL viewer, String title, String graph) throws IOException {
    try (var html = viewer.openStream()) {
      var data = "{\"title\":%s,\"graphs\":[%s]}".formatted(PrintableText.quoted(title), graph);
      return PageHtml.with(new String(html.readAllBytes(), UTF_8), "data", data);
    }
  }

  /// Writes a file, and returns its absolute path.
  private static String write(String name, String text) throws IOException {
    var file = Files.createDirectories(directory()).resolve(name);
    return Plain.of(Files.writeString(file, text).toAbsolutePath().toString());
  }

  /// Returns a hash of the trace. While jqwik shrinks a schedule, it returns a hash of the test and
  /// its first failure instead, so that each failing attempt replaces the one before.
  private static String suffix(String text) {
    var calls =
        StackWalker.getInstance()
            .walk(all -> all.map(it -> it.getClassName() + "." + it.getMethodName()).toList());
    if (calls.stream().anyMatch(it -> it.endsWith(".ReplayedSchedule.requireHolds"))
        && calls.stream().anyMatch(it -> it.startsWith("net.jqwik.engine.properties.shrinking."))) {
      var test = calls.stream().takeWhile(it -> !it.startsWith("net.jqwik.")).toList();
      return "-%08x-shrunk".formatted(test.hashCode() + lastUnshrunk);
    }
    lastUnshrunk = text.hashCode();
    return "-%08x".formatted(lastUnshrunk);
  }

  /// Returns a directory in the output of Maven or Gradle, or else a temporary one.
  private static Path directory() throws IOException {
    var built =
        Stream.of(Path.of("target", "tern"), Path.of("build", "tern"))
            .filter(it -> Files.isDirectory(it.getName(0)));
    var directory =
        Stream.concat(Stream.ofNullable(System.getProperty(DIRECTORY)).map(Path::of), built)
            .findFirst();
    if (directory.isPresent()) {
      return directory.get();
    }
    if (temporary == null) {
      temporary = Files.createTempDirectory("tern-");
    }
    return temporary;
  }
}
