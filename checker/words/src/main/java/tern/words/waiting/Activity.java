package tern.words.waiting;

import java.util.Locale;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;

/// What somebody is busy with.
///
/// @param kind what it is
/// @param at the rank
/// @param incarnation which instance of it
/// @param dir the root of the tree, or [Dir#NONE]
/// @param peer the other end, or [Rank#NONE]
/// @param attempt the number of the attempt, or 0
/// @param phase how far it has got
record Activity(
    Kind kind, Rank at, int incarnation, Dir dir, Rank peer, int attempt, String phase) {

  /// What there is to be busy with.
  enum Kind {
    /// It hands a tree over.
    EXPORT("export of %s to %s", "%s's export of %s to %s"),
    /// It takes a tree.
    IMPORT("import of %s from %s", "%s's import of %s from %s"),
    /// It has the request of an export that is over.
    REQUEST("leftover request for the export of %s", "%s's leftover request for the export of %s"),
    /// It has given pins to the request of another rank's export.
    GRANT("auth pins held for %2$s's request", "%1$s, which holds auth pins for %3$s's request,"),
    /// It has put a question aside.
    REPLY("reply to %2$s", "%1$s's reply to %3$s"),
    /// It has put off asking.
    DISCOVER("discover of the inode of %s", "%s's discover of the inode of %s"),
    /// It does not know whether a tree is its own.
    DOUBT("ambiguous import of %s", "%s's ambiguous import of %s"),
    /// It has expires put aside.
    EXPIRES("deferred handling of cache expires for %s", "%s, which defers cache expires for %s,"),
    /// It keeps its resolves back.
    RESOLVES("deferred sending of resolves", "%s, which defers its resolves,"),
    /// It keeps its rejoins back.
    REJOINS("deferred sending of rejoins", "%s, which defers its rejoins,"),
    /// It has told what it holds of others', and not heard of all of it.
    UNANSWERED("rejoin with the recovering ranks", "%s's rejoin with the recovering ranks"),
    /// It comes back, or is to.
    RECOVERY("recovery", "%s's recovery"),
    /// It is to stop.
    STOP("stop", "%s's stop");

    private final String title;
    private final String subject;

    Kind(String title, String subject) {
      this.title = title;
      this.subject = subject;
    }
  }

  /// Returns an activity of a rank that concerns no particular subtree or peer.
  static Activity of(Kind kind, Mds m, String phase) {
    return new Activity(kind, m.rank(), m.incarnation(), Dir.NONE, Rank.NONE, 0, phase);
  }

  /// Returns an activity of a rank that concerns one directory and has no phases.
  static Activity of(Kind kind, Mds m, Dir d) {
    return new Activity(kind, m.rank(), m.incarnation(), d, Rank.NONE, 0, "");
  }

  /// Returns the deferred reply of a rank to a request from rank `to`.
  static Activity ofReply(Mds m, Rank to) {
    return new Activity(Kind.REPLY, m.rank(), m.incarnation(), Dir.NONE, to, 0, "");
  }

  /// That of an export.
  static Activity ofExport(Mds m, Dir d) {
    var e = m.exportOf(d);
    return new Activity(Kind.EXPORT, m.rank(), m.incarnation(), d, e.peer(), e.tid(), phase(e));
  }

  /// That of an import.
  static Activity ofImport(Mds m, Dir d) {
    var e = m.importOf(d);
    return new Activity(Kind.IMPORT, m.rank(), m.incarnation(), d, e.peer(), e.tid(), phase(e));
  }

  /// The same for what does not depend on how far it has got.
  Activity inAnyPhase() {
    return new Activity(kind, at, incarnation, dir, peer, attempt, "");
  }

  /// `WARNING`, of an entry of that type.
  private static String phase(Object entry) {
    return entry.getClass().getSimpleName().toUpperCase(Locale.ROOT);
  }

  /// `export of /a to r1`
  String title() {
    return kind.title.formatted(dir, "r" + peer);
  }

  /// `export of /a to r1 (t1)`
  String label() {
    return title() + (attempt == 0 ? "" : " (t" + attempt + ")");
  }

  /// `r0's export of /a to r1, WARNING,`
  String subject() {
    return name() + (phase.isEmpty() ? "" : ", " + phase + ",");
  }

  /// Returns [#subject] without the phase, such as `r0's export of /a to r1`.
  String name() {
    return kind.subject.formatted("r" + at, dir, "r" + peer);
  }
}
