package tern.checker.check;

/// What became of a property.
///
/// @param kind `invariant`, `step`, `reach` or `temporal`
/// @param holds whether it is true where it should be: everywhere, or somewhere of a `reach`; of
///   one that is not decided, as far as was looked
/// @param states in how many states it is true; of a `step`, in how many it is true of all steps;
///   of a `temporal` that holds, all states
/// @param decided whether `holds` is final: all was looked at, or what was is enough
public record PropertyReport(
    String name, String kind, boolean holds, long states, boolean decided) {
  static final String REACH = "reach";

  /// One that is decided.
  public PropertyReport(String name, String kind, boolean holds, long states) {
    this(name, kind, holds, states, true);
  }

  boolean isReach() {
    return kind.equals(REACH);
  }
}
