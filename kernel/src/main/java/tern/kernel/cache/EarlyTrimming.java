package tern.kernel.cache;

import io.vavr.collection.Vector;
import java.util.function.Function;
import tern.kernel.Effect;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Step;
import tern.kernel.Transition;
import tern.kernel.Turn;
import tern.kernel.exporting.Finish;
import tern.kernel.recovery.Claims;
import tern.kernel.stopping.Maps;

/// Trims the cache within the step that reverses an import or ends an export. An expire can
/// therefore precede the notification of an abort, or a queued continuation.
///
/// Whether Ceph drops a replica depends on the cached files, which the model omits. In the plain
/// events, files keep every replica. In the events of this class, they keep none.
///
/// TLA+: module `EarlyTrimming`. Ceph: `MDCache::trim`.
public final class EarlyTrimming {
  private EarlyTrimming() {}

  /// Drops the unused replicas, first inodes and then subtree roots, if the step is one that trims.
  /// TLA+: `TrimCache`. Ceph: `MDCache::trim`.
  public static Step trimCache(Step t) {
    return t.trims() ? t.then(EarlyTrimming::trimUnused) : t;
  }

  private static Step trimUnused(Step t) {
    var m = t.mds();
    var inodes = m.inodes().keySet().filter(d -> Trimming.mayTrimInode(t.rules(), m, d));
    if (!inodes.isEmpty()) {
      return trimUnused(Trimming.trimInodeNow(t, inodes.head()));
    }
    var roots = m.cache().keysIterator().filter(d -> Trimming.mayTrimDirfrag(t.tree(), m, d));
    return roots.foldLeft(t, Trimming::trimDirfragNow);
  }

  /// Handles the acknowledgement that ends an export, and trims the cache. TLA+:
  /// `HandleExportNotifyAckAndTrim`. Ceph: `Migrator::export_finish`.
  public static Transition handleExportNotifyAckAndTrim(Turn turn, Event.Delivery e, Input input) {
    return receiveAndTrim(
        turn, e, input, Message.MExportDirNotifyAck.class, Finish::handleExportNotifyAck);
  }

  /// Handles a resolve that reverses an import, and trims the cache. TLA+: `HandleResolveAndTrim`.
  /// Ceph: `Migrator::import_reverse`.
  public static Transition handleResolveAndTrim(Turn turn, Event.Delivery e, Input input) {
    return receiveAndTrim(turn, e, input, Message.MMDSResolve.class, Claims::handleResolve);
  }

  /// Handles an MDS map that reverses an import or ends an export, and trims the cache. TLA+:
  /// `HandleMdsMapAndTrim`. Ceph: `Migrator::handle_mds_failure_or_stop`.
  public static Transition handleMdsMapAndTrim(Turn turn, Input input) {
    return input instanceof Input.Published(var map)
        ? ifEarly(trims -> migrating(turn).act(t -> Maps.seeMap(t.withTrims(trims), map)))
        : new Transition.Disabled("k <= Len(maps[r])");
  }

  private static <M extends Message> Transition receiveAndTrim(
      Turn turn, Event.Delivery e, Input input, Class<M> type, Turn.Handler<M> handler) {
    return ifEarly(trims ->
        migrating(turn)
            .receive(
                e,
                input,
                type,
                (t, from, message) -> handler.handle(t.withTrims(trims), from, message)));
  }

  private static Turn migrating(Turn turn) {
    return turn.when("Migrates(mds[r])", EarlyTrimming::migrates);
  }

  private static boolean migrates(Mds m) {
    return m.map().isActiveOrStopping(m.rank())
        && !(m.imports().isEmpty() && m.exports().isEmpty());
  }

  /// Takes a step with its trim, unless the plain step and later trims have the same result.
  private static Transition ifEarly(Function<Boolean, Transition> step) {
    var trimmed = step.apply(true);
    return trimmed instanceof Transition.Disabled || isEarly(trimmed, step.apply(false))
        ? trimmed
        : new Transition.Disabled("IsEarly(t, plain)");
  }

  /// Whether the trim precedes an abort, a message or a continuation. TLA+: `IsEarly`.
  private static boolean isEarly(Transition trimmed, Transition plain) {
    if (!(trimmed instanceof Transition.Taken t && plain instanceof Transition.Taken p)) {
      return !trimmed.equals(plain);
    }
    var out = sent(t);
    return (!out.equals(sent(p))
            && out.lastOption().exists(it -> !(it.message() instanceof Message.MCacheExpire)))
        || (t.next().draining() && !t.next().equals(p.next()));
  }

  private static Vector<Effect.Send> sent(Transition.Taken taken) {
    return taken.effects().filter(Effect.Send.class::isInstance).map(Effect.Send.class::cast);
  }
}
