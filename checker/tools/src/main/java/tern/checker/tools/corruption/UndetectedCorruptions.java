package tern.checker.tools.corruption;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tern.checker.ceph.model.LocatedJson;

/// The hand-written reasons why no property detects a wrong value in certain state components, from
/// `spec/coverage/unnoticed.json`.
///
/// @param why the reasons, by component name
public record UndetectedCorruptions(Map<String, String> why) {
  public UndetectedCorruptions {
    why = Collections.unmodifiableMap(new TreeMap<>(why));
  }

  /// Reads the JSON file that explains why wrong values in certain state components go undetected.
  /// Throws a [tern.tla.UserError] with `file:line:column:` if the file is malformed, names an
  /// unknown component, or gives a component two reasons.
  public static UndetectedCorruptions read(Path file) {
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
    return new UndetectedCorruptions(why);
  }

  /// Returns the reason why a wrong value of this component goes undetected, if one is listed.
  public Optional<String> of(String component) {
    return Optional.ofNullable(why.get(component));
  }
}
