package tern.ceph.verify.liveness;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.kernel.Event;
import tern.kernel.Rank;

/// A kind of step, such as the delivery of a message, for which weak fairness is assumed. Fairness
/// applies separately to each source of such steps, for example each channel or journal: a source
/// that stays enabled eventually takes a step. All other actions need never happen. Those are the
/// environment's actions and the periodic scan for exports that have been freezing for too long.
///
/// TLA+: the conjuncts of `FairSpec`; the module `Liveness` uses the same names.
public enum FairSource {
  /// The steps that deliver or drop a message between two ranks. Each channel is one source.
  CHANNELS,
  /// The steps that run a rank's queued contexts (Ceph's callbacks). Each rank is one source.
  QUEUES,
  /// The steps that complete a write to a rank's journal. Each journal is one source.
  JOURNALS,
  /// The steps between a rank and its clients: session flushes, messages and timeouts. Each rank is
  /// one source.
  FLUSHES,
  /// The steps that release an auth pin or a lock at the end of a request, or complete a
  /// directory's commit. Each rank is one source.
  REQUESTS,
  /// The steps in which a rank handles an MDS map, including the first map of a new incarnation.
  /// Each rank is one source.
  MAPS,
  /// The steps in which the monitor publishes a new MDS map. Together they are one source.
  MONITOR,
  /// The step in which a rank halts because the monitor's map marks it as failed. Each rank is one
  /// source.
  HALTS,
  /// The periodic attempts of each stopping rank to advance its shutdown.
  SHUTDOWNS;

  /// One source of weakly fair steps, such as a particular channel or journal.
  ///
  /// @param at the rank of the source; for a channel, the receiver
  /// @param from the sender of a channel; otherwise [Rank#NONE]
  record Source(FairSource kind, Rank at, Rank from) {}

  /// Returns the source of an event, or null if the event is not subject to fairness.
  static @Nullable Source of(Event event) {
    return switch (event) {
      case Event.HandleExportNotifyAckAndTrim _, Event.HandleResolveAndTrim _ -> null;
      case Event.DelayCapRelease _ -> null;
      case Event.AdvanceQueues _, Event.FailExportDiscover _, Event.HandleAckAfterSplit _ -> null;
      case Event.Delivery delivery -> new Source(CHANNELS, delivery.r(), delivery.p());

      case Event.RunsContext context -> at(QUEUES, context.r());
      case Event.Completes entry -> at(JOURNALS, entry.r());

      case Event.ExportSessionsFlushed(var r, _) -> at(FLUSHES, r);
      case Event.Hearing hearing -> at(FLUSHES, hearing.r());
      case Event.FindIdleSessions(var r, _) -> at(FLUSHES, r);
      case Event.KillSession(var r, _) -> at(FLUSHES, r);
      case Event.ApplyBlacklist(var r, _) -> at(FLUSHES, r);
      case Event.ClientHandleSession(_, var r) -> at(FLUSHES, r);
      case Event.ClientHandleCaps(_, var r) -> at(FLUSHES, r);
      case Event.ClientReconnect(_, var r) -> at(FLUSHES, r);
      case Event.DropCall(_, var r) -> at(FLUSHES, r);
      case Event.ClientHandleMdsMap(_, var r) -> at(FLUSHES, r);

      case Event.AuthUnpin(var r, _) -> at(REQUESTS, r);
      case Event.ReleaseLock(var r, _) -> at(REQUESTS, r);
      case Event.DirCommitted(var r, _) -> at(REQUESTS, r);
      case Event.ScatterAcked(var r, _, _) -> at(REQUESTS, r);

      case Event.HandleMdsMap(var r, _) -> at(MAPS, r);
      case Event.BootStart(var r, _) -> at(MAPS, r);

      case Event.PublishStopped _,
          Event.PublishFailed _,
          Event.PublishReplay _,
          Event.PublishWanted _,
          Event.PublishTarget _ ->
          at(MONITOR, Rank.NONE);

      case Event.Halt(var r) -> at(HALTS, r);

      case Event.ShutdownExport(var r) -> at(SHUTDOWNS, r);
      case Event.ShutdownTrimDirfrag(var r, _) -> at(SHUTDOWNS, r);
      case Event.ShutdownTrimInode(var r, _) -> at(SHUTDOWNS, r);
      case Event.ShutdownTrimEmptyImport(var r, _) -> at(SHUTDOWNS, r);
      case Event.ShutdownSessions(var r) -> at(SHUTDOWNS, r);
      case Event.ShutdownPass(var r) -> at(SHUTDOWNS, r);

      case Event.FindStaleExportFreeze _, Event.SurviveJournal _, Event.Environment _ -> null;
    };
  }

  private static Source at(FairSource kind, Rank r) {
    return new Source(kind, r, Rank.NONE);
  }

  /// Returns the name of this kind's fairness condition in the module `Liveness`.
  String condition() {
    return name().charAt(0) + toString().substring(1);
  }

  /// Returns the kinds whose fairness a formula of the module `Liveness` leaves out, as
  /// `WithoutChannels` does.
  public static List<FairSource> droppedBy(String formula) {
    return Stream.of(values()).filter(it -> formula.equals("Without" + it.condition())).toList();
  }

  public static Set<String> names(List<FairSource> sources) {
    return Set.copyOf(sources.stream().map(FairSource::toString).toList());
  }

  /// Returns the name used on the command line.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
