package tern.ceph.model.claims;

/// The descriptions of the protocol that a run has examined: the kernel, or also the spec.
public enum Sides {
  /// Only the kernel, because the command or one of its options skips TLC.
  KERNEL,
  /// Only the kernel, because the model is too large for TLC.
  TOO_LARGE,
  /// Both, and they agree on everything that the run has compared.
  EQUAL,
  /// Both, and they differ.
  DIFFERENT,
  /// Both, but time ran out before the comparison was complete.
  UNFINISHED;

  public boolean includeSpec() {
    return this != KERNEL && this != TOO_LARGE;
  }
}
