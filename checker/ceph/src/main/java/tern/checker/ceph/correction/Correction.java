package tern.checker.ceph.correction;

import io.vavr.collection.TreeMap;
import io.vavr.collection.Vector;
import java.util.Locale;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Cluster.Outcome;
import tern.kernel.cluster.Enabled;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Network;
import tern.kernel.recovery.SnapTable;

/// A change to the model after a release, made because real Ceph behaves differently.
///
/// The kernel does not keep the earlier behaviour. The corrections of revision 1 recognise the
/// steps of an older trace that they forbid or change. They override [#forbids], [#changes],
/// [#disablesIndirectly] or [#enablesFairStep]. A later correction overrides only [#concerns]: Tern
/// lists it whenever a trace that predates it fails on a model that it concerns.
public enum Correction {
  NEWEST_MAP(
      /* revision= */ 1,
      "The monitor grants a state only to a rank that has seen its newest map.",
      Footprint.changing("monitor.asked")) {
    @Override
    boolean forbids(Model model, Cluster state, Event event) {
      return failsGuard("~Behind(", model, state, event);
    }

    // The monitor drops the request of a crashed rank.
    @Override
    boolean changes(Model model, Cluster before, Event event, Cluster after) {
      var map = after.monitor().map();
      return before
          .monitor()
          .asked()
          .keysIterator()
          .exists(r ->
              !after.monitor().asked().containsKey(r)
                  && map.stateOf(r) == before.monitor().map().stateOf(r)
                  && map.isUp(r));
    }

    @Override
    boolean disablesIndirectly(Cluster state, Event event) {
      return (event instanceof Event.PublishWanted(var r) && mds(state, r).halted())
          || (event instanceof Event.PublishStopped(var q) && mds(state, q).halted());
    }
  },

  ALWAYS_RECONNECT(
      /* revision= */ 1,
      "A recovering rank passes through the state reconnect even if it has no sessions.",
      Footprint.adding("resolveDone").andChanging("monitor.asked")) {
    @Override
    boolean changes(Model model, Cluster before, Event event, Cluster after) {
      return event instanceof Event.AtRank at
          && mds(after, at.r()).recovery().resolveDone()
          && (event instanceof Event.BootStart || !mds(before, at.r()).recovery().resolveDone())
          && mds(after, at.r()).sessionMap().sessions().isEmpty();
    }

    // The step needs the rank to be one state further. With other ranks, the first such step takes
    // a message of the rejoin. A rank that recovers alone may be expected to be active.
    @Override
    boolean disablesIndirectly(Cluster state, Event event) {
      return switch (event) {
        case Event.HandleCacheRejoin(_, var p) -> seesReconnectOrFailure(state, p);
        case Event.HandleOpenIno(_, var p) -> seesReconnectOrFailure(state, p);
        case Event.DropStale(_, var p) -> seesReconnectOrFailure(state, p);
        default ->
            mds(state, Rank.ROOT).recovery().recoverySet().isEmpty()
                && Vector.of(mds(state, Rank.ROOT).map(), state.monitor().map())
                    .exists(map -> map.stateOf(Rank.ROOT) == State.REJOIN);
      };
    }

    private static boolean seesReconnectOrFailure(Cluster state, Rank sender) {
      return Vector.of(mds(state, sender).map(), state.monitor().map())
          .flatMap(map -> map.state().values())
          .exists(it -> it == State.RECONNECT || it == State.FAILED);
    }
  },

  SNAPSHOT_TABLE(
      /* revision= */ 1,
      "A rank asks rank 0 for the snapshot table before it sends a survivor's resolve or leaves reconnect.",
      Footprint.adding("snapTable", "HandleTableQuery", "HandleTableQueryReply")
          .andChanging("net", "monitor.asked", ".recovery.resolvesPending")) {
    @Override
    boolean forbids(Model model, Cluster state, Event event) {
      return switch (event) {
        case Event.PublishWanted(var r) ->
            mds(state, r).state() == State.RECONNECT
                && mds(state, r).sessionMap().reconnectGather().isEmpty()
                && snapTable(state, r).awaited();
        case Event.HandleResolve(var r, var p) when snapTable(state, p).resolves() -> !r.equals(p);
        case Event.Delivery it -> overtakes(state, it, Message.MMDSTableQuery.class);
        default ->
            event instanceof Event.SendSnapUpdate
                && failsGuard("m.map.state[RootRank]", model, state, event);
      };
    }

    @Override
    boolean changes(Model model, Cluster before, Event event, Cluster after) {
      return event instanceof Event.AtRank at
          && snapTable(after, at.r()).awaited()
          && !snapTable(after, at.r()).equals(snapTable(before, at.r()));
    }
  },

  RECOVERED_ROOT(
      /* revision= */ 1,
      "A recovered rank that owns no subtree has no root dirfrag, and discovers it once it is active.",
      Footprint.changing(".cache[/]")) {
    @Override
    boolean changes(Model model, Cluster before, Event event, Cluster after) {
      return event instanceof Event.AtRank at
          && mds(after, at.r()).state().isRecovering()
          && !mds(after, at.r()).holds(Dir.ROOT)
          && (event instanceof Event.BootStart || mds(before, at.r()).holds(Dir.ROOT));
    }
  },

  RECONNECTED_CAP(
      /* revision= */ 1,
      "A recovering rank sends no import message for a cap that a client has reconnected.",
      Footprint.adding("ReissueCaps").andChanging("calls", ".sessionMap")) {
    @Override
    boolean changes(Model model, Cluster before, Event event, Cluster after) {
      return event instanceof Event.AtRank at
          && mds(after, at.r()).state() == State.REJOIN
          && mds(before, at.r())
              .sessionMap()
              .reconnected()
              .keysIterator()
              .exists(d -> !mds(after, at.r()).sessionMap().reconnected().containsKey(d));
    }

    @Override
    boolean disablesIndirectly(Cluster state, Event event) {
      return event instanceof Event.Listening it && mds(state, it.r()).incarnation() > 1;
    }
  },

  PENDING_DISCOVERS(
      /* revision= */ 1,
      "A rank keeps each discover, and the inode at which it starts, until the reply arrives, and repeats it to a rank that can answer again.",
      Footprint.adding("discovers").andChanging("net")) {
    // The step trims an inode that only a discover pins.
    @Override
    boolean forbids(Model model, Cluster state, Event event) {
      var unpinned = state.withMds(state.mds().mapValues(m -> m.withDiscovers(TreeMap.empty())));
      return unpinned.apply(model, event) instanceof Outcome.Happened;
    }

    @Override
    boolean changes(Model model, Cluster before, Event event, Cluster after) {
      return event instanceof Event.HandleMdsMap(var r, _)
          && mds(before, r)
              .discovers()
              .keysIterator()
              .exists(q ->
                  Network.channel(after.net(), r, q).count(Message.MDiscover.class::isInstance)
                      > Network.channel(before.net(), r, q)
                          .count(Message.MDiscover.class::isInstance));
    }

    @Override
    boolean disablesIndirectly(Cluster state, Event event) {
      return event instanceof Event.Delivery it && overtakes(state, it, Message.MDiscover.class);
    }
  },

  SPLIT_LOCK(
      /* revision= */ 1,
      "A split waits for an answer from every rank that holds the directory's inode.") {
    @Override
    boolean forbids(Model model, Cluster state, Event event) {
      return failsGuard("LocksWithout(", model, state, event);
    }
  },

  UNKNOWN_SESSION(
      /* revision= */ 1,
      "A session that its client does not know of goes stale, and the client is evicted.") {
    @Override
    boolean enablesFairStep(Cluster state, Event event) {
      return event instanceof Event.FindIdleSessions(_, var c)
          && !state.clients().get(c).get().gone();
    }
  },

  EMPTY_RESOLVE(
      /* revision= */ 1,
      "A resolve without other ranks ends only with the repair FinishEmptyResolve, which was a part of ForgetStopped.",
      Footprint.changing("monitor.asked")) {
    @Override
    boolean changes(Model model, Cluster before, Event event, Cluster after) {
      return event instanceof Event.HandleMdsMap(var r, _)
          && model.repairs().contains(Repair.ForgetStopped)
          && mds(before, r).state() == State.REPLAY
          && waitsForNobody(mds(after, r));
    }

    @Override
    boolean disablesIndirectly(Cluster state, Event event) {
      return event instanceof Event.PublishWanted(var r) && waitsForNobody(mds(state, r));
    }

    private static boolean waitsForNobody(Mds m) {
      return m.state() == State.RESOLVE
          && m.recovery().resolveGather().isEmpty()
          && !m.recovery().resolveDone();
    }
  },

  REJOIN_NONCES(
      /* revision= */ 1,
      "A recovering rank raises the nonce of every replica when it answers the rejoins."),

  REJOIN_ENDS_ONCE(
      /* revision= */ 1,
      "A recovering rank aborts if its rejoin ends a second time.",
      Footprint.adding("rejoinEnded")),

  LATE_SYNC(
      /* revision= */ 1,
      "A journal entry may complete before an exporter's earlier sync of the journal."),

  EARLY_TRIM(
      /* revision= */ 1,
      "A rank may trim its cache within the step that reverses an import or ends an export.",
      Footprint.adding(
          "HandleMdsMapAndTrim", "HandleResolveAndTrim", "HandleExportNotifyAckAndTrim")),

  FENCED_CLIENT(
      /* revision= */ 2,
      "A recovering rank that owns a subtree must evict a silent client. SpareForcedSessions applies only to other ranks, and closes the session.") {
    @Override
    boolean concerns(Model model) {
      return model.bounds().failures() > 0 && !model.shape().clients().isEmpty();
    }
  },

  RESUMED_QUEUE(
      /* revision= */ 2,
      "ResumeAfterCancel processes the export queue only when the cluster is not degraded.") {
    @Override
    boolean concerns(Model model) {
      return model.bounds().failures() > 0 && model.repairs().contains(Repair.ResumeAfterCancel);
    }
  },

  REEF_RECOVERY_SET(
      /* revision= */ 2, "Reef computes the recovery set when a rank enters resolve.") {
    @Override
    boolean concerns(Model model) {
      return model.bounds().failures() > 0 && model.reef();
    }
  },

  SINGLE_FLUSH(
      /* revision= */ 2,
      "The flush before an export ends once, even if both named and anonymous clients have caps.") {
    @Override
    boolean concerns(Model model) {
      return !model.shape().caps().isEmpty() && !model.shape().clients().isEmpty();
    }
  },

  NARROWER_INVARIANTS(
      /* revision= */ 2,
      "CapsInv, ClientCapsInv, QuietRecoveryInv, ReplicaMapInv, RestInv and StopEndsInv demand no more than Ceph promises.",
      Footprint.changing(
          "CapsInv", "QuietRecoveryInv", "ReplicaMapInv", "RestInv", "StopEndsInv")) {
    @Override
    boolean concerns(Model model) {
      return false; // changes only properties, and no step
    }
  },

  RECORDED_EVICTION(
      /* revision= */ 3,
      "Every eviction of a live client violates EvictionInv. With SpareForcedSessions, a client without a session answers, and is not evicted.") {
    @Override
    boolean concerns(Model model) {
      return canFail(model) && !model.shape().clients().isEmpty();
    }
  },

  FORMER_HOLDERS(
      /* revision= */ 3,
      "With DropStoppedReplicas, an importer takes over a serving holder of a replica only if that is a bystander.") {
    @Override
    boolean concerns(Model model) {
      return model.shape().ranks() > 2
          && model.bounds().stops() + model.bounds().trims() > 0
          && model.repairs().contains(Repair.DropStoppedReplicas);
    }
  },

  SPLIT_REPLICA(
      /* revision= */ 3,
      "With KeepFrozenRoot, a resolve may split a frozen replica into parts of the same owner.") {
    @Override
    boolean concerns(Model model) {
      return canFail(model) && model.repairs().contains(Repair.KeepFrozenRoot);
    }
  },

  LATE_NOTIFY_ACK(/* revision= */ 3, "IgnoreAckForMissingDir also applies to a bystander's ack.") {
    @Override
    boolean concerns(Model model) {
      return model.bounds().restarts() > 0
          && model.repairs().contains(Repair.IgnoreAckForMissingDir);
    }
  },

  RESTARTED_PEER(
      /* revision= */ 3,
      "With ForgetStopped, no rank waits for the rejoin ack of a rank that has stopped and started again.") {
    @Override
    boolean concerns(Model model) {
      return model.bounds().restarts() > 0 && model.repairs().contains(Repair.ForgetStopped);
    }
  },

  CANCELLED_FLUSH(
      /* revision= */ 3,
      "With FlushUnconnected, a failure or a stop cancels an export that waits for a client to connect.") {
    @Override
    boolean concerns(Model model) {
      return (canFail(model) || model.bounds().stops() > 0)
          && !model.shape().clients().isEmpty()
          && model.repairs().contains(Repair.FlushUnconnected);
    }
  },

  REVERSED_LOOKUP(
      /* revision= */ 3,
      "The reversal of an import wakes the look-ups of dirfrags inside its subtree, when that unfreezes.") {
    // The look-up is a step of its own, or a part of a second migration.
    @Override
    boolean concerns(Model model) {
      return model.shape().parent().size() > 2
          && canFail(model)
          && (model.bounds().lookups() > 0 || canMigrateTwice(model));
    }
  },

  DELAYED_DATA(
      /* revision= */ 3,
      "ReleaseSessions also drops the data that mds_inject_migrator_session_race has delayed.") {
    @Override
    boolean concerns(Model model) {
      return model.shape().settings().injectSessionRace()
          && model.repairs().contains(Repair.ReleaseSessions);
    }
  },

  EXEMPT_CAP(
      /* revision= */ 3,
      "CapsInv lets a client lose a cap with any session that a replica holder has ended.",
      Footprint.changing("CapsInv")) {
    @Override
    boolean concerns(Model model) {
      return false; // changes only properties, and no step
    }
  },

  DELAYED_PREP(
      /* revision= */ 4,
      "With FlushUnconnected, an export waits for an unconnected client before its prep, and also for a gathered cap.") {
    @Override
    boolean concerns(Model model) {
      return !model.shape().clients().isEmpty()
          && model.repairs().contains(Repair.FlushUnconnected);
    }
  },

  REJOIN_ACK_AUTH(
      /* revision= */ 4,
      "A rank aborts if a rejoin ack names a dirfrag for which it has the auth bit.") {
    // A rank must have swallowed a nested subtree, or have met a second owner after three failures.
    @Override
    boolean concerns(Model model) {
      boolean nested = model.shape().parent().size() > 2;
      return (nested && canFail(model) && canMigrateTwice(model)) || model.bounds().failures() > 2;
    }
  },

  STOPPED_SESSION(
      /* revision= */ 4,
      "A client closes its session with a rank that has stopped.",
      Footprint.adding("ClientHandleMdsMap")) {
    @Override
    boolean concerns(Model model) {
      return model.bounds().stops() > 0 && !model.shape().clients().isEmpty();
    }
  },

  UNBOOTED_RANK(
      /* revision= */ 4,
      "In the spec, as in the kernel, a rank that can never boot violates RestInv.",
      Footprint.changing("RestInv")) {
    @Override
    boolean concerns(Model model) {
      return false; // changes only properties, and no step
    }
  },

  UNHEARD_RECONNECT(
      /* revision= */ 5,
      "In the kernel, as in the spec, a client that reconnects remembers the caps that it has given up.") {
    // The client gives up a cap after one failure, and reconnects after another.
    @Override
    boolean concerns(Model model) {
      return !model.shape().clients().isEmpty()
          && model.repairs().contains(Repair.MatchCapExport)
          && (model.bounds().failures() > 1 || !model.kills().isEmpty());
    }
  },

  ENDED_CAP(
      /* revision= */ 6,
      "A client records that its cap has ended with its session at a replica holder, and CapsInv exempts the cap only then.",
      Footprint.changing("unheard", "CapsInv")) {
    @Override
    boolean concerns(Model model) {
      return model.shape().clients().values().exists(it -> !it.elsewhere().isEmpty());
    }
  },

  HALTED_STOP(
      /* revision= */ 6,
      "A rank that has crashed at the end of its stop counts as stopped, so a state can be quiescent without it.",
      Footprint.changing("RestInv")) {
    @Override
    boolean concerns(Model model) {
      return false; // changes only properties, and no step
    }
  },

  DEFERRED_IN_REJOIN(
      /* revision= */ 7,
      "With FlushCapNotices, a rank in rejoin keeps a client's requests and releases until it is active.",
      Footprint.adding("RetryClientSession")) {
    @Override
    boolean concerns(Model model) {
      return canFail(model)
          && !model.shape().clients().isEmpty()
          && model.repairs().contains(Repair.FlushCapNotices);
    }
  };

  private final int revision;
  private final String sentence;

  @SuppressWarnings("ImmutableEnumChecker") // its vectors are immutable
  private final Footprint footprint;

  /// Creates a correction that adds no name, and leaves no recognisable difference in a state.
  Correction(int revision, String sentence) {
    this(revision, sentence, Footprint.NONE);
  }

  /// Creates a correction.
  ///
  /// @param revision the first revision of the model that has the correction
  Correction(int revision, String sentence, Footprint footprint) {
    this.revision = revision;
    this.sentence = sentence;
    this.footprint = footprint;
  }

  /// Returns the corrections that a revision of the model lacks.
  static Vector<Correction> after(int revision) {
    return Vector.of(values()).filter(it -> it.revision > revision);
  }

  public int revision() {
    return revision;
  }

  /// Returns one sentence that says how the corrected model behaves.
  public String sentence() {
    return sentence;
  }

  /// Returns the names of the optional fields and the actions that this correction adds.
  Vector<String> additions() {
    return footprint.additions();
  }

  /// Whether `text` names something that this correction changes. The text is either the path of a
  /// value in the state, or the description of a failure, which may name a property.
  boolean touches(String text) {
    return footprint.changes().exists(text::contains);
  }

  /// Whether this correction can change any step of `model`.
  boolean concerns(Model model) {
    return true;
  }

  /// Whether this correction is the reason why `event` is disabled in `state`.
  boolean forbids(Model model, Cluster state, Event event) {
    return false;
  }

  /// Whether a step had another result before this correction, apart from the added fields.
  boolean changes(Model model, Cluster before, Event event, Cluster after) {
    return false;
  }

  /// Whether `event` can be disabled in `state` because this correction has changed an earlier
  /// step.
  boolean disablesIndirectly(Cluster state, Event event) {
    return false;
  }

  /// Whether this correction has enabled `event`, which must happen eventually. A trace that came
  /// to rest in `state` is then no longer at its end.
  boolean enablesFairStep(Cluster state, Event event) {
    return false;
  }

  /// Returns the name that users see, such as `newest-map`.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static boolean canFail(Model model) {
    return model.bounds().failures() > 0 || !model.kills().isEmpty();
  }

  private static boolean canMigrateTwice(Model model) {
    var bounds = model.bounds();
    int otherExports =
        bounds.queued() + bounds.drains() + bounds.stops() + bounds.empties() + bounds.repins();
    return bounds.exports() > 1 || otherExports > 0;
  }

  /// Whether the first false conjunct of an event's guard begins with `guard`. The kernel reports a
  /// conjunct by its TLA+ text in the spec.
  private static boolean failsGuard(String guard, Model model, Cluster state, Event event) {
    return state.apply(model, event) instanceof Outcome.Disabled(var conjunct)
        && conjunct.startsWith(guard);
  }

  /// Whether a delivery is that of the first message behind messages of the given type.
  private static boolean overtakes(
      Cluster state, Event.Delivery event, Class<? extends Message> type) {
    var channel = Network.channel(state.net(), event.p(), event.r());
    return channel.headOption().exists(type::isInstance)
        && channel
            .dropWhile(type::isInstance)
            .headOption()
            .exists(next -> Enabled.deliveries(event.r(), event.p(), next).contains(event));
  }

  private static Mds mds(Cluster state, Rank r) {
    return state.mds().get(r).get();
  }

  private static SnapTable snapTable(Cluster state, Rank r) {
    return mds(state, r).recovery().snapTable();
  }
}
