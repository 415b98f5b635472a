/// The protocol as a pure function: [tern.kernel.Kernel#step] applies an event to the state of one
/// rank.
///
/// ```
/// Event          an action of the spec; one record for each disjunct of Next
///   AtRank       an event at one rank
///   AtMonitor    an event at the monitor
///   Delivery     an event that consumes a message
///   Environment  an event that may never happen, such as a client request
/// Input          the event's input    = Nothing | Mail(message) | Published(map) | ...
/// Transition     the event's outcome  = Taken(next, effects) | Disabled(guard) | Died(assertion)
/// Effect         work for the caller  = Send(to, message) | Ask(wanted) | Say(to, call) | ...
/// ```
///
/// A [tern.kernel.Turn] checks an event's guards and calls its handler. A handler takes a
/// [tern.kernel.Step] (the spec's `t`) and returns the next one. [tern.kernel.Mds] is the state of
/// one rank, and [tern.kernel.cluster.Cluster] that of the whole system.
///
/// Names follow the spec. A record's components are the fields of a TLA+ record; the alternatives
/// of a sealed type are the values of its `type`, `kind` or `state`; and an enum's `toString` is
/// the spec's string. Of these components, only those that name a failed assertion can be null.
/// They are null while no assertion has failed, where the spec has "".
///
/// Types and methods marked [tern.kernel.Internal] are not part of the stable API.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.kernel;

import org.jspecify.annotations.NullMarked;
