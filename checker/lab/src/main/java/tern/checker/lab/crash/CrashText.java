package tern.checker.lab.crash;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Finds the crashes in the text of one process. Ceph prints each crash several times: as an
/// assertion or exception, as a signal, and in its dump of recent events. Only the first full copy
/// is kept.
final class CrashText {
  private static final String ABORTED = "Caught signal (Aborted)";
  private static final int REMEMBERED = 16;

  /// The escapes of JSON, syslog and HTML that a pasted crash may contain.
  private static final Map<String, String> ESCAPES =
      Map.of(
          "\\n", " ", "#012", " ", "\\\"", "\"", "\\u003e", ">", "&gt;", ">", "&lt;", "<", "&amp;",
          "&", "&quot;", "\"", "&#39;", "'", "\u00a0", " ");

  private static final Pattern ESCAPE =
      Pattern.compile(
          ESCAPES.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|")));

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
  private static final int UNWRAPPED = 132;

  /// The number of short lines after which the next one with a blank margin begins a new paragraph.
  private static final int PARAGRAPH = 200;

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
  private final List<String> frames = new ArrayList<>();
  private final Paste paragraph = new Paste();

  /// The place of each line of the paragraph, by the line's index in it.
  private final NavigableMap<Integer, String> places = new TreeMap<>();

  /// The program that the text has last named, such as `ceph-osd`; empty if it is not Ceph's.
  private String program = "";

  private String process = "";
  private String place = "";
  private String function = "";
  private String line = "";
  private String version = "";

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
    if (places.size() > PARAGRAPH * (raw.isEmpty() || raw.startsWith(" ") ? 1 : 10)) {
      readParagraph();
    }
    places.put(paragraph.add(raw), where);
    if (raw.length() > UNWRAPPED) {
      readParagraph();
    }
  }

  /// Returns all crashes, after the last line.
  List<CrashReport> finish() {
    readParagraph();
    end();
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
    // Maps an index in the plain text to its distance from the index in the escaped text.
    var shifts = new TreeMap<Integer, Integer>(Map.of(0, 0));
    var text =
        ESCAPE
            .matcher(escaped)
            .replaceAll(it -> {
              var plain = ESCAPES.getOrDefault(it.group(), "");
              int saved = shifts.lastEntry().getValue() + it.group().length() - plain.length();
              shifts.put(it.end() - saved, saved);
              return Matcher.quoteReplacement(plain);
            });
    for (var part = PART.matcher(text); part.find(); ) {
      int start = part.start();
      if (part.group("function") != null) {
        end();
        function = part.group("function");
      } else if (part.group("assertion") != null) {
        endIf(!line.isEmpty() || !frames.isEmpty());
        int end = endOfCondition(text, part.end());
        line = end < 0 ? "" : spaced(text.substring(start, end));
        part.region(Math.max(end, part.end()), text.length());
      } else if (part.group("death") != null) {
        end();
        line = spaced(part.group());
      } else if (part.group("what") != null && line.endsWith("'")) {
        line += " " + spaced(part.group());
      } else if (part.group("signal") != null) {
        var signal = spaced(part.group());
        endIf(!frames.isEmpty() || !signal.equals(ABORTED) || line.startsWith("Caught"));
        line = line.isEmpty() && function.isEmpty() ? signal : line;
      } else if (part.group("start") != null) {
        endIf(!frames.isEmpty());
      } else if (part.group("version") != null) {
        version = part.group();
      } else if (part.group("program") != null) {
        program = part.group().matches("ceph-.*|radosgw") ? part.group() : "";
      } else if (part.group("frame") != null) {
        frames.add(part.group("frame").replace("(", ""));
      } else if (part.group("gdb") != null) {
        frames.add(part.group("gdb"));
      }
      if (place.isEmpty() && !(frames.isEmpty() && (function + line).isEmpty())) {
        place = places.floorEntry(start + shifts.floorEntry(start).getValue()).getValue();
        process = program;
      }
    }
  }

  private static String spaced(String text) {
    return text.strip().replaceAll("\\s+", " ");
  }

  /// Returns the index after the parenthesis that closes a condition, or -1 if it is cut off.
  private static int endOfCondition(String text, int start) {
    for (int i = start, depth = 1; i < Math.min(text.length(), start + 1000); i++) {
      depth += text.charAt(i) == '(' ? 1 : text.charAt(i) == ')' ? -1 : 0;
      if (depth == 0) {
        return i + 1;
      }
    }
    return -1;
  }

  private void endIf(boolean condition) {
    if (condition) {
      end();
    }
  }

  /// Ends the current crash.
  private void end() {
    var crash = new Crash(process, function, line, stack(), version);
    var recent = reports.subList(Math.max(0, reports.size() - REMEMBERED), reports.size());
    if (!(crash.stack().isEmpty() && (function + line).isEmpty())
        && recent.stream().noneMatch(it -> repeats(crash, it.crash()))) {
      recent.removeIf(it -> repeats(it.crash(), crash));
      reports.add(new CrashReport(place, crash));
    }
    place = function = line = "";
    frames.clear();
  }

  /// Whether `crash` says nothing that `other` does not.
  private static boolean repeats(Crash crash, Crash other) {
    return List.of("", ABORTED, other.line()).contains(crash.line())
        && List.of("", other.function()).contains(crash.function())
        && other.stackBeginsWith(crash.innermost());
  }

  private List<String> stack() {
    var stack = new ArrayList<String>();
    int abort = frames.indexOf("abort");
    for (int i = 0; i < frames.size(); i++) {
      var frame = frames.get(i);
      if (stack.isEmpty() && frame.matches("ceph::__ceph_a.*|std::__throw_.*")) {
        stack.add(frame.startsWith("std::") ? frame : Crash.ASSERT);
      } else if (frame.contains("::") && !frame.matches("(std::|__|ceph::__).*")) {
        // The C library's assert calls abort through two functions, which often have no names.
        if (stack.isEmpty() && abort >= 0 && i == abort + 3) {
          stack.add(Crash.PLAIN_ASSERT);
        }
        stack.add(frame);
      }
    }
    return stack;
  }
}
