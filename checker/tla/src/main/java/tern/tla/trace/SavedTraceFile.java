package tern.tla.trace;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import tern.engine.page.PageTrace;
import tern.support.TextFiles;
import tern.support.UserError;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The file in which a failed test has saved its trace for `tern page`.
///
/// @param graph the trace as the page reads it
/// @param startFields the text of each field of the initial state, by its card and its name
/// @param titles the titles of the steps, apart from a last one that throws or is disputed
public record SavedTraceFile(JsonNode graph, Map<Field, String> startFields, List<String> titles) {
  /// A field on the card with this number.
  public record Field(int card, String name) {}

  /// Whether a text begins as such a file does.
  public static boolean looksLike(String text) {
    return text.matches("(?s)\\s*\\{\\s*\"ternPage\".*");
  }

  /// Reads a file.
  ///
  /// @throws UserError if it is not whole, or no such file
  public static SavedTraceFile read(Path file) {
    var text = TextFiles.read(file);
    try {
      var json = JsonMapper.shared().readTree(text);
      int version = json.path("ternPage").asInt(0);
      if (version > PageTrace.VERSION) {
        throw new UserError(
            file + " was written by a later release of Tern; open it with that release");
      }
      if (version != PageTrace.VERSION) {
        throw new UserError(file + " is not the trace of a failed test");
      }
      var graph = json.required("graph");
      graph.required("model").stringValue(); // throws if it is missing
      graph.required("trace").required("headline").stringValue();
      var packed = Base64.getDecoder().decode(graph.required("packed").stringValue());
      try (var zip = new GZIPInputStream(new ByteArrayInputStream(packed))) {
        return unpacked(graph, JsonMapper.shared().readTree(zip.readAllBytes()));
      }
    } catch (IOException | JacksonException | IllegalArgumentException e) {
      throw new UserError(file + " is damaged or incomplete; run its test again", e);
    }
  }

  /// Reads the rows of `PageJson`, in which a state's first step has its action at the index 1.
  private static SavedTraceFile unpacked(JsonNode graph, JsonNode rows) {
    var actions = rows.required("actions");
    var fields = new HashMap<Field, String>();
    for (var it : actions.required(rows.required("start").intValue()).required("sets")) {
      fields.put(
          new Field(it.required(0).intValue(), it.required(1).stringValue()),
          it.required(2).stringValue());
    }
    var titles =
        rows.required("states")
            .valueStream()
            .filter(it -> it.has(1))
            .map(it -> actions.required(it.required(1).intValue()))
            .filter(it -> !it.required("kind").stringValue().matches("throws|disputed"))
            .map(it -> it.required("title").stringValue());
    return new SavedTraceFile(graph, fields, titles.toList());
  }
}
