package tern.kernel.cluster;

import org.jspecify.annotations.Nullable;
import tern.kernel.Event;

/// The number of times that each kind of optional action may still happen. A model's `Max...`
/// bounds give the initial values.
///
/// TLA+: `budget`.
///
/// @param exports exports that the balancer asks for
/// @param pins client requests that hold an auth pin for a while
/// @param locks client requests that hold a lock that a migration needs
/// @param waiters requests from other ranks that wait for a freezing subtree
/// @param trims replicas that are dropped from a cache, and releases of caps that are made or
///   delayed
/// @param stops ranks that the monitor tells to stop
/// @param drains passes in which a stopping rank exports subtrees
/// @param epochs MDS maps in which only the epoch changes
/// @param failures ranks that fail
/// @param standbys takeovers of a failed rank by a standby daemon
/// @param restarts restarts of a rank that has stopped
/// @param segments new journal segments
/// @param queued exports that the balancer adds to an export queue
/// @param clears times that an export queue is emptied
/// @param resizes changes of the size limit of an export
/// @param empties directories from which clients remove all entries
/// @param errors failed writes, which make a rank read-only
/// @param requests client requests that need a second auth pin, at another rank or in another
///   frozen subtree
/// @param gone clients that disappear without closing their sessions
/// @param resets resets of a client's connection that lose a flush message
/// @param gathers requests by an authority for the caps issued on replicas
/// @param unmounts clients that unmount
/// @param blacklists clients that are blacklisted
/// @param snapshots snapshots, which are announced to all ranks
/// @param scatters answers of a rank that the scatter lock of an export needs
/// @param lookups look-ups that belong to no migration
/// @param mkdirs new directories that are sent to a holder of their parent
/// @param repins export pins to a directory's owner that are set or removed
/// @param lapses export targets that leave the MDS map
public record Budget(
    int exports,
    int pins,
    int locks,
    int waiters,
    int trims,
    int stops,
    int drains,
    int epochs,
    int failures,
    int standbys,
    int restarts,
    int segments,
    int queued,
    int clears,
    int resizes,
    int empties,
    int errors,
    int requests,
    int gone,
    int resets,
    int gathers,
    int unmounts,
    int blacklists,
    int snapshots,
    int scatters,
    int lookups,
    int mkdirs,
    int repins,
    int lapses) {

  /// The kinds of optional action, one for each component of [Budget].
  public enum Kind {
    /// Exports that the balancer asks for; see [Budget#exports].
    EXPORTS,
    /// Client requests that hold an auth pin for a while; see [Budget#pins].
    PINS,
    /// Client requests that hold a lock that a migration needs; see [Budget#locks].
    LOCKS,
    /// Requests from other ranks that wait for a freezing subtree; see [Budget#waiters].
    WAITERS,
    /// Replicas that are dropped from a cache, and releases of caps; see [Budget#trims].
    TRIMS,
    /// Ranks that the monitor tells to stop; see [Budget#stops].
    STOPS,
    /// Attempts by a stopping rank to export its subtrees; see [Budget#drains].
    DRAINS,
    /// MDS maps in which only the epoch changes; see [Budget#epochs].
    EPOCHS,
    /// Failures of a rank; see [Budget#failures].
    FAILURES,
    /// Takeovers of a failed rank by a standby daemon; see [Budget#standbys].
    STANDBYS,
    /// Restarts of a rank that has stopped; see [Budget#restarts].
    RESTARTS,
    /// New journal segments; see [Budget#segments].
    SEGMENTS,
    /// Exports that the balancer adds to an export queue; see [Budget#queued].
    QUEUED,
    /// Times that an export queue is emptied; see [Budget#clears].
    CLEARS,
    /// Changes of the size limit of an export; see [Budget#resizes].
    RESIZES,
    /// Directories from which clients remove all entries; see [Budget#empties].
    EMPTIES,
    /// Failed writes, which make a rank read-only; see [Budget#errors].
    ERRORS,
    /// Client requests that need a second auth pin; see [Budget#requests].
    REQUESTS,
    /// Clients that disappear without closing their sessions; see [Budget#gone].
    GONE,
    /// Resets of a client's connection; see [Budget#resets].
    RESETS,
    /// Requests by an authority for the caps issued on replicas; see [Budget#gathers].
    GATHERS,
    /// Clients that unmount; see [Budget#unmounts].
    UNMOUNTS,
    /// Clients that are blacklisted; see [Budget#blacklists].
    BLACKLISTS,
    /// Snapshots that are announced to all ranks; see [Budget#snapshots].
    SNAPSHOTS,
    /// Answers of a rank that the scatter lock of an export needs; see [Budget#scatters].
    SCATTERS,
    /// Look-ups that belong to no migration; see [Budget#lookups].
    LOOKUPS,
    /// New directories that are sent to a holder of their parent; see [Budget#mkdirs].
    MKDIRS,
    /// Export pins to a directory's owner that are set or removed; see [Budget#repins].
    REPINS,
    /// Export targets that leave the MDS map; see [Budget#lapses].
    LAPSES
  }

  /// The budget that allows no optional action.
  public static final Budget NONE =
      new Budget(
          /* exports= */ 0,
          /* pins= */ 0,
          /* locks= */ 0,
          /* waiters= */ 0,
          /* trims= */ 0,
          /* stops= */ 0,
          /* drains= */ 0,
          /* epochs= */ 0,
          /* failures= */ 0,
          /* standbys= */ 0,
          /* restarts= */ 0,
          /* segments= */ 0,
          /* queued= */ 0,
          /* clears= */ 0,
          /* resizes= */ 0,
          /* empties= */ 0,
          /* errors= */ 0,
          /* requests= */ 0,
          /* gone= */ 0,
          /* resets= */ 0,
          /* gathers= */ 0,
          /* unmounts= */ 0,
          /* blacklists= */ 0,
          /* snapshots= */ 0,
          /* scatters= */ 0,
          /* lookups= */ 0,
          /* mkdirs= */ 0,
          /* repins= */ 0,
          /* lapses= */ 0);

  /// Returns the kind of budget that an event uses, or null if the event is free. TLA+: the `Spend`
  /// of an action.
  ///
  /// @param failing whether the event completes a rank's failure. A failure consists of the crash
  ///   and the monitor's marking of the rank as failed, and only the earlier of the two uses the
  ///   budget
  public static @Nullable Kind spentBy(Event event, boolean failing) {
    return event instanceof Event.Failing && failing ? null : spentBy(event);
  }

  private static @Nullable Kind spentBy(Event event) {
    return switch (event) {
      case Event.Environment wish -> spentByEnvironment(wish);
      case Event.Halt _, Event.PublishFailed _ -> Kind.FAILURES;
      case Event.ShutdownExport _, Event.ShutdownTrimEmptyImport _ -> Kind.DRAINS;
      case Event.PublishReplay _ -> Kind.STANDBYS;
      case Event.SurviveJournal _ -> null;
      case Event.AtRank _, Event.AtMonitor _, Event.AtClient _ -> null;
    };
  }

  private static @Nullable Kind spentByEnvironment(Event.Environment event) {
    return switch (event) {
      case Event.ExportDir _ -> Kind.EXPORTS;
      case Event.ExportDirNicely _ -> Kind.QUEUED;
      case Event.ClearExportQueue _ -> Kind.CLEARS;
      case Event.HandleConfChange _ -> Kind.RESIZES;
      case Event.AuthPin _ -> Kind.PINS;
      case Event.TakeLock _ -> Kind.LOCKS;
      case Event.RemoteWaiter _ -> Kind.WAITERS;
      case Event.TrimDirfrag _,
          Event.TrimInode _,
          Event.TrimEmptyImport _,
          Event.HandleExportNotifyAckAndTrim _,
          Event.HandleResolveAndTrim _,
          Event.HandleMdsMapAndTrim _ ->
          Kind.TRIMS;
      case Event.StartSegment _ -> Kind.SEGMENTS;
      case Event.PublishStopping _ -> Kind.STOPS;
      case Event.PublishStarting _ -> Kind.RESTARTS;
      case Event.EmptyDir _ -> Kind.EMPTIES;
      case Event.ForceReadonly _ -> Kind.ERRORS;
      case Event.BeginRequest _, Event.WaitWithPin _ -> Kind.REQUESTS;
      case Event.PublishEpoch _ -> Kind.EPOCHS;
      case Event.ClientConnect _,
          Event.ReissueCaps _,
          Event.HandleOsdMap _,
          Event.UnmountTimeout _ ->
          null;
      case Event.ClientReleaseCap _, Event.DelayCapRelease _ -> Kind.TRIMS;
      case Event.ClientGone _ -> Kind.GONE;
      case Event.ResetSession _ -> Kind.RESETS;
      case Event.GatherCaps _ -> Kind.GATHERS;
      case Event.ClientUnmount _ -> Kind.UNMOUNTS;
      case Event.BlacklistClient _ -> Kind.BLACKLISTS;
      case Event.SendSnapUpdate _ -> Kind.SNAPSHOTS;
      case Event.ScatterLock _ -> Kind.SCATTERS;
      case Event.LookUpInode _, Event.LookUpDirfrag _ -> Kind.LOOKUPS;
      case Event.SendDentryLink _ -> Kind.MKDIRS;
      case Event.PinSubtree _, Event.UnpinSubtree _ -> Kind.REPINS;
      case Event.DropTarget _ -> Kind.LAPSES;
    };
  }

  /// Returns how many actions of a kind are left.
  public int left(Kind kind) {
    return switch (kind) {
      case EXPORTS -> exports;
      case PINS -> pins;
      case LOCKS -> locks;
      case WAITERS -> waiters;
      case TRIMS -> trims;
      case STOPS -> stops;
      case DRAINS -> drains;
      case EPOCHS -> epochs;
      case FAILURES -> failures;
      case STANDBYS -> standbys;
      case RESTARTS -> restarts;
      case SEGMENTS -> segments;
      case QUEUED -> queued;
      case CLEARS -> clears;
      case RESIZES -> resizes;
      case EMPTIES -> empties;
      case ERRORS -> errors;
      case REQUESTS -> requests;
      case GONE -> gone;
      case RESETS -> resets;
      case GATHERS -> gathers;
      case UNMOUNTS -> unmounts;
      case BLACKLISTS -> blacklists;
      case SNAPSHOTS -> snapshots;
      case SCATTERS -> scatters;
      case LOOKUPS -> lookups;
      case MKDIRS -> mkdirs;
      case REPINS -> repins;
      case LAPSES -> lapses;
    };
  }

  /// Whether an action of this kind is left. Always true for null, which stands for a free action.
  /// TLA+: the guard of `Spend`.
  public boolean affords(@Nullable Kind kind) {
    return kind == null || left(kind) > 0;
  }

  /// Returns the budget that is left after one action of the given kind. [#affords] must be true
  /// for that kind. TLA+: `Spend`.
  public Budget after(@Nullable Kind kind) {
    return kind == null ? this : with(kind, left(kind) - 1);
  }

  /// Returns a copy with another amount for one kind.
  public Budget with(Kind kind, int amount) {
    return new Budget(
        kind == Kind.EXPORTS ? amount : exports,
        kind == Kind.PINS ? amount : pins,
        kind == Kind.LOCKS ? amount : locks,
        kind == Kind.WAITERS ? amount : waiters,
        kind == Kind.TRIMS ? amount : trims,
        kind == Kind.STOPS ? amount : stops,
        kind == Kind.DRAINS ? amount : drains,
        kind == Kind.EPOCHS ? amount : epochs,
        kind == Kind.FAILURES ? amount : failures,
        kind == Kind.STANDBYS ? amount : standbys,
        kind == Kind.RESTARTS ? amount : restarts,
        kind == Kind.SEGMENTS ? amount : segments,
        kind == Kind.QUEUED ? amount : queued,
        kind == Kind.CLEARS ? amount : clears,
        kind == Kind.RESIZES ? amount : resizes,
        kind == Kind.EMPTIES ? amount : empties,
        kind == Kind.ERRORS ? amount : errors,
        kind == Kind.REQUESTS ? amount : requests,
        kind == Kind.GONE ? amount : gone,
        kind == Kind.RESETS ? amount : resets,
        kind == Kind.GATHERS ? amount : gathers,
        kind == Kind.UNMOUNTS ? amount : unmounts,
        kind == Kind.BLACKLISTS ? amount : blacklists,
        kind == Kind.SNAPSHOTS ? amount : snapshots,
        kind == Kind.SCATTERS ? amount : scatters,
        kind == Kind.LOOKUPS ? amount : lookups,
        kind == Kind.MKDIRS ? amount : mkdirs,
        kind == Kind.REPINS ? amount : repins,
        kind == Kind.LAPSES ? amount : lapses);
  }
}
