package tern.cli.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tern.support.Cleanup;
import tern.support.OutputFile;
import tern.support.TextFiles;
import tern.support.UserError;

/// The directory of `tern fuzz --output`. The files of one violation share a stem, which no other
/// violation has, even if another campaign writes to the directory or the file system ignores case.
final class ViolationFiles {
  /// The maximum length of a stem in UTF-8, before its number. File systems allow 143 to 255 bytes.
  private static final int MAX_BYTES = 110;

  private static final Pattern UNSAFE = Pattern.compile("[^\\p{L}\\p{Nd}\\p{Mn}\\p{Mc}_]+");
  private static final Pattern WORD = Pattern.compile("(?:^|-)(.)");
  private static final Pattern TEST = Pattern.compile("Fuzz(.*)Test\\.java");

  private final Path directory;

  /// The [keys][#key] of the stems that this run has tried.
  private final Set<String> usedKeys = new HashSet<>();

  /// The files of the traces that have yet to be shrunk, by their violation.
  private final Map<String, Path> unshrunk = new HashMap<>();

  /// The text of a trace file.
  ///
  /// @param suffix the extension of the file, with its dot
  /// @param text returns the text for a file, of which only the directory matters
  record TraceText(String suffix, Function<Path, String> text) {}

  ViolationFiles(Path directory) {
    this.directory = directory;
  }

  Path directory() {
    return directory;
  }

  /// Writes a violation's trace and diagram in place of its [kept][#keep] trace, and returns the
  /// trace's file.
  ///
  /// @param words the words from which the stem is made
  Path write(String violation, String words, TraceText trace, String diagram) {
    var texts = new LinkedHashMap<String, String>();
    texts.put(".txt", diagram); // the suffix that every violation has
    texts.put(trace.suffix, text(trace));
    var file = directory.resolve(writeUnderFreeStem(stem(words), texts) + trace.suffix);
    Optional.ofNullable(unshrunk.remove(violation)).ifPresent(Cleanup::delete);
    return file;
  }

  /// Writes a trace that has yet to be shrunk, unless the violation has one.
  void keep(String violation, String words, TraceText trace) {
    try {
      unshrunk.computeIfAbsent(
          violation,
          _ -> {
            var texts = new LinkedHashMap<>(Map.of(trace.suffix, text(trace)));
            var stem = writeUnderFreeStem(stem(words) + "-unshrunk", texts);
            return directory.resolve(stem + trace.suffix);
          });
    } catch (UserError | IllegalArgumentException _) {
      // If the file cannot be written, or the steps do not repeat, the shrunk trace says so.
    }
  }

  /// Returns the text of a trace before its file has a name, which does not affect the text.
  private String text(TraceText trace) {
    return trace.text.apply(directory.resolve(trace.suffix));
  }

  /// Writes one file for each suffix in `texts`, and returns their stem. That is the first of
  /// `wanted`, `wanted-2` and so on that is free, or whose files an earlier run wrote with the same
  /// texts.
  private String writeUnderFreeStem(String wanted, SequencedMap<String, String> texts) {
    try {
      var taken = keysInDirectory();
      for (int number = 1; ; number++) {
        var stem = number == 1 ? wanted : wanted + "-" + number;
        var files = new LinkedHashMap<Path, String>();
        texts.forEach((suffix, text) -> files.put(directory.resolve(stem + suffix), text));
        if (!usedKeys.add(key(stem))) {
          continue;
        }
        if (taken.contains(key(stem)) ? existWithSameTexts(files) : create(files)) {
          return stem;
        }
      }
    } catch (IOException e) {
      throw new UserError("cannot write to " + directory + ": " + TextFiles.reason(e), e);
    }
  }

  private Set<String> keysInDirectory() throws IOException {
    try (var files = Files.list(directory)) {
      return files
          .map(OutputFile::name)
          .map(name -> TEST.matcher(name).replaceFirst("$1").replaceFirst("\\..*", ""))
          .map(ViolationFiles::key)
          .collect(Collectors.toSet());
    }
  }

  /// Returns the part of a stem that remains in a test's class name on a file system that ignores
  /// case.
  private static String key(String stem) {
    return Normalizer.normalize(stem, Normalizer.Form.NFC)
        .replace("-", "")
        .toUpperCase(Locale.ROOT);
  }

  private static boolean existWithSameTexts(Map<Path, String> files) {
    return files.entrySet().stream()
        .allMatch(it ->
            Files.isRegularFile(it.getKey()) && TextFiles.peek(it.getKey()).equals(it.getValue()));
  }

  /// Writes the files, unless another process has just created the first of them.
  private static boolean create(SequencedMap<Path, String> files) throws IOException {
    try {
      Cleanup.uninterrupted(() -> {
        Files.createFile(files.firstEntry().getKey());
        OutputFile.write(files);
      });
      return true;
    } catch (FileAlreadyExistsException _) {
      return false;
    }
  }

  /// Joins the letters and digits of `words` with hyphens, and cuts the result if it is too long.
  private String stem(String words) {
    var stem = UNSAFE.matcher(Normalizer.normalize(words, Normalizer.Form.NFC)).replaceAll("-");
    try {
      var _ = directory.resolve(stem);
    } catch (InvalidPathException _) { // the locale restricts file names
      stem = stem.replaceAll("\\W+", "-");
    }
    stem = stem.substring(0, Math.min(stem.length(), MAX_BYTES + 1));
    while (stem.getBytes(UTF_8).length > MAX_BYTES) {
      stem = stem.substring(0, stem.offsetByCodePoints(stem.length(), -1));
    }
    stem = stem.replaceAll("^-|-$", "");
    return stem.isEmpty() ? "violation" : stem;
  }

  /// Returns the file for the page of the violation whose trace is in `trace`.
  static Path page(Path trace) {
    return trace.resolveSibling(stemOf(trace) + ".html");
  }

  /// Returns the file for the JUnit test of the violation whose trace is in `trace`.
  static Path test(Path trace) {
    var camel = WORD.matcher(stemOf(trace)).replaceAll(it -> it.group(1).toUpperCase(Locale.ROOT));
    return trace.resolveSibling("Fuzz" + camel + "Test.java");
  }

  private static String stemOf(Path file) {
    return OutputFile.name(file).replaceFirst("\\..*", "");
  }
}
