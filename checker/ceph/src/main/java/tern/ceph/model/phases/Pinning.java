package tern.ceph.model.phases;

import static tern.kernel.cache.Authority.isInodeAuth;

import io.vavr.collection.TreeSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.exporting.Export;

/// Classifies the messages by which an exporter takes auth pins at other ranks. The phases are the
/// cases that the message handlers distinguish.
public final class Pinning {
  private static final String READONLY = "read-only";
  private static final String WAITS = "waits";
  private static final String REFUSED = "waits, refused";
  private static final String OUTLIVES = "outlives";
  private static final String EXPORTED_ANEW = "outlives, exported anew";

  private static final String PIN = "AuthPin";
  private static final String FINISH = "RequestFinish";
  private static final String ACK = "AuthPinAck";
  private static final String NACK = "AuthPinAck, refused";
  private static final String NOT_MINE = "AuthPinAck, not mine";

  /// The state machine of a rank that is asked to take or release auth pins on inodes. Its phase is
  /// the state of one of the inodes that the message concerns. For a request, that is the inode
  /// that determines the reply. For a release, it is the pinned inode whose state comes last in
  /// `STANDINGS`.
  static final PhaseMachine GIVER =
      new PhaseMachine(
          "giver",
          Stream.of(
              CachePhases.REPLICA,
              CachePhases.OWNER,
              CachePhases.FREEZING,
              CachePhases.FROZEN,
              READONLY),
          Stream.of(PIN, FINISH));

  /// The state machine of an exporter that has asked another rank for auth pins. Its phase says
  /// whether an export is still waiting for the reply, or has already ended.
  static final PhaseMachine ASKER =
      new PhaseMachine(
          "asker",
          Stream.of(WAITS, REFUSED, OUTLIVES, EXPORTED_ANEW),
          Stream.of(ACK, NACK, NOT_MINE));

  /// The states that an inode can have at a rank, from the easiest to auth-pin to the hardest. The
  /// first state allows a pin at once.
  private static final List<String> STANDINGS =
      List.of(
          CachePhases.OWNER,
          CachePhases.FREEZING,
          CachePhases.FROZEN,
          CachePhases.REPLICA,
          PhaseMachine.NONE);

  private Pinning() {}

  /// Returns the coverage [CoverageCell] (receiver's phase and message kind) for a message that
  /// rank `m` receives. Returns empty if the message is not about an export's remote auth pins.
  public static Optional<CoverageCell> at(Rules rules, Mds m, Rank from, Message message) {
    return switch (message) {
      case Message.MMDSExportAuthPin it ->
          Optional.of(new CoverageCell(GIVER, wanted(rules, m, from, it), PIN));
      case Message.MMDSExportRequestFinish it ->
          Optional.of(new CoverageCell(GIVER, pinned(rules, m, from, it), FINISH));
      case Message.MMDSExportAuthPinAck it ->
          Optional.of(new CoverageCell(ASKER, request(m, it), answer(it)));
      default -> Optional.empty();
    };
  }

  private static String answer(Message.MMDSExportAuthPinAck it) {
    if (it.wouldblock() || it.readonly()) {
      return NACK;
    }
    return it.pinned().isEmpty() ? NOT_MINE : ACK;
  }

  private static String wanted(Rules rules, Mds m, Rank from, Message.MMDSExportAuthPin it) {
    if (m.readonly()) {
      return READONLY;
    }
    var has = m.remoteRequests().grantedTo(from, it.tid());
    var others = it.wants().removeAll(has);
    return standing(rules, m, others.isEmpty() ? it.wants() : others);
  }

  private static String pinned(Rules rules, Mds m, Rank from, Message.MMDSExportRequestFinish it) {
    var has = m.remoteRequests().grantedTo(from, it.tid());
    if (has.isEmpty()) {
      return PhaseMachine.NONE;
    }
    return m.readonly() ? READONLY : standing(rules, m, has);
  }

  /// Looks up the state of each of `inodes` at rank `m`, and returns the state that comes last in
  /// `STANDINGS`.
  private static String standing(Rules rules, Mds m, TreeSet<Dir> inodes) {
    return inodes.toVector().map(x -> standing(rules, m, x)).maxBy(STANDINGS::indexOf).get();
  }

  private static String standing(Rules rules, Mds m, Dir x) {
    if (!m.inodes().containsKey(x)) {
      return PhaseMachine.NONE;
    }
    return isInodeAuth(rules.tree(), m, x)
        ? CachePhases.owned(m, rules.tree().parentOf(x))
        : CachePhases.REPLICA;
  }

  private static String request(Mds m, Message.MMDSExportAuthPinAck it) {
    var export = m.exports().get(it.dir());
    var live = export.filter(e -> e.tid() == it.tid() && e instanceof Export.Requested);
    if (live.isDefined()) {
      return ((Export.Requested) live.get()).remote().aborted() ? REFUSED : WAITS;
    }
    if (!m.remoteRequests().aborted().containsKey(it.tid())) {
      return PhaseMachine.NONE;
    }
    return export.isDefined() ? EXPORTED_ANEW : OUTLIVES;
  }
}
