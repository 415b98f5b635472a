package tern.page;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A JSON object for the page's scripts. Its members keep the order in which they were added.
final class JsonObject {
  private final Map<String, Object> members = new LinkedHashMap<>();

  /// Adds a member, unless its value is null, and returns this object.
  ///
  /// @param value any value that [Json#text] can write
  JsonObject with(String name, @Nullable Object value) {
    if (value != null) {
      members.put(name, value);
    }
    return this;
  }

  Map<String, Object> members() {
    return members;
  }
}
