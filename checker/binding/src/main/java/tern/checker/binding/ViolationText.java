package tern.checker.binding;

/// The text of a violation, which a command prints as soon as the search has found it.
public record ViolationText(Key key, String text) {
  /// The identity of a violation. A later round of a search may find a trace of another length for
  /// the same property, which is then printed too.
  public record Key(String property, int steps) {}
}
