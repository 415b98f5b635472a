package tern.tla.wire;

import java.util.Optional;
import tern.checker.value.Str;
import tern.checker.value.Value;

/// The string that stands for an omitted part of a state, in [RequestKind#EVALUATE_PARTIAL].
public final class Placeholder {
  /// The start of every placeholder. No string in a module can contain it.
  private static final String PREFIX = "\0";

  private Placeholder() {}

  /// Returns the placeholder for the part with this name.
  public static Value of(String name) {
    return new Str(PREFIX + name);
  }

  /// Returns the name of the part for which a value stands, if the value is a placeholder.
  public static Optional<String> name(Value value) {
    return value instanceof Str(var text) && isPlaceholder(text)
        ? Optional.of(text.substring(PREFIX.length()))
        : Optional.empty();
  }

  public static boolean isPlaceholder(String text) {
    return text.startsWith(PREFIX);
  }
}
