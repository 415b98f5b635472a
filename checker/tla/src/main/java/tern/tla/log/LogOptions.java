package tern.tla.log;

import java.util.Set;

/// The way in which a log of any spec is read.
///
/// @param ignored the keys to skip wherever the log has them and the spec does not
public record LogOptions(Set<String> ignored, Matching matching) {
  /// The meaning of a logged variable or parameter.
  public enum Matching {
    /// The value is whole, and `null` is `[null |-> TRUE]`, as it is in a driver.
    WHOLE,
    /// An object gives only some keys of a function, and `null` matches any value.
    PARTIAL
  }
}
