package tern.checker.engine.fuzz;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The contents of one file of a [CorpusDirectory], as far as they can be read.
///
/// A file has a header line, followed by one line for each step. A step's line has three fields:
/// the line number of the preceding step (1 for none), a mark, and the step's name. If the step
/// gave new coverage, its mark is the coverage hash. The mark is `!` if the step ends in a
/// violation, and otherwise `-`.
///
/// @param problem a sentence that says why some or all of the file was skipped
record CorpusFile(
    List<Corpus.Entry> entries, List<List<String>> violations, Optional<String> problem) {
  static final String HEAD = "tern corpus 1";

  private static final Pattern NEWER = Pattern.compile("tern corpus ([2-9]|[1-9]\\d+)");
  private static final Pattern LINE =
      Pattern.compile("([1-9]\\d{0,8}) (-|!|[0-9a-f]{16}) (.*)", Pattern.DOTALL);

  static CorpusFile read(Path file) {
    var lines = text(file).lines().toList();
    var head = lines.isEmpty() ? "" : lines.getFirst().strip();
    if (!head.equals(HEAD)) {
      var why =
          NEWER.matcher(head).matches()
              ? "a newer release of Tern wrote it; upgrade to use it"
              : "it is empty or damaged; no other file depends on it";
      return new CorpusFile(
          List.of(), List.of(), Optional.of("Skipped " + file + ": " + why + "."));
    }
    var entries = new ArrayList<Corpus.Entry>();
    var violations = new ArrayList<List<String>>();
    var trails = new ArrayList<>(List.of(SchedulePrefix.START));
    for (var line : lines.subList(1, lines.size())) {
      var parts = LINE.matcher(line);
      if (!parts.matches() || Integer.parseInt(parts.group(1)) > trails.size()) {
        break;
      }
      var trail =
          new SchedulePrefix(
              trails.get(Integer.parseInt(parts.group(1)) - 1), parts.group(3).intern());
      trails.add(trail);
      switch (parts.group(2)) {
        case "-" -> {}
        case "!" -> violations.add(trail.schedule());
        default ->
            entries.add(
                new Corpus.Entry(HexFormat.fromHexDigitsToLong(parts.group(2)), trail, null));
      }
    }
    var damage =
        "Skipped %s from line %s on: that line is damaged.".formatted(file, trails.size() + 1);
    boolean whole = lines.stream().skip(trails.size()).allMatch(String::isBlank);
    return new CorpusFile(entries, violations, whole ? Optional.empty() : Optional.of(damage));
  }

  private static String text(Path file) {
    try {
      var bytes = Files.readAllBytes(file);
      boolean wide = bytes.length > 0 && (bytes[0] & 0xFE) == 0xFE; // a byte order mark of UTF-16
      return new String(bytes, wide ? UTF_16 : UTF_8).replace("\uFEFF", "");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }
}
