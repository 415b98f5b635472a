package tern.lab.crash;

import static java.nio.charset.StandardCharsets.UTF_8;
import static tools.jackson.databind.DeserializationFeature.FAIL_ON_TRAILING_TOKENS;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tern.lab.log.LogFile;
import tern.support.UserError;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reads the JSON of `ceph crash info` and `ceph crash ls`, which may be pasted amid other text.
final class CrashJson {
  /// The names of the fields that only a crash report has.
  private static final String FIELD = "crash_id|backtrace|assert_\\w+";

  /// A report at the start of a line, or an empty list.
  private static final Pattern REPORTS =
      Pattern.compile("(?m)^\\h*+(\\[\\s*+]\\s*+$|(\\[\\s*+)?\\{(?s:.)*\"(" + FIELD + ")\"\\s*+:)");

  private static final Pattern ONLY_JSON = Pattern.compile("[\\s\\[]*+\\{");
  private static final Pattern OBJECT = Pattern.compile("\\{\\s*+\"");

  /// A crash report in the text, which ends before the index `end`.
  private record Parsed(JsonNode json, int end) {}

  private final String name;
  private final List<CrashReport> reports = new ArrayList<>();

  private CrashJson(String name) {
    this.name = name;
  }

  /// Whether the start of a file has such JSON.
  static boolean isIn(LogFile file) {
    return REPORTS.matcher(Paste.restore(file.start())).find();
  }

  /// Returns a crash for each report in a file, and the crashes in any text between the reports.
  static List<CrashReport> read(LogFile file, String name) {
    var reader = new CrashJson(name);
    try (file) {
      var text = Paste.restore(new String(file.content().readAllBytes(), UTF_8));
      reader.readAll(text.replace('\u00a0', ' ').replace('\n', ' '));
      return reader.reports;
    } catch (JacksonException | IOException e) {
      throw new UserError(
          "%s: the JSON is cut off or damaged in report %s; save it again with ceph crash info ID"
              .formatted(name, reader.reports.size() + 1),
          e);
    }
  }

  private void readAll(String text) throws IOException {
    int endOfLastReport = 0;
    var object = OBJECT.matcher(text);
    for (int from = 0; object.find(from); from = Math.max(endOfLastReport, object.end())) {
      var report = parseReport(text, object.start());
      if (report.isPresent()) {
        var json = report.get().json();
        reports.addAll(CrashText.all(text.substring(endOfLastReport, object.start()), name));
        reports.add(new CrashReport(json.path("crash_id").asString(name), crash(json)));
        endOfLastReport = report.get().end();
      }
    }
    reports.addAll(CrashText.all(text.substring(endOfLastReport), name));
  }

  /// Parses the object at an index, if it is a crash report.
  private static Optional<Parsed> parseReport(String text, int start) throws IOException {
    var rest = new StringReader(text);
    var _ = rest.skip(start);
    var reader = JsonMapper.shared().reader().without(FAIL_ON_TRAILING_TOKENS);
    try (var parser = reader.createParser(rest)) {
      JsonNode json = parser.readValueAsTree();
      int end = start + (int) parser.currentLocation().getCharOffset();
      boolean isReport = json.propertyNames().stream().anyMatch(it -> it.matches(FIELD));
      return isReport ? Optional.of(new Parsed(json, end)) : Optional.empty();
    } catch (JacksonException e) {
      if (ONLY_JSON.matcher(text).lookingAt()) {
        throw e;
      }
      return Optional.empty(); // In a mail, a shortened report counts as text.
    }
  }

  /// Reads a report by writing its fields as Ceph's log would have them.
  private static Crash crash(JsonNode json) {
    var text = new StringBuilder(json.path("assert_msg").asString(""));
    if (text.isEmpty() && json.has("assert_condition")) {
      text.append("In function '%s'".formatted(json.path("assert_func").asString("")));
      var condition = json.path("assert_condition").asString("");
      text.append(condition.equals("abort") ? "" : "\nFAILED ceph_assert(" + condition + ")");
    }
    json.path("backtrace").forEach(frame -> text.append("\n1: ").append(frame.asString("")));
    return Crash.parse(text.toString())
        .withProcess(json.path("entity_name").asString(""), json.path("ceph_version").asString(""));
  }
}
