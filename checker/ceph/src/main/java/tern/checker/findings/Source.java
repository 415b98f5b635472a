package tern.checker.findings;

/// Where Ceph errs.
///
/// @param function that asserts, or that does the wrong thing, as `Class::function`
/// @param component whose function it is
/// @param today whether it still does
/// @param upstream what Ceph's developers have said or done about it, or empty
public record Source(String function, Component component, Today today, String upstream) {}
