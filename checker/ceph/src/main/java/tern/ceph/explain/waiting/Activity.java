package tern.ceph.explain.waiting;

import java.util.Locale;
import tern.kernel.Context;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.Waiter;

/// An unfinished operation of one rank, such as an export or a recovery. Two values are equal if
/// they denote the same operation in the same phase.
///
/// @param at the rank that performs the operation
/// @param incarnation the incarnation of that rank
/// @param dir the root of the subtree concerned, or [Dir#NONE]
/// @param peer the other rank involved, or [Rank#NONE]
/// @param attempt the number of the export attempt, or [#NO_ATTEMPT]
/// @param phase the name of the current phase, or empty
record Activity(
    Kind kind, Rank at, int incarnation, Dir dir, Rank peer, int attempt, String phase) {
  /// The attempt number of an activity that belongs to no export. Attempts are numbered from 1.
  static final int NO_ATTEMPT = 0;

  private static final String NO_PHASE = "";

  /// The kinds of activity. Each has two format strings: one for a title, and one for the subject
  /// of a sentence. The JSON field `kind` contains a constant's name in lower case.
  enum Kind {
    /// An export of a subtree.
    EXPORT("export of %s to %s", "%s's export of %s to %s"),
    /// An import of a subtree.
    IMPORT("import of %s from %s", "%s's import of %s from %s"),
    /// An internal request that an export started to take its locks, and that still exists after
    /// the export has ended.
    REQUEST("leftover request for the export of %s", "%s's leftover request for the export of %s"),
    /// The holding of auth pins on behalf of another rank's export.
    GRANT("auth pins held for %2$s's request", "%1$s, which holds auth pins for %3$s's request,"),
    /// A reply that the rank owes to another rank, whose request it has deferred. This kind of
    /// activity appears only inside a [Chain].
    REPLY("reply to %2$s", "%1$s's reply to %3$s"),
    /// A deferred request (`MDiscover`) for a replica of an inode. This kind of activity appears
    /// only inside a [Chain].
    DISCOVER("discover of the inode of %s", "%s's discover of the inode of %s"),
    /// A look-up of a path that belongs to no migration.
    LOOKUP("look-up of %s", "%s's look-up of %s"),
    /// Any other parked callback that belongs to no migration in progress, such as a request.
    WAITER("parked request at %s", "%s's parked request at %s"),
    /// An import that journal replay has left ambiguous: the rank does not know whether it has
    /// authority.
    DOUBT("ambiguous import of %s", "%s's ambiguous import of %s"),
    /// The handling of cache expire messages, which the rank defers until a migration ends.
    EXPIRES("deferred handling of cache expires for %s", "%s, which defers cache expires for %s,"),
    /// Resolve messages that the rank defers until its migrations end.
    RESOLVES("deferred sending of resolves", "%s, which defers its resolves,"),
    /// Rejoin messages that the rank defers until all resolves have arrived.
    REJOINS("deferred sending of rejoins", "%s, which defers its rejoins,"),
    /// A surviving rank's wait for the acks of the rejoin messages that it has sent to recovering
    /// ranks.
    UNANSWERED("rejoin with the recovering ranks", "%s's rejoin with the recovering ranks"),
    /// The recovery of a failed rank, or the start of a new rank.
    RECOVERY("recovery", "%s's recovery"),
    /// The shutdown of a stopping rank.
    STOP("stop", "%s's stop");

    private final String title;
    private final String subject;

    Kind(String title, String subject) {
      this.title = title;
      this.subject = subject;
    }
  }

  /// Returns an activity of a rank that concerns no particular subtree or peer.
  static Activity inPhase(Kind kind, Mds m, String phase) {
    return new Activity(kind, m.rank(), m.incarnation(), Dir.NONE, Rank.NONE, NO_ATTEMPT, phase);
  }

  /// Returns an activity of a rank that concerns one directory and has no phases.
  static Activity ofDir(Kind kind, Mds m, Dir d) {
    return new Activity(kind, m.rank(), m.incarnation(), d, Rank.NONE, NO_ATTEMPT, NO_PHASE);
  }

  /// Returns the activity of a waiter that belongs to no migration. Its phase names the callback.
  static Activity ofWaiter(Mds m, Waiter waiter) {
    if (waiter.context() instanceof Context.EndLookUp(var d)) {
      return ofDir(Kind.LOOKUP, m, d);
    }
    var callback = waiter.context().getClass().getSimpleName();
    return new Activity(
        Kind.WAITER,
        m.rank(),
        m.incarnation(),
        waiter.dirs().head(),
        Rank.NONE,
        NO_ATTEMPT,
        callback);
  }

  /// Returns the activity of answering a request from rank `to` that rank `m` has deferred.
  static Activity ofReply(Mds m, Rank to) {
    return new Activity(Kind.REPLY, m.rank(), m.incarnation(), Dir.NONE, to, NO_ATTEMPT, NO_PHASE);
  }

  /// Returns the request that has outlived rank `m`'s export of `d` with the attempt number `tid`.
  static Activity ofRequest(Mds m, Dir d, int tid) {
    return new Activity(Kind.REQUEST, m.rank(), m.incarnation(), d, Rank.NONE, tid, NO_PHASE);
  }

  /// Returns the holding of auth pins at rank `m` for the export attempt `tid` of `exporter`.
  static Activity ofGrant(Mds m, Rank exporter, int tid) {
    return new Activity(Kind.GRANT, m.rank(), m.incarnation(), Dir.NONE, exporter, tid, NO_PHASE);
  }

  /// Returns an activity of a rank that has no subtree, no peer and no phases.
  static Activity of(Kind kind, Mds m) {
    return inPhase(kind, m, NO_PHASE);
  }

  /// Returns the export of `d` at a rank, in its current phase.
  static Activity ofExport(Mds m, Dir d) {
    var e = m.exportOf(d);
    return new Activity(Kind.EXPORT, m.rank(), m.incarnation(), d, e.peer(), e.tid(), phase(e));
  }

  /// Returns the import of `d` at a rank, in its current phase.
  static Activity ofImport(Mds m, Dir d) {
    var e = m.importOf(d);
    return new Activity(Kind.IMPORT, m.rank(), m.incarnation(), d, e.peer(), e.tid(), phase(e));
  }

  /// Returns this activity without its phase, for a wait that lasts through several phases.
  Activity inAnyPhase() {
    return new Activity(kind, at, incarnation, dir, peer, attempt, NO_PHASE);
  }

  /// Returns the phase of an export or import entry, such as `WARNING`.
  private static String phase(Object entry) {
    return entry.getClass().getSimpleName().toUpperCase(Locale.ROOT);
  }

  /// Returns a title such as `export of /a to r1`.
  String title() {
    return kind.title.formatted(dir, "r" + peer);
  }

  /// Returns the title with the attempt number, such as `export of /a to r1 (t1)`.
  String label() {
    return title() + (attempt == NO_ATTEMPT ? "" : " (t" + attempt + ")");
  }

  /// Returns the activity as the subject of a sentence, such as `r0's export of /a to r1,
  /// WARNING,`.
  String subject() {
    return name() + (phase.isEmpty() ? "" : ", " + phase + ",");
  }

  /// Returns a name for the activity that includes its rank but not its phase, such as `r0's export
  /// of /a to r1`.
  String name() {
    return kind.subject.formatted("r" + at, dir, "r" + peer);
  }
}
