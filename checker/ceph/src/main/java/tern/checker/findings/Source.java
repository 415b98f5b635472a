package tern.checker.findings;

/// The location of a finding in Ceph's source.
///
/// @param function the function that asserts or misbehaves, as `Class::function`
/// @param component the component that contains the function
/// @param today the finding's status in today's Ceph
/// @param upstream any report or fix by Ceph's developers, or empty
public record Source(String function, Component component, Today today, String upstream) {}
