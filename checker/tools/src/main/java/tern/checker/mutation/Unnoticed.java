package tern.checker.mutation;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tern.checker.model.LocatedJson;

/// Why no property notices some components, as somebody has written it down.
///
/// @param why for each of these components a sentence
public record Unnoticed(Map<String, String> why) {
  public Unnoticed {
    why = Collections.unmodifiableMap(new TreeMap<>(why));
  }

  /// Reads the file; a [tern.tla.UserError] says `file:line:column:` what is wrong, an unknown
  /// component or one with two reasons included.
  public static Unnoticed read(Path file) {
    var known = Structure.components();
    var why = new TreeMap<String, String>();
    for (var json : LocatedJson.read(file).object("reasons").get("reasons").array()) {
      var reason = json.object("components", "why");
      for (var component : reason.get("components").array()) {
        if (!known.contains(component.string())) {
          throw component.error("no such component");
        }
        if (why.put(component.string(), reason.get("why").string()) != null) {
          throw component.error("already has a reason");
        }
      }
    }
    return new Unnoticed(why);
  }

  /// The reason for a component.
  public Optional<String> of(String component) {
    return Optional.ofNullable(why.get(component));
  }
}
