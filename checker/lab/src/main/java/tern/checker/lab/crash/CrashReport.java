package tern.checker.lab.crash;

import static java.nio.charset.StandardCharsets.UTF_8;
import static tools.jackson.databind.DeserializationFeature.FAIL_ON_TRAILING_TOKENS;

import java.io.IOException;
import java.io.StringReader;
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
public record CrashReport(String place, Crash crash) {
  private static final String FIELD = "crash_id|backtrace|assert_\\w+";

  /// A report at the start of a line, or an empty list.
  private static final Pattern JSON =
      Pattern.compile(
          "(?m)^[\ufeff\\h]*+(\\[\\s*+]\\s*+$|(\\[\\s*+)?\\{(?s:.)*\"(" + FIELD + ")\"\\s*+:)");

  private static final Pattern ONLY_JSON = Pattern.compile("[\ufeff\\s\\[]*+\\{");
  private static final Pattern OBJECT = Pattern.compile("\\{\\s*+\"");

  /// Returns a key that is equal for reports of the same failure, in any release.
  public List<Object> kind() {
    var condition = Crash.condition(crash.line());
    return List.of(
        crash.function(), condition.isEmpty() ? crash.line() : condition, crash.innermost());
  }

  /// Whether the first lines of a file have the JSON of `ceph crash info` or `ceph crash ls`.
  public static boolean isJson(DaemonLog log) {
    return JSON.matcher(Paste.restore(log.files().getLast().start())).find();
  }

  /// Returns the different crashes in a log, or in any other text.
  public static List<CrashReport> readText(DaemonLog log) {
    var reader = new CrashText();
    for (LogEntry entry;
        (entry = log.next(it -> it.level() <= 0 || it.contains("FAILED"))) != null; ) {
      reader.read(log.rawLine(), entry.place());
    }
    return reader.finish();
  }

  /// Returns a crash for each report in a file, and the crashes in any text between the reports.
  public static List<CrashReport> readJson(DaemonLog log) {
    var name = log.name();
    var reports = new ArrayList<CrashReport>();
    try (var file = log.files().getLast()) {
      var text =
          Paste.restore(new String(file.content().readAllBytes(), UTF_8))
              .replace('\u00a0', ' ')
              .replace('\n', ' ');
      var reader = JsonMapper.shared().reader().without(FAIL_ON_TRAILING_TOKENS);
      int end = 0;
      var object = OBJECT.matcher(text);
      for (int from = 0; object.find(from); from = Math.max(end, object.end())) {
        var rest = new StringReader(text);
        var _ = rest.skip(object.start());
        try (var parser = reader.createParser(rest)) {
          JsonNode json = parser.readValueAsTree();
          if (json.propertyNames().stream().anyMatch(it -> it.matches(FIELD))) {
            reports.addAll(CrashText.all(text.substring(end, object.start()), name));
            reports.add(new CrashReport(json.path("crash_id").asString(name), crash(json)));
            end = object.start() + (int) parser.currentLocation().getCharOffset();
          }
        } catch (JacksonException e) {
          if (ONLY_JSON.matcher(text).lookingAt()) { // in a mail, a shortened report counts as text
            throw e;
          }
        }
      }
      reports.addAll(CrashText.all(text.substring(end), name));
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
    return CrashText.first(text.toString())
        .orElse(new Crash("", "", "", List.of(), ""))
        .in(json.path("entity_name").asString(""), json.path("ceph_version").asString(""));
  }
}
