package tern.kernel.recovery;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Effect;
import tern.kernel.Input;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Step;
import tern.kernel.Transition;
import tern.kernel.Turn;
import tern.kernel.journal.Durable;
import tern.kernel.session.Reconnecting;
import tern.kernel.session.SessionMap;

/// The start of a new incarnation of a rank.
public final class Boot {
  private static final Durable NOTHING =
      new Durable(TreeMap.empty(), TreeSet.empty(), /* error= */ null);

  private Boot() {}

  /// Starts a new incarnation with the MDS map that assigns it the rank; earlier pending maps are
  /// skipped. Journal entries of the previous incarnation that are not durable yet are lost. TLA+:
  /// `BootStart`. Ceph: `MDSRank::boot_start`.
  public static Transition bootStart(Turn turn, Input input) {
    return switch (input) {
      case Input.Published(var map) ->
          turn.when("Alive", m -> m.assertion() == null)
              .when(
                  "m.halted \\/ State(m) = \"stopped\"",
                  m -> m.halted() || m.state() == State.STOPPED)
              .when(
                  "map.incarnation[r] > m.incarnation",
                  m -> map.incarnationOf(m.rank()) > m.incarnation())
              .apply(t -> begin(t.with(m -> m.begun(map))));
      case Input.Nothing _,
          Input.Mail _,
          Input.Said _,
          Input.Lease _,
          Input.Unaware _,
          Input.Blacklisted _,
          Input.Standing _ ->
          new Transition.Disabled("k <= Len(maps[r])");
    };
  }

  private static Step begin(Step t) {
    return t.mds().state() == State.REPLAY ? replay(t) : restart(t);
  }

  /// Replays the journal and asks the monitor for the state `RESOLVE`. If no other rank takes part
  /// in the recovery, the rank skips `RESOLVE`, and the outcome of its unfinished imports stays
  /// unknown. As an exception, Ceph Nautilus enters `RESOLVE` if another rank is in `STARTING`,
  /// although there is nothing to resolve with that rank. Ceph: `MDSRank::replay_start`,
  /// `replay_done`.
  private static Step replay(Step t) {
    var error = t.mds().durableError();
    if (error != null) {
      return t.die(error);
    }
    var m = t.mds();
    var others = others(m.map(), m.rank());
    var booted =
        t.with(x -> replayed(x, new ReplayedCache(t.tree(), x.rank(), x.durably())))
            .with(x -> x.withRecovery(x.recovery().withRecoverySet(others)));
    boolean starts = m.map().state().values().contains(State.STARTING);
    return others.isEmpty() && !starts ? alone(booted) : booted.owe(new Effect.Ask(State.RESOLVE));
  }

  private static Step alone(Step t) {
    boolean settles = t.rules().repairs(Repair.SettleAlone);
    return Reconnecting.goOn(settles ? Disambiguate.disambiguateMyImports(t) : t);
  }

  private static Mds replayed(Mds m, ReplayedCache replayed) {
    return m.withCache(replayed.cache())
        .withInodes(replayed.inodes())
        .withAmbiguousImports(replayed.ambiguousImports())
        .withSessionMap(m.sessionMap().replayed());
  }

  /// Returns the ranks other than `r` that take part in a recovery: all that are not stopped or
  /// starting. TLA+: `Others`. Ceph: `MDSMap::get_recovery_mds_set`.
  public static TreeSet<Rank> others(MdsMap map, Rank r) {
    return TreeSet.ofAll(
            map.state().filterValues(s -> s != State.STOPPED && s != State.STARTING).keySet())
        .remove(r);
  }

  /// Starts a rank that had stopped, with an empty cache and a new journal, and asks the monitor
  /// for the state `ACTIVE`. TLA+: `Starting`. Ceph: `MDSRank::starting_done`.
  private static Step restart(Step t) {
    return t.with(m ->
            m.withInodes(TreeMap.of(Dir.ROOT, TreeSet.empty()))
                .withDurably(NOTHING)
                .withSessionMap(SessionMap.NONE)
                .withAskedToStop(false))
        // Announce the new incarnation to the clients, or a client could wait for it forever.
        .then(x -> x.rules().repairs(Repair.AwaitInstance) ? Reconnecting.reconnectClients(x) : x)
        .owe(new Effect.Ask(State.ACTIVE));
  }
}
