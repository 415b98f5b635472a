package tern.checker.lab.crash;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tern.checker.lab.log.DaemonLog;
import tern.checker.lab.log.LogEntry;
import tern.tla.UserError;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A crash in an operator's input.
///
/// @param place the id of the crash report, or `FILE:LINE`
public record Report(String place, Crash crash) {
  private static final Pattern JSON =
      Pattern.compile(
          "(?s)\ufeff?\\s*+(\\[\\s*+]\\s*+|(\\[\\s*+)?\\{.*\"(crash_id|backtrace|assert_\\w+)\"\\s*+:.*)");

  /// A line between pasted reports, such as a shell's prompt.
  private static final Pattern PROMPT =
      Pattern.compile("(?m)(^|(?<=^[}\\]]))\\[?[\\p{Alpha}$#].*|\\A\ufeff");

  /// Returns a key that is equal for reports of the same failure, in any release.
  public List<Object> kind() {
    var condition = Crash.condition(crash.line());
    return List.of(
        crash.function(), condition.isEmpty() ? crash.line() : condition, crash.innermost());
  }

  /// Whether a file begins like the JSON of `ceph crash info` or `ceph crash ls`.
  public static boolean isJson(DaemonLog log) {
    return JSON.matcher(log.files().getLast().start()).matches();
  }

  /// Returns the different crashes in a log, or in any other text.
  public static List<Report> readText(DaemonLog log) {
    var reader = new CrashText("");
    for (LogEntry entry;
        (entry = log.next(it -> it.level() <= 0 || it.contains("FAILED"))) != null; ) {
      reader.read(entry.text(), entry.place());
    }
    return reader.end();
  }

  /// Returns a crash for each report in a list, or in a sequence of reports.
  public static List<Report> readJson(DaemonLog log) {
    var name = log.name();
    var reports = new ArrayList<Report>();
    try {
      var text = new String(log.files().getLast().content().readAllBytes(), UTF_8);
      var values =
          JsonMapper.shared()
              .readerFor(JsonNode.class)
              .<JsonNode>readValues(PROMPT.matcher(text).replaceAll("").replace('\u00a0', ' '));
      while (values.hasNextValue()) {
        var json = values.nextValue();
        reports.add(new Report(json.path("crash_id").asString(name), crash(json)));
      }
      return reports;
    } catch (JacksonException | IOException e) {
      throw new UserError(
          "%s: the JSON is cut off or damaged in report %s; save it again with ceph crash info ID"
              .formatted(name, reports.size() + 1),
          e);
    }
  }

  private static Crash crash(JsonNode json) {
    var text = new StringBuilder(json.path("assert_msg").asString(""));
    if (text.isEmpty() && json.has("assert_condition")) {
      text.append("In function '%s'".formatted(json.path("assert_func").asString("")));
      var condition = json.path("assert_condition").asString("");
      text.append(condition.equals("abort") ? "" : "\nFAILED ceph_assert(" + condition + ")");
    }
    json.path("backtrace").forEach(frame -> text.append("\n1: ").append(frame.asString("")));
    var crash = CrashText.first("", text.toString()).orElse(new Crash("", "", "", List.of(), ""));
    return new Crash(
        json.path("entity_name").asString(""),
        crash.function(),
        crash.line(),
        crash.stack(),
        json.path("ceph_version").asString(""));
  }
}
