package tern.ceph.refinement;

import io.vavr.collection.HashSet;
import io.vavr.collection.Set;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.ceph.refinement.AbstractState.Mail;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Waiter;
import tern.kernel.cache.Authority;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Freezing;
import tern.kernel.cache.Tree;
import tern.kernel.cluster.Cluster;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;

/// The refinement mapping, from a state of the kernel and one dirfrag `d` to `ManyMigrations`. It
/// needs no history.
///
/// While the monitor shows a rank as stopped or starting, the rank maps to its next incarnation,
/// which is idle and knows the monitor's map.
final class Mapping {
  private static final Set<Integer> NOBODY = HashSet.empty();

  private final Tree tree;
  private final Cluster cluster;
  private final Dir d;

  /// The map of the monitor, and the older ones that a rank has or will receive.
  private final Collection<MdsMap> allMaps = Collections.newSetFromMap(new IdentityHashMap<>());

  Mapping(Tree tree, Cluster cluster, Dir d) {
    this.tree = tree;
    this.cluster = cluster;
    this.d = d;
    allMaps.add(cluster.monitor().map());
    cluster.mds().forEach(it -> maps(it._2).forEach(allMaps::add));
  }

  AbstractState state() {
    var all = Vector.ofAll(cluster.mds().valuesIterator());
    var ranks = all.map(this::rank);
    var msgs = new ArrayList<Mail>();
    for (var m : all) {
      addMessagesTo(m, ranks.get(m.rank().number()), msgs);
      addStopsSeenBy(m, msgs);
    }
    return new AbstractState(ranks, HashSet.ofAll(msgs));
  }

  /// Whether each rank that may update `d`, as in `Updates!MayUpdate`, satisfies `MayWrite` at the
  /// latest when its `Finish` is durable. That entry precedes the update in its journal.
  boolean allowsWriters(AbstractState state) {
    return cluster
        .mds()
        .valuesIterator()
        .filter(this::mayUpdate)
        .forAll(m -> {
          var rank = state.rank(m.rank().number());
          return rank.is("idle") && rank.holds() && !rank.todo().equals("Export");
        });
  }

  private boolean mayUpdate(Mds m) {
    return !m.halted()
        && m.map().isActiveOrStopping(m.rank())
        && m.holds(d)
        && (Freezing.canAuthPin(m, d) || m.clientPins().contains(d) || m.requests().containsKey(d));
  }

  private AbstractRank rank(Mds m) {
    var r = m.rank();
    var published = cluster.monitor().map();
    var log = m.durable().get(d).map(Object::toString).getOrElse("none");
    var entries = m.journal().map(this::entry).reject(String::isEmpty);
    var todo = entries.isEmpty() ? "-" : entries.mkString(", ");
    var idle =
        new AbstractRank(
            log,
            todo,
            "idle",
            r.number(),
            m.incarnation(),
            knows(r, m.map()),
            ready(m),
            NOBODY,
            NOBODY);
    if (isEmpty(r, published)) {
      return idle.withLife(oldestAlive(r, published), knows(r, published), idle.ready());
    } else if (m.halted() || failedToStart(m)) {
      return idle.in("down").withLife(m.incarnation() + 1, idle.knows().map(_ -> 1), idle.ready());
    }
    return migrating(m, log.equals("owned") ? idle.awaiting(NOBODY, unheard(m)) : idle);
  }

  private static boolean isEmpty(Rank r, MdsMap map) {
    return map.stateOf(r) == State.STOPPED || map.stateOf(r) == State.STARTING;
  }

  /// Whether the monitor has marked a starting rank as failed, so that it will never be active.
  private boolean failedToStart(Mds m) {
    return m.state() == State.STARTING && !maps(m).exists(it -> it.isActiveOrStopping(m.rank()));
  }

  /// Returns the map of a rank, and those on their way to it.
  private Vector<MdsMap> maps(Mds m) {
    return cluster.maps().get(m.rank()).get().prepend(m.map());
  }

  private String entry(Entry entry) {
    return switch (entry) {
      case Entry.EImportStart e when covers(e.dir(), e.bounds()) -> "Start";
      case Entry.EImportFinish e when covers(e.dir(), e.bounds()) ->
          e.success() ? "Finish" : "Abort";
      case Entry.EExport e when covers(e.dir(), e.bounds()) -> "Export";
      default -> "";
    };
  }

  private boolean covers(Dir root, TreeSet<Dir> bounds) {
    return tree.isWithin(d, root) && !bounds.exists(it -> tree.isWithin(d, it));
  }

  private Vector<Integer> knows(Rank r, MdsMap map) {
    return Vector.ofAll(
        cluster.mds().keysIterator().map(q -> q.equals(r) ? 1 : oldestAlive(q, map)));
  }

  private static int oldestAlive(Rank r, MdsMap map) {
    return map.incarnationOf(r) + (map.isUp(r) ? 0 : 1);
  }

  /// Returns the newest incarnation whose recovery has ended, according to the rank or to any map.
  private int ready(Mds m) {
    var r = m.rank();
    boolean asks = cluster.monitor().asked().get(r).contains(State.ACTIVE);
    int ready = asks || hasRecovered(m) ? m.incarnation() : 1;
    for (var map : allMaps) {
      if (map.isActiveOrStopping(r) || isEmpty(r, map)) {
        ready = Math.max(ready, oldestAlive(r, map));
      }
    }
    return ready;
  }

  private static boolean hasRecovered(Mds m) {
    return !m.halted() && m.recovery().rejoinEnded();
  }

  private Set<Integer> unheard(Mds m) {
    var recovery = m.recovery();
    if (hasRecovered(m) || !m.state().isRecovering()) {
      return NOBODY;
    } else if (m.state() != State.REJOIN) {
      return others(m);
    }
    var heard = recovery.rejoinSent().removeAll(recovery.rejoinAckGather());
    return numbers(recovery.recoverySet().removeAll(heard));
  }

  private Set<Integer> others(Mds m) {
    return numbers(cluster.mds().keySet().remove(m.rank()));
  }

  private static Set<Integer> numbers(Set<Rank> ranks) {
    return HashSet.ofAll(ranks.iterator().map(Rank::number));
  }

  /// Returns a running rank in the phase of the import or export that covers `d`, if any.
  private AbstractRank migrating(Mds m, AbstractRank idle) {
    for (var it : m.imports()) {
      if (it._2 instanceof Import.Taken taken && covers(it._1, taken.bounds())) {
        int peer = taken.peer().number();
        return switch (taken) {
          case Import.Finishing _, Import.Announcing _ -> idle.submitting("Finish");
          case Import.LoggingStart _ -> idle.in("logging", peer);
          default -> idle.in(m.ambiguousImports().containsKey(it._1) ? "unsure" : "acking", peer);
        };
      }
    }
    for (var it : m.ambiguousImports()) {
      if (covers(it._1, it._2)) {
        boolean claimed =
            !Authority.authorityOf(tree, m, it._1).equals(new DirAuth(m.rank(), m.rank()));
        var missing = m.state() == State.REPLAY ? others(m) : numbers(m.recovery().resolveGather());
        return claimed ? idle.submitting("Abort") : idle.in("resolving").awaiting(missing, NOBODY);
      }
    }
    return switch (export(m)) {
      case Export.Prepping e -> idle.in("preparing", e.peer().number());
      case Export.Warning e -> idle.in("preparing", e.peer().number());
      case Export.Exporting e -> idle.in("exporting", e.peer().number());
      case Export.LoggingFinish e when m.map().serves(e.peer()) ->
          idle.in("committing", e.peer().number());
      case null, default -> idle;
    };
  }

  private @Nullable Export export(Mds m) {
    return m.holds(d) ? m.exports().get(Authority.subtreeRoot(tree, m, d)).getOrNull() : null;
  }

  /// Adds the messages on the way to a rank, including data that it has put aside.
  private void addMessagesTo(Mds m, AbstractRank rank, List<Mail> msgs) {
    cluster
        .net()
        .forEach((from, channels) ->
            channels.get(m.rank()).forEach(all -> all.forEach(it -> add(from, it, m, rank, msgs))));
    for (var context : m.waiting().map(Waiter::context).appendAll(m.contexts())) {
      if (context instanceof Context.RetryExportDir(var from, var message)) {
        add(from, message, m, rank, msgs);
      }
    }
  }

  /// Adds a message if it concerns `d`. An ack or a finish does not say which dirfrags it covers,
  /// so it counts only while its receiver waits for one, and would not drop it as stale.
  private void add(Rank from, Message message, Mds to, AbstractRank rank, List<Mail> msgs) {
    boolean isLive =
        message.receiver() == rank.inc() && message.sender() >= rank.knows().get(from.number());
    var type =
        switch (message) {
          case Message.MExportDir it when it.replicas().containsKey(d) -> "Dir";
          case Message.MExportDirAck it when isLive && awaitsAck(to, it.dir()) -> "Ack";
          case Message.MExportDirFinish it when isLive && awaitsFinish(to, it.dir()) -> "Finish";
          case Message.MMDSResolve it ->
              it.subtrees().exists(subtree -> covers(subtree._1, subtree._2)) ? "Mine" : "NotMine";
          case Message.MMDSCacheRejoinAck _ -> "RejoinAck";
          default -> null;
        };
    if (type != null) {
      msgs.add(
          new Mail(type, from.number(), to.rank().number(), message.sender(), message.receiver()));
    }
  }

  private boolean awaitsAck(Mds m, Dir root) {
    return export(m) instanceof Export.Exporting && Authority.subtreeRoot(tree, m, d).equals(root);
  }

  private boolean awaitsFinish(Mds m, Dir root) {
    return m.imports().get(root).getOrNull() instanceof Import.Acking it
        && covers(root, it.bounds());
  }

  /// Adds a resolve and a rejoin ack from each rank that one of a rank's maps shows as stopped or
  /// starting. A rank that has yet to learn of its own stop may still send both itself.
  private void addStopsSeenBy(Mds m, List<Mail> msgs) {
    var r = m.rank();
    boolean lingers =
        cluster.monitor().map().stateOf(r) == State.STOPPED && !m.halted() && m.map().isUp(r);
    for (var q : cluster.mds().keysIterator().filter(it -> !it.equals(r))) {
      for (var map : maps(m)) {
        if (isEmpty(q, map) && map.isUp(r)) {
          addAnswers(q, r, oldestAlive(q, map), map.incarnationOf(r), msgs);
        }
      }
      if (lingers && m.map().isUp(q)) {
        addAnswers(r, q, m.incarnation(), m.map().incarnationOf(q), msgs);
      }
    }
  }

  private static void addAnswers(Rank from, Rank to, int sender, int receiver, List<Mail> msgs) {
    msgs.add(new Mail("NotMine", from.number(), to.number(), sender, receiver));
    msgs.add(new Mail("RejoinAck", from.number(), to.number(), sender, receiver));
  }
}
