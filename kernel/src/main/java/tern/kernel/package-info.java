/// The protocol as a pure function: [tern.kernel.Kernel#step] applies an event to the state of one
/// rank.
///
/// ```
/// Event       an action of the spec; one record for each disjunct of Next
///   AtRank    happens at one rank      Delivery     consumes a message
///   AtMonitor happens at the monitor   Environment  is optional
/// Input       the event's input    = Nothing | Mail(message) | Published(map) | ...
/// Transition  the event's outcome  = Taken(next, effects) | Disabled(guard) | Died(assertion)
/// Effect      work for the caller  = Send(to, message) | Ask(wanted) | Say(to, call) | ...
/// ```
///
/// A [tern.kernel.Turn] checks an event's guards and calls its handler. A handler takes a
/// [tern.kernel.Step] (the spec's `t`) and returns the next one. [tern.kernel.Mds] is the state of
/// one rank, and [tern.kernel.cluster.Cluster] that of the whole system.
///
/// Names follow the spec. A record's components are the fields of a TLA+ record; the alternatives
/// of a sealed type are the values of its `type`, `kind` or `state`; and an enum's `toString` is
/// the spec's string. No component is null, except an assertion that has not failed (the spec's
/// "").
///
/// Types and methods marked [tern.kernel.Internal] are not part of the stable API.
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.kernel;

import org.jspecify.annotations.NullMarked;
