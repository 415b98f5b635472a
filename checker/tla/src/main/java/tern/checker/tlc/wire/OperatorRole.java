package tern.checker.tlc.wire;

/// The part that an operator plays in a spec's next-state relation.
public enum OperatorRole {
  /// An action of the relation. The operators that it calls are its helpers.
  ACTION,
  /// An operator that only lists actions, such as `Next` or a PlusCal process.
  GROUP,
  /// A group that also has a disjunct of its own, whose steps take the group's name.
  GROUP_WITH_STEPS
}
