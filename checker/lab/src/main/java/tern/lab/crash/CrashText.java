package tern.lab.crash;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the crashes in the text of one process. Ceph prints each crash several times: as an
/// assertion or exception, as a signal, and in its dump of recent events. Only the first full copy
/// is kept.
final class CrashText {
  private static final String ABORTED = "Caught signal (Aborted)";

  /// The number of latest crashes that a new one is compared with.
  private static final int REMEMBERED = 16;

  private static final int MAX_CONDITION_LENGTH = 1000;

  /// The parts of a crash. They may have any prefix, and a paste may join them on one line, or wrap
  /// them at any space.
  private static final Pattern PART =
      Pattern.compile(
          """
          In\\s+function\\s+'[^(]{0,300}?(?<function>[\\w:~]{1,200}+)\\(
          | (?<assertion>(?:[A-Za-z_]{1,99}+\\d?\\.\\w++:\\s*+\\d++:?\\s++)?
              (?:FAILED\\s++(?:ceph_)?assert | \\bceph_assert | ceph_abort_msg))\\(
          | (?<death>Assertion\\s[`'](?s:.){1,500}?'\\sfailed
              | terminate\\s+called\\s+after[^']{0,99}'[^']{1,200}')
          | (?<what>what\\(\\):\\s*+[^\\n*]{0,200})
          | (?<signal>Caught\\s+signal\\s+\\([^)]{1,50}\\))
          | (?<start>"backtrace" | ceph\\s+version\\s+(?=\\d))
          | (?<=ceph\\s{1,2}version\\s{1,2}|"ceph_version":\\s?")(?<version>\\d[\\w.-]{0,50})
          | (?<program>(?<![\\w.-])[\\w.-]{1,99}+(?=\\[\\d+]:|,\\spid))
          | (?:(?<![^\\s:)\\]])\\d{1,3}:\\s*+|")
              (?<frame>\\([\\w:~]*+(?=[(<+\\[]) | \\w++(?=\\(\\)) | [^\\s"(]{1,300}+\\(\\+0x)
          | \\#\\d{1,3}\\s++(?:0x\\w++\\s++in\\s++)?(?<gdb>[\\w:~]++)(?=\\s?[(<])
          """,
          Pattern.COMMENTS);

  /// A line that is longer than this has not been wrapped.
  private static final int MAX_WRAPPED_LENGTH = 132;

  /// The number of short lines after which the next one with a blank margin begins a new paragraph.
  private static final int PARAGRAPH_LINES = 200;

  /// The number of short lines after which any line begins a new paragraph.
  private static final int MAX_PARAGRAPH_LINES = 10 * PARAGRAPH_LINES;

  /// Text without any of these has no part of a crash. They are much faster to find than [#PART].
  private static final List<String> HINTS =
      List.of(
          "ssert",
          "abort",
          "function",
          "signal",
          "terminate",
          "()",
          "+0x",
          "+0)",
          "version",
          " in ",
          "backtrace");

  private final List<CrashReport> reports = new ArrayList<>();

  /// The lines that are searched together, because a part may be wrapped across them.
  private final Paste paragraph = new Paste();

  /// The place of each line of the paragraph, by the line's index in it.
  private final NavigableMap<Integer, String> places = new TreeMap<>();

  /// The program that the text has last named, such as `ceph-osd`; empty if it is not Ceph's.
  private String program = "";

  /// The version of Ceph that the text has last named.
  private String version = "";

  private CrashParts current = new CrashParts();

  /// Returns the different crashes in a text.
  static List<CrashReport> all(String text, String where) {
    var reader = new CrashText();
    text.lines().forEach(line -> reader.read(line, where));
    return reader.finish();
  }

  static Optional<Crash> first(String text) {
    return all(text, "").stream().findFirst().map(CrashReport::crash);
  }

  /// Reads the next line, which is at the place `where`.
  void read(String raw, String where) {
    boolean hasBlankMargin = raw.isEmpty() || raw.startsWith(" ");
    if (places.size() > (hasBlankMargin ? PARAGRAPH_LINES : MAX_PARAGRAPH_LINES)) {
      readParagraph();
    }
    places.put(paragraph.add(raw), where);
    if (raw.length() > MAX_WRAPPED_LENGTH) {
      readParagraph();
    }
  }

  /// Returns all crashes, after the last line.
  List<CrashReport> finish() {
    readParagraph();
    endCrash();
    return reports;
  }

  private void readParagraph() {
    var text = paragraph.take();
    if (HINTS.stream().anyMatch(text::contains)) {
      readParts(text);
    }
    places.clear();
  }

  private void readParts(String escaped) {
    var plain = new UnescapedText(escaped);
    for (var part = PART.matcher(plain.text); part.find(); ) {
      int start = part.start();
      if (part.group("assertion") != null) {
        int end = readAssertion(plain.text, start, part.end());
        part.region(end, plain.text.length());
      } else {
        readPart(part);
      }
      if (current.place.isEmpty() && !current.isEmpty()) {
        current.place = places.floorEntry(plain.originalIndex(start)).getValue();
        current.process = program;
      }
    }
  }

  /// Reads an assertion with its condition, and returns the index at which the search goes on.
  private int readAssertion(String text, int start, int conditionStart) {
    if (!current.line.isEmpty() || current.hasFrames()) {
      endCrash();
    }
    var end = endOfCondition(text, conditionStart);
    end.ifPresent(index -> current.line = spaced(text.substring(start, index)));
    return end.orElse(conditionStart);
  }

  /// Reads any other part. One that cannot continue the current crash begins the next.
  private void readPart(Matcher part) {
    if (part.group("function") != null) {
      endCrash();
      current.function = part.group("function");
    } else if (part.group("death") != null) {
      endCrash();
      current.line = spaced(part.group());
    } else if (part.group("what") != null && current.line.endsWith("'")) {
      current.line += " " + spaced(part.group());
    } else if (part.group("signal") != null) {
      readSignal(spaced(part.group()));
    } else if (part.group("start") != null && current.hasFrames()) {
      endCrash();
    } else if (part.group("version") != null) {
      version = part.group();
    } else if (part.group("program") != null) {
      program = part.group().matches("ceph-.*|radosgw") ? part.group() : "";
    } else if (part.group("frame") != null) {
      current.frames.add(part.group("frame").replace("(", ""));
    } else if (part.group("gdb") != null) {
      current.frames.add(part.group("gdb"));
    }
  }

  /// Reads a signal. An abort that directly follows an assertion or an exception belongs to it.
  private void readSignal(String signal) {
    if (current.hasFrames() || !signal.equals(ABORTED) || current.line.startsWith("Caught")) {
      endCrash();
    }
    if (!current.hasFailure()) {
      current.line = signal;
    }
  }

  private static String spaced(String text) {
    return text.strip().replaceAll("\\s+", " ");
  }

  /// Returns the index after the parenthesis that closes a condition, unless it is cut off.
  private static OptionalInt endOfCondition(String text, int start) {
    int depth = 1;
    for (int i = start; i < Math.min(text.length(), start + MAX_CONDITION_LENGTH); i++) {
      if (text.charAt(i) == '(') {
        depth++;
      } else if (text.charAt(i) == ')' && --depth == 0) {
        return OptionalInt.of(i + 1);
      }
    }
    return OptionalInt.empty();
  }

  /// Ends the current crash. Keeps it unless it repeats a recent one, and drops those that it
  /// completes.
  private void endCrash() {
    var stack = current.stack();
    var crash = new Crash(current.process, current.function, current.line, stack, version);
    var recent = reports.subList(Math.max(0, reports.size() - REMEMBERED), reports.size());
    if ((current.hasFailure() || !stack.isEmpty())
        && recent.stream().noneMatch(it -> repeats(crash, it.crash()))) {
      recent.removeIf(it -> repeats(it.crash(), crash));
      reports.add(new CrashReport(current.place, crash));
    }
    current = new CrashParts();
  }

  /// Whether `crash` says nothing that `other` does not.
  private static boolean repeats(Crash crash, Crash other) {
    var line = crash.line();
    return (line.isEmpty() || line.equals(ABORTED) || line.equals(other.line()))
        && (crash.function().isEmpty() || crash.function().equals(other.function()))
        && other.stackBeginsWith(crash.innermost());
  }
}
