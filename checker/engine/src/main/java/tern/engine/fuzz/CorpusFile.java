package tern.engine.fuzz;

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
import tern.engine.shrink.SchedulePrefix;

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

  /// The number of the header line, which stands for the empty schedule.
  static final int HEAD_LINE = 1;

  static final String NO_MARK = "-";
  static final String VIOLATION_MARK = "!";

  private static final Pattern NEWER = Pattern.compile("tern corpus ([2-9]|[1-9]\\d+)");
  private static final Pattern LINE =
      Pattern.compile(
          "(?<before>[1-9]\\d{0,8}) (?<mark>-|!|[0-9a-f]{16}) (?<step>.*)", Pattern.DOTALL);

  static CorpusFile read(Path file) {
    var lines = text(file).lines().toList();
    var head = lines.isEmpty() ? "" : lines.getFirst().strip();
    if (!head.endsWith(HEAD)) { // an editor may have put its mark before the header
      var why =
          NEWER.matcher(head).matches()
              ? "a newer release of Tern wrote it; upgrade to use it"
              : "it is empty, damaged or not in UTF-8; no other file depends on it";
      return new CorpusFile(
          List.of(), List.of(), Optional.of("Skipped " + file + ": " + why + "."));
    }
    var entries = new ArrayList<Corpus.Entry>();
    var violations = new ArrayList<List<String>>();
    var prefixOfLine = new ArrayList<>(List.of(SchedulePrefix.START));
    for (var line : lines.subList(1, lines.size())) {
      var parts = LINE.matcher(line);
      if (!parts.matches() || Integer.parseInt(parts.group("before")) > prefixOfLine.size()) {
        break;
      }
      var before = prefixOfLine.get(Integer.parseInt(parts.group("before")) - HEAD_LINE);
      var prefix = new SchedulePrefix(before, parts.group("step").intern());
      prefixOfLine.add(prefix);
      var mark = parts.group("mark");
      switch (mark) {
        case NO_MARK -> {}
        case VIOLATION_MARK -> violations.add(prefix.schedule());
        default ->
            entries.add(Corpus.Entry.withoutSnapshot(HexFormat.fromHexDigitsToLong(mark), prefix));
      }
    }
    var damage =
        "Skipped %s from line %s on: that line is damaged."
            .formatted(file, prefixOfLine.size() + 1);
    boolean whole = lines.stream().skip(prefixOfLine.size()).allMatch(String::isBlank);
    return new CorpusFile(entries, violations, whole ? Optional.empty() : Optional.of(damage));
  }

  private static String text(Path file) {
    try {
      // Files.readString would refuse the whole file for one damaged byte.
      return new String(Files.readAllBytes(file), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }
}
