package tern.ceph.trace.describe;

import io.vavr.collection.Vector;
import io.vavr.control.Option;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Enabled;
import tern.kernel.journal.Entry;
import tern.kernel.session.Call.Accept;
import tern.kernel.session.Call.FromClient;
import tern.kernel.session.Call.OfCap;
import tern.kernel.session.Call.Reconnect;
import tern.tla.trace.NamedCall;

/// Deduces the action of a step from its effect, for traces that do not name their actions. TLC's
/// text output labels a step only with a helper operator of the spec, usually `Receive`, and traces
/// in the ITF format have no labels at all.
///
/// The action can be deduced if the step receives a message, runs a queued callback, completes a
/// journal entry, crashes a rank, or is taken by a client.
final class ActionInference {
  private ActionInference() {}

  /// Returns the action of a step, with its parameters. If the trace supplies both in `given`,
  /// returns `given`. Otherwise deduces as much as possible from the states before and after the
  /// step.
  static Optional<NamedCall> call(
      @Nullable NamedCall given,
      Cluster before,
      Cluster after,
      Participant actor,
      DeliveryLog.Delivery delivery) {
    if (given != null && hasItsParameters(given)) {
      return Optional.of(given);
    }
    boolean trims = after.budget().trims() < before.budget().trims();
    var deduced =
        Optional.ofNullable(event(before, after, actor, delivery))
            .map(event -> Actions.call(trims ? withTrim(event) : event));
    if (given == null) {
      return deduced;
    }
    return deduced.filter(given::matches).or(() -> Optional.of(withActor(given, actor)));
  }

  private static boolean hasItsParameters(NamedCall call) {
    return !call.parameters().isEmpty() || Actions.parameters(call.action()).isEmpty();
  }

  /// Returns the form of an event that spends a trim, or the event itself if it has none.
  private static Event withTrim(Event event) {
    return Option.<Event>narrow(Enabled.andTrim(event)).getOrElse(event);
  }

  /// Completes a call if the only parameter of its action is the rank `r` or the client `c` that
  /// takes the step.
  private static NamedCall withActor(NamedCall call, Participant actor) {
    var parameters = Actions.parameters(call.action());
    if (actor.isRank() && parameters.equals(List.of("r"))) {
      return Actions.call(call.action(), List.of(Value.of(actor.asRank().number())));
    }
    if (actor.isClient() && parameters.equals(List.of("c"))) {
      return Actions.call(call.action(), List.of(Value.of(actor.asClient().name())));
    }
    return call;
  }

  /// Returns the event of a step, or null if its effect does not identify it.
  private static @Nullable Event event(
      Cluster before, Cluster after, Participant actor, DeliveryLog.Delivery delivery) {
    if (actor.isMonitor()) {
      return null;
    }
    if (actor.isClient()) {
      return atClient(before, after, actor, delivery);
    }
    var was = actor.mds(before);
    var taken = delivery.taken();
    if (taken == null) {
      return withoutMessage(was, actor.mds(after));
    }
    var from = taken.from();
    return switch (taken.message()) {
      case MdsMap _ -> Enabled.map(was, skippedMaps(delivery) + 1);
      case Message it when isStale(was, from.asRank(), it) ->
          new Event.DropStale(was.rank(), from.asRank());
      case Message it -> Enabled.deliveries(was.rank(), from.asRank(), it).head();
      case FromClient it -> Enabled.hear(was.rank(), from.asClient(), it);
      default -> null;
    };
  }

  private static int skippedMaps(DeliveryLog.Delivery delivery) {
    return (int) delivery.lost().stream().filter(it -> it.from().isMonitor()).count();
  }

  /// Whether a received message is stale: its sender or addressee is down in the receiver's map, or
  /// the message is from or for an earlier incarnation of a rank.
  private static boolean isStale(Mds mds, Rank from, Message message) {
    return !mds.map().isUp(from)
        || !mds.map().isUp(mds.rank())
        || message.receiver() != mds.incarnation()
        || message.sender() < mds.map().incarnationOf(from);
  }

  /// Returns the event of a rank's step that receives no message, or null if it is not known.
  private static @Nullable Event withoutMessage(Mds was, Mds is) {
    if (is.halted()) {
      return was.halted() ? new Event.SurviveJournal(is.rank()) : new Event.Halt(is.rank());
    }
    if (was.contexts().take(1).exists(head -> isRemoved(head, was.contexts(), is.contexts()))) {
      return Enabled.run(is.rank(), was.contexts().head());
    }
    return Entry.due(was.journal())
        .find(entry -> isRemoved(entry, was.journal(), is.journal()))
        .map(entry -> Enabled.complete(is.rank(), entry))
        .getOrNull();
  }

  /// Whether a step has removed `item` from a queue, to which it may also have appended.
  private static <T> boolean isRemoved(T item, Vector<T> was, Vector<T> is) {
    return !is.startsWith(was) && is.startsWith(was.remove(item));
  }

  /// Returns the event of a client's step. A step that receives no message is identified by its
  /// effect on the client or on the budget.
  private static Event atClient(
      Cluster before, Cluster after, Participant actor, DeliveryLog.Delivery delivery) {
    var c = actor.asClient();
    var taken = delivery.taken();
    var sent = delivery.sent();
    if (taken != null) {
      var r = taken.from().asRank();
      if (actor.isHalted(before)) {
        return new Event.DropCall(c, r);
      }
      if (sent.stream().anyMatch(it -> it.message() instanceof Accept)) {
        return new Event.ResetSession(c, r);
      }
      return switch (taken.message()) {
        case OfCap _ -> new Event.ClientHandleCaps(c, r);
        case Reconnect _ -> new Event.ClientReconnect(c, r);
        default -> new Event.ClientHandleSession(c, r);
      };
    }
    if (actor.clientState(after).blacklisted() && !actor.clientState(before).blacklisted()) {
      return new Event.BlacklistClient(c);
    }
    var released =
        actor
            .clientState(after)
            .caps()
            .keySet()
            .find(d ->
                actor.clientState(after).hasReleased(d)
                    && !actor.clientState(before).hasReleased(d));
    if (released.isDefined()) {
      return new Event.ClientReleaseCap(c, released.get());
    }
    if (before.budget().unmounts() != after.budget().unmounts()) {
      return new Event.ClientUnmount(c);
    }
    var closed =
        actor
            .clientState(before)
            .sessions()
            .keySet()
            .removeAll(actor.clientState(after).sessions().keySet());
    if (closed.size() == 1
        && before.monitor().map().stateOf(closed.head()) == MdsMap.State.STOPPED
        && before.budget().equals(after.budget())) {
      return new Event.ClientHandleMdsMap(c, closed.head());
    }
    if (actor.clientState(before).unmounting() && before.budget().gone() == after.budget().gone()) {
      return new Event.UnmountTimeout(c);
    }
    return sent.isEmpty()
        ? new Event.ClientGone(c)
        : new Event.ClientConnect(c, sent.getFirst().to().asRank());
  }
}
