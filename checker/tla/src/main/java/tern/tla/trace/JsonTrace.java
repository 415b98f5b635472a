package tern.tla.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tern.support.Suggestions;
import tern.tla.json.JsonTokens;
import tools.jackson.core.JsonToken;

/// Detects the format of a JSON trace and reads it: Tern's own NDJSON, ITF, or the output of TLC's
/// `-dumpTrace json`.
final class JsonTrace {
  static final String SECOND_TRACE = "a second trace begins here: put it in a file of its own";

  private static final List<String> IDENTIFYING_KEYS =
      List.of(HeadJson.FORMAT, "states", "counterexample");

  /// The format of a trace, as detected from the keys of its first object.
  private enum Format {
    NDJSON,
    ITF,
    TLC,
    /// A trace that appears to be in Tern's own NDJSON format, but lacks a valid header.
    HEADLESS,
    UNKNOWN
  }

  /// Thrown if the first object of a trace does not identify a format.
  static final class NoHeader extends TraceFormatException {
    private static final long serialVersionUID = 1;

    NoHeader(String file, int line, String message) {
      super(file, line, message);
    }
  }

  private JsonTrace() {}

  static Trace parse(String file, String text, TraceSpec spec) {
    JsonSource source = JsonSource.of(file, text);
    return switch (source.read(json -> format(file, json))) {
      case ITF -> ItfReader.read(file, source, spec);
      case TLC -> source.read(json -> TlcJsonTrace.read(file, json, spec));
      default -> source.read(json -> NdjsonReader.read(file, json, spec));
    };
  }

  /// Whether the JSON begins with the header of Tern's own format.
  static boolean isNdjson(String file, JsonTokens json) {
    return format(file, json) == Format.NDJSON;
  }

  /// Moves to the first object of a trace.
  static void enterFirstObject(JsonTokens json) {
    while (json.nextToken() == JsonToken.START_ARRAY) {
      // The trace may be in an array.
    }
    JsonMember.requireObject(json);
  }

  private static Format format(String file, JsonTokens json) {
    enterFirstObject(json);
    int line = json.line();
    List<String> names = new ArrayList<>();
    boolean headless = false;
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.text();
      boolean isArray = json.nextToken() == JsonToken.START_ARRAY;
      // In a step of NDJSON that lacks its header, a list of parameters is no sign of ITF.
      Format format = formatWithKey(name, isArray && !(headless && name.equals("params")));
      if (format != Format.UNKNOWN && format != Format.HEADLESS) {
        return format;
      }
      headless |= format == Format.HEADLESS;
      names.add(name);
      json.skipChildren();
    }
    throw new NoHeader(file, line, problem(names, headless));
  }

  /// Returns the format that has this key, given whether its value is an array.
  private static Format formatWithKey(String name, boolean isArray) {
    return switch (name) {
      case HeadJson.FORMAT -> Format.NDJSON;
      case "#meta", "states", "loop" -> Format.ITF;
      case "counterexample" -> Format.TLC;
      case "action", "state" -> isArray ? Format.TLC : Format.HEADLESS;
      case "params" -> isArray ? Format.ITF : Format.HEADLESS;
      default -> HeadJson.KEYS.contains(name) ? Format.HEADLESS : Format.UNKNOWN;
    };
  }

  private static String problem(List<String> names, boolean headless) {
    Optional<String> typo =
        names.stream()
            .filter(name -> Suggestions.misspelt(name, IDENTIFYING_KEYS).isPresent())
            .findFirst();
    if (typo.isPresent()) {
      return JsonMember.unknown("a trace", typo.get(), IDENTIFYING_KEYS);
    }
    return headless
        ? "the header is missing: the first object of a trace must contain \"tern\": 1"
        : "this JSON is not a trace: expected an object with \"states\" (ITF)";
  }
}
