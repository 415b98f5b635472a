package tern.tla.trace;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tern.engine.text.Plain;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Reads and writes a [TraceHeader] as a JSON object: the header line of Tern's own format, or a
/// part of ITF's `#meta`.
///
/// An unknown key is rejected, because ignoring it could change the meaning of the trace. The
/// format version, which is the value of the key `tern`, rises if a release changes the meaning of
/// a key or requires a new one.
public final class HeadJson {
  /// The key that every header has. Its value is the version of the format.
  static final String FORMAT = "tern";

  private static final int VERSION = 1;

  /// All keys that a header may have.
  static final List<String> KEYS =
      List.of(
          FORMAT,
          "model",
          "protocol",
          "repairs",
          "set",
          "violates",
          "revision",
          "config",
          "ending");

  /// The valid values of the key `protocol`.
  private static final List<String> PROTOCOLS = List.of("seed", "sound", "reef");

  private HeadJson() {}

  /// Reads a header from the JSON object of another format, and skips that format's own keys.
  public static TraceHeader read(String file, String object) {
    return JsonSource.of(file, object)
        .read(json -> {
          json.nextToken();
          return read(JsonMember.read(file, json, KEYS::contains));
        });
  }

  static TraceHeader read(Map<String, JsonMember> members) {
    JsonMember format = members.get(FORMAT);
    if (format != null && !(format.value().isInt() && format.value().intValue() == VERSION)) {
      throw format.error(
          "unsupported trace format "
              + JsonMember.brief(format.value())
              + ": this release of Tern reads format "
              + VERSION);
    }
    String ending = anyText(members, "ending");
    JsonMember repairs = members.get("repairs");
    JsonMember revision = members.get("revision");
    return new TraceHeader(
        anyText(members, "model"),
        protocol(members.get("protocol")),
        repairs == null ? List.of() : repairs.texts("a repair", "repairs"),
        set(members.get("set")),
        text(members, "violates"),
        revision == null ? TraceHeader.NO_REVISION : revision.number(Integer.MAX_VALUE),
        anyText(members, "config"),
        ending == null ? null : Plain.of(ending));
  }

  private static @Nullable String text(Map<String, JsonMember> members, String name) {
    JsonMember member = members.get(name);
    return member == null ? null : member.text();
  }

  private static @Nullable String anyText(Map<String, JsonMember> members, String name) {
    JsonMember member = members.get(name);
    return member == null ? null : member.anyText();
  }

  /// Returns the name of the protocol that a header selects, in its canonical spelling, or null if
  /// the header names none. The name in the header may be in upper or lower case.
  private static @Nullable String protocol(@Nullable JsonMember member) {
    String name = member == null ? null : member.text();
    if (member == null || name == null) {
      return null;
    }
    return PROTOCOLS.stream()
        .filter(name::equalsIgnoreCase)
        .findFirst()
        .orElseThrow(() ->
            member.error(
                "no variant %s; valid names: %s".formatted(name, String.join(", ", PROTOCOLS))));
  }

  private static SortedMap<String, String> set(@Nullable JsonMember member) {
    TreeMap<String, String> set = new TreeMap<>();
    if (member == null) {
      return set;
    }
    if (!member.value().isObject()) {
      throw member.error("expected an object, found " + JsonMember.brief(member.value()));
    }
    for (var bound : member.value().members().entrySet()) {
      JsonTree value = bound.getValue();
      set.put(
          member.plain(bound.getKey(), "a bound"),
          value.isString() ? value.text() : value.toString());
    }
    return set;
  }

  static ObjectNode write(TraceHeader head) {
    return addTo(JsonNodeFactory.instance.objectNode().put(FORMAT, VERSION), head);
  }

  /// Adds the keys of a header, without the format's version, to `json`, and returns `json`.
  public static ObjectNode addTo(ObjectNode json, TraceHeader head) {
    if (head.model() != null) {
      json.put("model", withSlashes(head.model()));
    }
    if (head.config() != null) {
      json.put("config", withSlashes(head.config()));
    }
    if (head.protocol() != null) {
      json.put("protocol", head.protocol());
    }
    ArrayNode repairs = json.putArray("repairs");
    head.repairs().forEach(repairs::add);
    ObjectNode set = json.putObject("set");
    head.set().forEach(set::put);
    if (head.violates() != null) {
      json.put("violates", head.violates());
    }
    if (head.revision() > TraceHeader.NO_REVISION) {
      json.put("revision", head.revision());
    }
    if (head.ending() != null) {
      json.put("ending", head.ending());
    }
    return json;
  }

  /// Returns a path in the form that every system accepts.
  private static String withSlashes(String path) {
    return path.replace(System.getProperty("file.separator"), "/");
  }
}
