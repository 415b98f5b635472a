package tern.checker.lab.crash;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  /// The parts of a crash. They may have any prefix, and a paste may join them on one line.
  private static final Pattern PART =
      Pattern.compile(
          """
          In\\ function\\ '[^(]{0,300}?(?<function>[\\w:~]{1,200}+)\\(
          | (?<assertion>(?:\\b\\w{1,99}+\\.\\w++:\\ ?\\d++:?\\ )?
              (?:FAILED\\ (?:ceph_)?assert | \\bceph_assert | ceph_abort_msg))\\(
          | (?<death>Assertion\\ [`'].{1,500}?'\\ failed | terminate\\ called\\ after[^']{0,99}'[^']{1,200}')
          | (?<what>what\\(\\):.{0,200})
          | (?<signal>Caught\\ signal\\ \\([^)]{1,50}\\))
          | (?<start>"backtrace" | ceph\\ version\\ (?=\\d))
          | (?<=ceph\\ version\\ |"ceph_version":\\ ?")(?<version>\\d[\\w.-]{0,50})
          | (?:(?<![^\\s:])\\d{1,3}:\\ |")(?<frame>\\([\\w:~]*+(?=[(<+\\[]) | \\w++(?=\\(\\)) | [^\\s"(]{1,300}+\\(\\+0x)
          """,
          Pattern.COMMENTS);

  /// A line without any of these has no part of a crash. They are much faster to find than [#PART].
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
          "ceph version",
          "ceph_version",
          "backtrace");

  private final String process;
  private final List<Report> reports = new ArrayList<>();
  private final List<String> frames = new ArrayList<>();
  private String place = "";
  private String function = "";
  private String line = "";
  private String version = "";

  CrashText(String process) {
    this.process = process;
  }

  static Optional<Crash> first(String process, String text) {
    var reader = new CrashText(process);
    text.lines().forEach(line -> reader.read(line, ""));
    return reader.end().stream().findFirst().map(Report::crash);
  }

  /// Reads the next line, which is at the place `where`.
  void read(String raw, String where) {
    if (HINTS.stream().noneMatch(raw::contains)) {
      return;
    }
    var text =
        ESCAPE.matcher(raw).replaceAll(it -> Matcher.quoteReplacement(ESCAPES.get(it.group())));
    for (var part = PART.matcher(text); part.find(); ) {
      if (part.group("function") != null) {
        end();
        function = part.group("function");
      } else if (part.group("assertion") != null) {
        endIf(!line.isEmpty() || !frames.isEmpty());
        int end = endOfCondition(text, part.end());
        line = end < 0 ? "" : text.substring(part.start(), end);
        part.region(Math.max(end, part.end()), text.length());
      } else if (part.group("death") != null) {
        end();
        line = part.group();
      } else if (part.group("what") != null && line.endsWith("'")) {
        line += " " + part.group().strip().replaceAll("\\s+", " ");
      } else if (part.group("signal") != null) {
        endIf(!frames.isEmpty() || !part.group().equals(ABORTED) || line.startsWith("Caught"));
        line = line.isEmpty() && function.isEmpty() ? part.group() : line;
      } else if (part.group("start") != null) {
        endIf(!frames.isEmpty());
      } else if (part.group("version") != null) {
        version = part.group();
      } else if (part.group("frame") != null) {
        frames.add(part.group("frame").replace("(", ""));
      }
      if (place.isEmpty() && !(frames.isEmpty() && (function + line).isEmpty())) {
        place = where;
      }
    }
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

  /// Ends the current crash, and returns all crashes so far.
  List<Report> end() {
    var crash = new Crash(process, function, line, stack(), version);
    var recent = reports.subList(Math.max(0, reports.size() - REMEMBERED), reports.size());
    if (!(crash.stack().isEmpty() && (function + line).isEmpty())
        && recent.stream().noneMatch(it -> repeats(crash, it.crash()))) {
      recent.removeIf(it -> repeats(it.crash(), crash));
      reports.add(new Report(place, crash));
    }
    place = function = line = "";
    frames.clear();
    return reports;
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
