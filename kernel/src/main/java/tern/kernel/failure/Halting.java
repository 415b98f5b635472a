package tern.kernel.failure;

import tern.kernel.Effect;
import tern.kernel.Input;
import tern.kernel.MdsMap.State;
import tern.kernel.Transition;
import tern.kernel.Turn;

/// The crash of a rank's daemon, and the fate of its pending journal entries.
public final class Halting {
  private Halting() {}

  /// Crashes a rank between any two steps. Messages from it stay in flight, and messages to it are
  /// lost. A rank that the monitor has marked as stopped cannot crash. TLA+: `Halt`. Ceph:
  /// `MDSDaemon::respawn`.
  public static Transition halt(Turn turn, Input input) {
    return turn.when("Alive", m -> m.assertion() == null)
        .when("~mds[r].halted", m -> !m.halted())
        .when("State(mds[r]) # \"stopped\"", m -> m.state() != State.STOPPED)
        .when("monitor.map.state[r] # \"stopped\"", _ -> hasNotLeft(input))
        .apply(t ->
            t.with(m -> m.blank(t.rules().firstMap()))
                .owe(new Effect.LoseMail(t.mds().sessionMap().issued())));
  }

  private static boolean hasNotLeft(Input input) {
    return input instanceof Input.Standing(var state) && state != State.STOPPED;
  }

  /// Makes the oldest pending journal entry of a crashed rank durable: the write succeeded, but was
  /// never acknowledged. TLA+: `SurviveJournal`. Ceph: `MDLog`.
  public static Transition surviveJournal(Turn turn) {
    return turn.when("Alive", m -> m.assertion() == null)
        .when("mds[r].halted", m -> m.halted())
        .when("mds[r].journal # <<>>", m -> !m.journal().isEmpty())
        .apply(
            t -> t.replay(t.mds().journal().head()).with(m -> m.withJournal(m.journal().tail())));
  }
}
