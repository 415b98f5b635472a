package tern.ceph.play;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tern.ceph.play.BrokenAssumption.Kind;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Input;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// Generates the steps in which a rank breaks a switched-off rule of the protocol. The kernel
/// always keeps the rules, so each such step is a normal step with the rank's state edited before
/// or after it.
record RuleViolations(Set<Assumption> broken) {
  /// Returns the steps that are possible only because a rule is switched off. `proper` holds the
  /// normal steps from `cluster`.
  List<PlayStep> moves(Model model, Cluster cluster, List<PlayStep> proper) {
    var moves = new ArrayList<PlayStep>();
    for (var move : proper) {
      if (broken.contains(Assumption.WARNING)
          && move.event() instanceof Event.HandleExportNotify event
          && isWarning(cluster.input(event))) {
        moves.add(changed(move, Kind.IGNORED, mdsOf(cluster, event.r())));
      }
      if (broken.contains(Assumption.JOURNAL)
          && move.event() instanceof Event.ImportLoggedStart(var r)) {
        moves.add(
            changed(
                move,
                Kind.UNSAVED,
                mdsOf(move.next(), r).withDurably(mdsOf(cluster, r).durably())));
      }
    }
    if (broken.contains(Assumption.FREEZE)) {
      for (var mds : cluster.mds().values()) {
        mds.cache()
            .keySet()
            .forEach(dir -> pinWhileFrozen(model, cluster, mds, dir).ifPresent(moves::add));
      }
    }
    return moves;
  }

  private static boolean isWarning(Input input) {
    return input instanceof Input.Mail(Message.MExportDirNotify notify)
        && !notify.newAuth().equals(DirAuth.sole(notify.newAuth().first()));
  }

  /// Returns the step in which a request takes an auth pin on the frozen directory `dir`, which the
  /// protocol normally forbids. Returns empty if `dir` is not frozen, or if the pin is impossible
  /// for another reason.
  private static Optional<PlayStep> pinWhileFrozen(Model model, Cluster cluster, Mds mds, Dir dir) {
    var dirfrag = mds.dirfrag(dir);
    if (!dirfrag.frozen()) {
      return Optional.empty();
    }
    var event = new Event.AuthPin(mds.rank(), dir);
    var unfrozen =
        with(cluster, mds.withDirfrag(dir, it -> it.withFreeze(Dir.NONE, /* complete= */ false)));
    if (!(unfrozen.apply(model, event) instanceof Cluster.Outcome.Happened(var next))) {
      return Optional.empty();
    }
    var pinned =
        mdsOf(next, mds.rank())
            .withDirfrag(dir, it -> it.withFreeze(dirfrag.freeze(), /* complete= */ true));
    return Optional.of(
        new PlayStep(event, BrokenAssumption.of(Kind.FROZEN), cluster, with(next, pinned)));
  }

  private static PlayStep changed(PlayStep move, Kind kind, Mds after) {
    return new PlayStep(
        move.event(), BrokenAssumption.of(kind), move.from(), with(move.next(), after));
  }

  private static Mds mdsOf(Cluster cluster, Rank rank) {
    return cluster.mds().get(rank).get();
  }

  private static Cluster with(Cluster cluster, Mds mds) {
    return cluster.withMds(cluster.mds().put(mds.rank(), mds));
  }
}
