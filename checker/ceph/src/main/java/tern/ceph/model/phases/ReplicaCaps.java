package tern.ceph.model.phases;

import static tern.kernel.cache.Authority.authorityOf;

import java.util.Optional;
import java.util.stream.Stream;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Message;
import tern.kernel.Rules;

/// Classifies the messages about caps on a replicated file by the file's state at the receiving
/// rank. The phases are the cases that the message handlers distinguish.
public final class ReplicaCaps {
  private static final String CAPPED = "replica, cap";
  private static final String AMBIGUOUS = "replica, cap, ambiguous owner";

  /// The state machine of a file on which clients can hold caps, as one rank sees it. The model
  /// represents only one file for each dirfrag.
  static final PhaseMachine FILE =
      new PhaseMachine(
          "file",
          Stream.of(
              CachePhases.REPLICA,
              CAPPED,
              AMBIGUOUS,
              CachePhases.OWNER,
              CachePhases.FREEZING,
              CachePhases.FROZEN),
          Stream.of(
                  Message.MGatherCaps.class,
                  Message.MExportCaps.class,
                  Message.MExportCapsAck.class)
              .map(Class::getSimpleName));

  private ReplicaCaps() {}

  /// Returns the coverage [CoverageCell] (receiver's phase and message kind) for a message that
  /// rank `m` receives. Returns empty if the message is not about caps on replicas.
  public static Optional<CoverageCell> at(Rules rules, Mds m, Message message) {
    return switch (message) {
      case Message.MGatherCaps it -> Optional.of(cell(rules, m, it.dir(), it));
      case Message.MExportCaps it -> Optional.of(cell(rules, m, it.dir(), it));
      case Message.MExportCapsAck it -> Optional.of(cell(rules, m, it.dir(), it));
      default -> Optional.empty();
    };
  }

  private static CoverageCell cell(Rules rules, Mds m, Dir d, Message message) {
    return new CoverageCell(FILE, phase(rules, m, d), message.getClass().getSimpleName());
  }

  private static String phase(Rules rules, Mds m, Dir d) {
    if (!m.holds(d)) {
      return PhaseMachine.NONE;
    }
    if (m.dirfrag(d).auth()) {
      return CachePhases.owned(m, d);
    }
    if (m.sessionMap().capsOn(d).isEmpty()) {
      return CachePhases.REPLICA;
    }
    return authorityOf(rules.tree(), m, d).isAmbiguous() ? AMBIGUOUS : CAPPED;
  }
}
