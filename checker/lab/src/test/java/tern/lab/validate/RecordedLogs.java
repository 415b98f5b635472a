package tern.lab.validate;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.binding.Installation;
import tern.lab.log.LogFile;
import tern.lab.log.Logs;

/// Logs that `tern ceph record` wrote, without many lines that the check does not read. Each
/// directory names the release, and the scenario or its point of interest. `pacific-changed-pin`,
/// `reef-load`, `reef-mkdirs`, `reef-shared-lock` and `reef-step-order` end early.
///
/// @param files the lines of each daemon's log, which a test may change
record RecordedLogs(SortedMap<String, List<String>> files) {
  static final Path HOME =
      Installation.spec().resolveSibling("checker/lab/src/test/resources/recorded");

  static RecordedLogs read(Path directory) {
    var files = new TreeMap<String, List<String>>();
    try (var paths = Files.newDirectoryStream(directory, "mds.*.log*")) {
      for (var path : paths) {
        try (var file = new LogFile(path)) {
          var name = String.valueOf(path.getFileName()).replace(".xz", "");
          files.put(
              name,
              new ArrayList<>(new String(file.content().readAllBytes(), UTF_8).lines().toList()));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new RecordedLogs(files);
  }

  static RecordedLogs named(String name) {
    return read(HOME.resolve(name));
  }

  RecordedLogs copy() {
    var copy = new TreeMap<>(files);
    copy.replaceAll((_, lines) -> new ArrayList<>(lines));
    return new RecordedLogs(copy);
  }

  RecordedLogs replace(String regex, String replacement) {
    files.values().forEach(lines -> lines.replaceAll(it -> it.replaceAll(regex, replacement)));
    return this;
  }

  RecordedLogs replaceText(String text, String replacement) {
    return replace(Pattern.quote(text), Matcher.quoteReplacement(replacement));
  }

  /// Empties each line that contains one of some texts, and so keeps the numbers of the others.
  RecordedLogs blankLinesWith(String... texts) {
    for (var lines : files.values()) {
      lines.replaceAll(line -> Stream.of(texts).anyMatch(line::contains) ? "" : line);
    }
    return this;
  }

  /// Writes the logs into a directory, and checks them.
  LogCheck check(Path directory) {
    var paths = new ArrayList<Path>();
    try {
      for (var file : files.entrySet()) {
        paths.add(Files.write(directory.resolve(file.getKey()), file.getValue()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    try (var logs = Logs.open(paths, _ -> {})) {
      return new LogCheck(logs);
    }
  }
}
