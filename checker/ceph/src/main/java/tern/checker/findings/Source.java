package tern.checker.findings;

/// The location of a finding in Ceph's source.
///
/// @param function the function that asserts or misbehaves, as `Class::function`
/// @param component the component that contains the function
/// @param later the status in the sources after Reef that [Findings#compared()] names
/// @param upstream any report or fix by Ceph's developers, or empty
public record Source(String function, Component component, Status later, String upstream) {
  /// Whether the sources after Reef were searched for the bug.
  public boolean isCompared() {
    return later != Status.UNREAD;
  }
}
