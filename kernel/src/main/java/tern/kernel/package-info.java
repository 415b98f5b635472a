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
/// The kernel has no thread, clock or socket. Its caller keeps each rank's state, chooses the next
/// event, and performs the effects. In this loop, rank 0 begins to export `/a` to rank 1, and the
/// caller delivers each message in turn. It then stops, since the ranks wait for events of other
/// kinds, such as the end of a journal write:
///
/// ```java
/// import java.util.*;
/// import tern.kernel.*;
/// import tern.kernel.cluster.*;
///
/// class Loop {
///   record Work(Event.AtRank event, Input input) {}
///
///   public static void main(String[] args) {
///     var model = Model.of(Shapes.named("one"), Budget.NONE, io.vavr.collection.TreeSet.empty());
///     var ranks = Cluster.initial(model).mds().toJavaMap();
///     var export = new Event.ExportDir(new Rank(0), new Dir("/a"), new Rank(1));
///     var queue = new ArrayDeque<>(List.of(new Work(export, Input.NOTHING)));
///     while (!queue.isEmpty()) {
///       var work = queue.remove();
///       var rank = work.event().r();
///       switch (Kernel.step(model.rules(), ranks.get(rank), work.event(), work.input())) {
///         case Transition.Taken(var next, var effects) -> {
///           ranks.put(rank, next);
///           for (var effect : effects) {
///             if (effect instanceof Effect.Send(var to, var message)) {
///               queue.add(new Work(delivery(to, rank, message), new Input.Mail(message)));
///             }
///           }
///           System.out.println(work.event());
///         }
///         case Transition.Disabled(var guard) -> System.out.println("not enabled: " + guard);
///         case Transition.Died(var assertion) -> throw new AssertionError(assertion);
///       }
///     }
///   }
///
///   static Event.AtRank delivery(Rank to, Rank from, Message message) {
///     return switch (message) {
///       case Message.MExportDirDiscover _ -> new Event.HandleExportDiscover(to, from);
///       case Message.MDiscover _ -> new Event.HandleDiscover(to, from);
///       case Message.MDiscoverReply _ -> new Event.HandleDiscoverReply(to, from);
///       default -> throw new UnsupportedOperationException("a full host has more cases");
///     };
///   }
/// }
/// ```
///
/// `Cluster` runs such a loop for every event, and `tern.runtime.Node` does so in a real server.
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
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.kernel;

import org.jspecify.annotations.NullMarked;
