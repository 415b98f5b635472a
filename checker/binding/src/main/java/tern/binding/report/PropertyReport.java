package tern.binding.report;

/// The result of checking one property.
///
/// @param kind `invariant`, `step` (an action property), `reach` (must be true in some state) or
///   `temporal`
/// @param holds whether the property is true everywhere or, for the kind `reach`, in some state; if
///   `decided` is false, this covers only the explored states
/// @param states the number of states in which the property is true. For the kind `step`, a state
///   counts if the property is true of all its outgoing steps. For a `temporal` property that
///   holds, every state counts.
/// @param decided whether `holds` is final, because the exploration was complete or found a state
///   that settles the question
public record PropertyReport(
    String name, String kind, boolean holds, long states, boolean decided) {
  public static final String INVARIANT = "invariant";
  public static final String STEP = "step";
  public static final String REACH = "reach";
  public static final String TEMPORAL = "temporal";

  /// Creates the result of a property whose check is conclusive: `decided` is true.
  public PropertyReport(String name, String kind, boolean holds, long states) {
    this(name, kind, holds, states, true);
  }

  /// Returns this result of an invariant under a doubt, which leaves only a violation decided.
  public PropertyReport inDoubt() {
    return holds
        ? new PropertyReport(name, kind, /* holds= */ false, states, /* decided= */ false)
        : this;
  }

  public boolean isReach() {
    return kind.equals(REACH);
  }
}
