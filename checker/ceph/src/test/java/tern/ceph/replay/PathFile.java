package tern.ceph.replay;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.ceph.codec.CodecException;
import tern.ceph.codec.EventCodec;
import tern.ceph.trace.describe.Actions;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Value;
import tern.kernel.Event;
import tern.support.TextFiles;
import tern.support.UserError;

/// Reads and writes a `.paths` file, which has the paths of one model.
///
/// A line `NAME = VALUE` sets a constant, and a line that begins with `#` is a comment. Every other
/// line is a path: its steps as diagrams print them, such as `ExportDir(r0, /a, r1)`, with spaces
/// between them.
final class PathFile {
  private static final Path CORPUS = Path.of("src/test/resources/replay");
  private static final EventCodec EVENTS = new EventCodec();
  private static final Pattern STEP = Pattern.compile("([^\\s(]+)(?:\\(([^)]*)\\))?");

  private PathFile() {}

  /// Returns the paths of all files in `src/test/resources/replay`.
  static List<ReplayPath> corpus() {
    try (var files = Files.list(CORPUS)) {
      return files
          .filter(it -> it.toString().endsWith(".paths"))
          .sorted()
          .flatMap(it -> read(it).stream())
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the paths of a file.
  ///
  /// @throws UserError if the file has no path, or has an invalid constant or step
  static List<ReplayPath> read(Path file) {
    var lines = TextFiles.read(file).lines().map(it -> it.replaceFirst("^#.*", "")).toList();
    var model = model(file, lines.stream().filter(PathFile::isConstant).toList());
    var paths = new ArrayList<ReplayPath>();
    for (int i = 0; i < lines.size(); i++) {
      var line = lines.get(i);
      if (!line.isBlank() && !isConstant(line)) {
        var origin = file + ":" + (i + 1);
        var steps = STEP.matcher(line).results().map(step -> event(origin, step)).toList();
        paths.add(new ReplayPath(origin, model, steps, ReplayPath.Kind.STRICT));
      }
    }
    if (paths.isEmpty()) {
      throw new UserError(file + " has no path");
    }
    return paths;
  }

  private static boolean isConstant(String line) {
    return line.matches("\\w+ *=.*");
  }

  private static ReplayModel model(Path file, List<String> assignments) {
    try {
      return ReplayModel.of(assignments);
    } catch (UserError | CodecException e) {
      throw new UserError(file + ": " + e.getMessage(), e);
    }
  }

  private static Event event(String origin, MatchResult step) {
    var parameters = Stream.ofNullable(step.group(2)).flatMap(it -> Stream.of(it.split(",", -1)));
    try {
      return EVENTS.decode(new ActionCall(step.group(1), parameters.map(PathFile::value).toList()));
    } catch (CodecException e) {
      throw new UserError(origin + ": " + step.group() + ": " + e.getMessage(), e);
    }
  }

  /// Reads a rank such as `r1`, a number, or the name of a directory or a client.
  private static Value value(String parameter) {
    var text = parameter.strip();
    return text.matches("r?\\d+")
        ? Value.of(Integer.parseInt(text.replace("r", "")))
        : Value.of(text);
  }

  /// Returns the text of a file that has one path.
  static String text(ReplayPath path) {
    var steps = path.steps().stream().map(it -> Actions.call(it).toString()).collect(joining(" "));
    return String.join("\n", path.model().assignments()) + "\n\n" + steps + "\n";
  }
}
