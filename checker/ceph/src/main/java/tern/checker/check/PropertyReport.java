package tern.checker.check;

/// The result of checking one property.
///
/// @param kind `invariant`, `step`, `reach` or `temporal`
/// @param holds whether the property is true everywhere or, for a `reach`, in some state; if
///   undecided, this covers only the explored states
/// @param states the number of states in which the property is true; for a `step`, in which it is
///   true of every outgoing step; for a `temporal` that holds, all states
/// @param decided whether `holds` is final, because the exploration was complete or found a
///   deciding state
public record PropertyReport(
    String name, String kind, boolean holds, long states, boolean decided) {
  static final String REACH = "reach";

  /// Creates a decided result.
  public PropertyReport(String name, String kind, boolean holds, long states) {
    this(name, kind, holds, states, true);
  }

  boolean isReach() {
    return kind.equals(REACH);
  }
}
