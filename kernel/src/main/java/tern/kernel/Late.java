package tern.kernel;

/// A cache expire message that a rank has put off until the migration of its subtree ends.
///
/// TLA+: an element of `delayedExpires[d]`. Ceph: `MDCache::delayed_expire`.
public record Late(Rank from, Message.MCacheExpire message) {}
