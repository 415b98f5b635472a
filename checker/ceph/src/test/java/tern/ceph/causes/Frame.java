package tern.ceph.causes;

import static tern.ceph.causes.Stake.CONCEDED;
import static tern.ceph.causes.Stake.DOUBT;
import static tern.ceph.causes.Stake.NONE;
import static tern.ceph.causes.Stake.OWNED;
import static tern.ceph.causes.Stake.SENT;
import static tern.ceph.causes.Stake.TAKEN;

import io.vavr.collection.TreeSet;
import java.util.List;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Message.MExportDir;
import tern.kernel.Message.MMDSResolve;
import tern.kernel.cache.Authority;
import tern.kernel.cache.Freezing;
import tern.kernel.cache.Tree;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.journal.Replay;
import tern.kernel.recovery.Segment;

/// The rules by which a step of one rank may change what the rank owns, whatever its input is. If
/// they hold, bounds only name a set of dirfrags, and the proof of `ManyMigrations` applies to
/// each.
final class Frame {
  record Rule(String name, Predicate<RankStep> holds) {}

  static final List<Rule> RULES =
      List.of(
          new Rule("Agree: the cache is a tree", it -> isTree(it.tree(), it.after())),
          new Rule(
              "Agree: the journal can be replayed",
              it -> Replay.replayed(it.tree(), it.after()).error() == null),
          new Rule(
              "Agree: the authority, the auth bit and the freeze match the journal",
              it -> it.is().forAll(stake -> agrees(it.tree(), it.after(), stake._1, stake._2))),
          new Rule("Move: a stake changes only by an action of the design", Frame::movesByDesign),
          new Rule("Extent: data list the dirfrags whose stake changes", Frame::listsChanges),
          new Rule("Claim: a resolve claims what the journal owns", Frame::claimsWhatItOwns));

  private Frame() {}

  static boolean isTree(Tree tree, Mds m) {
    return m.cache().keysIterator().forAll(m.inodes()::containsKey)
        && m.inodes().keysIterator().forAll(d -> d.equals(Dir.ROOT) || m.holds(tree.parentOf(d)));
  }

  private static boolean agrees(Tree tree, Mds m, Dir d, Stake stake) {
    if (!m.holds(d)) {
      return stake == NONE;
    }
    boolean first = Stake.namesItselfFirst(tree, m, d);
    boolean auth = m.dirfrag(d).auth();
    boolean importing = Segment.isInDoubt(m, Authority.subtreeRoot(tree, m, d));
    boolean mayWrite = auth && !Freezing.isFrozen(m, d) && !m.state().isRecovering();
    return first == (stake != NONE && stake != CONCEDED)
        && auth == (stake != NONE || Stake.exportAround(tree, m, d) instanceof Export.Acked)
        && (!first || importing == (stake == DOUBT || stake == TAKEN))
        && (!mayWrite || stake == OWNED)
        && (!auth || tree.childrenOf(d).forAll(m::holds));
  }

  /// A new incarnation takes its stakes from the durable journal, which `Agree` checks.
  private static boolean movesByDesign(RankStep step) {
    return step.event() instanceof Event.BootStart
        || step.was().forAll(it -> mayMove(step, it._1, it._2, step.is().get(it._1).get()));
  }

  private static boolean mayMove(RankStep step, Dir d, Stake from, Stake to) {
    return switch (from) {
      case NONE -> to == NONE || (to == DOUBT && step.received() instanceof MExportDir); // TakeData
      case DOUBT -> mayResolve(step, d, to);
      case CONCEDED -> to == CONCEDED || to == NONE;
      case TAKEN -> to == TAKEN || to == OWNED;
      case OWNED ->
          to == OWNED || (to == SENT && step.event() instanceof Event.ExportGoSynced); // SendData
      case SENT -> mayEndExport(step, d, to);
    };
  }

  private static boolean mayEndExport(RankStep step, Dir d, Stake to) {
    var root = Authority.subtreeRoot(step.tree(), step.before(), d);
    if (step.received() instanceof Message.MExportDirAck ack && ack.dir().equals(root)) {
      return to == NONE; // TakeAck
    }
    return to == SENT
        || (to == OWNED && step.loses(step.before().exportOf(root).peer())); // Suspect
  }

  private static boolean mayResolve(RankStep step, Dir d, Stake to) {
    var m = step.before();
    var root = Authority.subtreeRoot(step.tree(), m, d);
    var entry = m.imports().getOrElse(root, null);
    boolean succeeds = to == TAKEN || to == OWNED;
    boolean unsure = m.ambiguousImports().containsKey(root);
    boolean asks = entry == null || (unsure && step.receives(MMDSResolve.class, entry.peer()));
    if (asks && m.state() != State.REPLAY && step.received() instanceof MMDSResolve resolve) {
      boolean claimed = step.claimedBy(resolve).contains(d);
      return claimed ? to == NONE || to == CONCEDED : to == DOUBT || succeeds; // Learn
    }
    return to == DOUBT
        || switch (entry) {
          case null -> succeeds; // EndResolve, whose guard is in Waits
          case Import.LoggingStart _ -> to == NONE && step.loses(entry.peer()); // Suspect
          default -> succeeds && ((!unsure && isFinished(step, root)) || seesStop(step, entry));
        };
  }

  /// TLA+: `TakeFinish`.
  private static boolean isFinished(RankStep step, Dir root) {
    return step.received() instanceof Message.MExportDirFinish finish && finish.dir().equals(root);
  }

  /// Whether the step learns that the exporter has stopped, which counts as its `NotMine`.
  private static boolean seesStop(RankStep step, Import entry) {
    var state = step.after().map().stateOf(entry.peer());
    return step.loses(entry.peer()) && state != State.FAILED && !state.isRecovering();
  }

  private static boolean listsChanges(RankStep step) {
    var taken = step.has(DOUBT).removeAll(step.had(DOUBT));
    var sent = step.has(SENT).removeAll(step.had(SENT));
    boolean takesListed =
        taken.isEmpty()
            || !(step.received() instanceof MExportDir data)
            || lists(step.tree(), data, taken);
    return takesListed && step.sent(MExportDir.class).forAll(it -> lists(step.tree(), it, sent));
  }

  /// Whether the data's list, and their root and bounds, both describe exactly `dirs`.
  static boolean lists(Tree tree, MExportDir data, TreeSet<Dir> dirs) {
    return dirs.equals(data.replicas().keySet())
        && dirs.equals(RankStep.covered(tree, data.dir(), data.bounds()));
  }

  /// A step may send its resolves before or after it changes a stake.
  private static boolean claimsWhatItOwns(RankStep step) {
    return step.sent(MMDSResolve.class)
        .map(step::claimedBy)
        .forAll(claimed -> claimed.equals(step.had(OWNED)) || claimed.equals(step.has(OWNED)));
  }
}
