package tern.ceph.causes;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import org.jspecify.annotations.Nullable;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Effect;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cache.Tree;

/// One step of one rank.
///
/// @param was the rank's stake in each dirfrag before the step
/// @param is its stakes after the step
record RankStep(
    Tree tree,
    Mds before,
    Event.AtRank event,
    Input input,
    Mds after,
    Vector<Effect> effects,
    TreeMap<Dir, Stake> was,
    TreeMap<Dir, Stake> is) {

  /// Returns the message from another rank that this step handles, if any.
  @Nullable Message received() {
    if (event instanceof Event.RetryExportDir) {
      return ((Context.RetryExportDir) before.contexts().head()).message();
    }
    return input instanceof Input.Mail(var message) && !(event instanceof Event.DropStale)
        ? message
        : null;
  }

  /// Whether this step handles a message of the given type from rank `q`.
  boolean receives(Class<? extends Message> type, Rank q) {
    return type.isInstance(received()) && event instanceof Event.Delivery it && it.p().equals(q);
  }

  /// Returns the messages of one type that this step sends.
  <M extends Message> Vector<M> sent(Class<M> type) {
    return effects
        .filter(it -> it instanceof Effect.Send(_, var message) && type.isInstance(message))
        .map(it -> type.cast(((Effect.Send) it).message()));
  }

  boolean asksFor(State state) {
    return effects.contains(new Effect.Ask(state));
  }

  /// Whether this step handles a map in which the incarnation of `q` that it knew is not up.
  boolean loses(Rank q) {
    return input instanceof Input.Published(var map)
        && (!map.isUp(q) || map.incarnationOf(q) != before.map().incarnationOf(q));
  }

  /// Returns the dirfrags in which the rank had this stake before the step.
  TreeSet<Dir> had(Stake stake) {
    return TreeSet.ofAll(was.filterValues(stake::equals).keySet());
  }

  /// Returns the dirfrags in which the rank has this stake after the step.
  TreeSet<Dir> has(Stake stake) {
    return TreeSet.ofAll(is.filterValues(stake::equals).keySet());
  }

  /// Returns the dirfrags from `root` down to `bounds`.
  static TreeSet<Dir> covered(Tree tree, Dir root, TreeSet<Dir> bounds) {
    return TreeSet.ofAll(tree.parent().keySet())
        .filter(d -> tree.isWithin(d, root) && !bounds.exists(b -> tree.isWithin(d, b)));
  }

  /// Returns the dirfrags that a resolve message claims.
  TreeSet<Dir> claimedBy(Message.MMDSResolve resolve) {
    return TreeSet.ofAll(resolve.subtrees().iterator().flatMap(it -> covered(tree, it._1, it._2)));
  }
}
