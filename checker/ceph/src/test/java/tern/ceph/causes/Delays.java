package tern.ceph.causes;

import io.vavr.collection.Vector;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tern.ceph.causes.Table.Mark;
import tern.ceph.causes.Walks.Move;
import tern.ceph.codec.KernelReflection;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Waiter;
import tern.kernel.cache.Tree;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Network;
import tern.kernel.journal.Entry;
import tern.kernel.session.Call;
import tern.kernel.session.Session;

/// Describes by the marks of `messages.tsv` what has overtaken an item by the time that it takes
/// effect. An item is a message, a client message, a continuation or a journal entry.
final class Delays {
  private Delays() {}

  /// Returns the name of every type of item.
  static Set<String> types() {
    return Stream.of(Message.class, Call.class, Context.class, Entry.class)
        .flatMap(type -> KernelReflection.alternatives(type).stream())
        .map(Delays::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String name(Class<?> type) {
    return type.getEnclosingClass().getSimpleName() + "." + type.getSimpleName();
  }

  /// Returns the marks of the item that the last move of a walk handles.
  static Set<Mark> ofLast(Tree tree, List<Move> walk) {
    var last = walk.getLast();
    var item = queue(last.before(), last.event()).getOrNull();
    if (item == null) {
      return Set.of();
    }
    int created = walk.size() - 1;
    while (created > 0 && isQueued(walk.get(created - 1).before(), last.event(), item)) {
      created--;
    }
    var meanwhile = walk.subList(created, walk.size() - 1);
    var marks = new HashSet<Mark>();
    if (hasWholeMigration(tree, meanwhile, subject(item))) {
      marks.add(new Mark(name(item.getClass()), "migration"));
    }
    if (meanwhile.stream().filter(it -> isDegraded(it.before()) != isDegraded(it.after())).count()
        > 1) {
      marks.add(new Mark(name(item.getClass()), reachesStoppedRank(last) ? "stop" : "recovery"));
    }
    return marks.isEmpty() || takesEffect(last) ? marks : Set.of();
  }

  /// Returns the queue whose first item an event handles, followed by the places where items wait
  /// before they enter that queue.
  private static Vector<?> queue(Cluster cluster, Event event) {
    return switch (event) {
      case Event.DropStale _, Event.DropCall _, Event.AdvanceQueues _ -> Vector.empty();
      case Event.Delivery it -> Network.channel(cluster.net(), it.p(), it.r());
      case Event.Hearing it -> Calls.line(cluster.calls(), it.c(), it.r()).up();
      case Event.Listening it ->
          Calls.line(cluster.calls(), it.c(), it.r())
              .down()
              .appendAll(
                  mds(cluster, it.r())
                      .sessionMap()
                      .sessions()
                      .get(it.c())
                      .toVector()
                      .flatMap(Session::outbox));
      case Event.RunsContext it -> {
        var m = mds(cluster, it.r());
        yield m.contexts().appendAll(m.waiting().map(Waiter::context));
      }
      case Event.Completes it -> {
        var journal = mds(cluster, it.r()).journal();
        yield Entry.due(journal)
            .filter(entry -> Enabled.complete(it.r(), entry).equals(event))
            .appendAll(journal);
      }
      default -> Vector.empty();
    };
  }

  /// Whether this very item is queued, or its sender holds it back for a rank that is starting.
  @SuppressWarnings("ReferenceEquality") // An equal item may be an earlier one.
  private static boolean isQueued(Cluster cluster, Event event, Object item) {
    return queue(cluster, event).exists(it -> it == item)
        || (event instanceof Event.Delivery delivery
            && mds(cluster, delivery.p())
                .recovery()
                .deferred()
                .get(delivery.r())
                .exists(held -> held.contains(((Message) item).stamped(0, 0, 0))));
  }

  /// Returns the dirfrag that an item concerns.
  private static Optional<Dir> subject(Object item) {
    return item instanceof Message.MCacheExpire expire
        ? Optional.of(expire.dir())
        : Records.first(item, Message.class)
            .map(Delays::subject)
            .orElseGet(() -> Records.first(item, Dir.class));
  }

  /// Whether the moves begin and commit an export of the subject, or any export if there is none.
  private static boolean hasWholeMigration(Tree tree, List<Move> moves, Optional<Dir> subject) {
    for (var move : moves) {
      if (move.event() instanceof Event.ExportLoggedFinish event) {
        var entry = (Entry.EExport) queue(move.before(), event).head();
        var now = mds(move.before(), event.r());
        var then = mds(moves.getFirst().before(), event.r());
        boolean began =
            now.incarnation() != then.incarnation()
                || now.exportOf(entry.dir()).tid() > then.lastTid();
        var moved = RankStep.covered(tree, entry.dir(), entry.bounds());
        if (began && subject.map(moved::contains).orElse(true)) {
          return true;
        }
      }
    }
    return false;
  }

  /// Whether a move changes a client, or more of a rank than its queues.
  private static boolean takesEffect(Move move) {
    if (!(move.event() instanceof Event.AtRank event)) {
      return !move.before().clients().equals(move.after().clients());
    }
    var after = mds(move.after(), event.r());
    return !mds(move.before(), event.r())
        .withContexts(after.contexts())
        .withJournal(after.journal())
        .withDraining(after.draining())
        .equals(after);
  }

  /// Whether a rank handles a resolve or a rejoin after the monitor has marked it stopped, and its
  /// cache stays empty.
  private static boolean reachesStoppedRank(Move move) {
    return move.event() instanceof Event.Delivery event
        && (event instanceof Event.HandleResolve || event instanceof Event.HandleCacheRejoin)
        && move.before().monitor().map().stateOf(event.r()) == MdsMap.State.STOPPED
        && mds(move.before(), event.r()).cache().isEmpty()
        && mds(move.after(), event.r()).cache().isEmpty();
  }

  private static boolean isDegraded(Cluster cluster) {
    return cluster.monitor().map().isDegraded();
  }

  private static Mds mds(Cluster cluster, Rank r) {
    return cluster.mds().get(r).get();
  }
}
