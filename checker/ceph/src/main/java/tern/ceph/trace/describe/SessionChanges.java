package tern.ceph.trace.describe;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.kernel.Dir;
import tern.kernel.session.Cap;
import tern.kernel.session.Client;
import tern.kernel.session.Session;
import tern.kernel.session.SessionMap;

/// Describes how one step has changed a rank's client sessions and caps. Sequence numbers of
/// sessions are omitted.

final class SessionChanges extends Changes<SessionMap> {
  /// The prefix of a line that reports a change in a session's import marks. An import marks a
  /// session to keep it from being closed.
  private static final String MARKS = "import marks on the session of ";

  SessionChanges(SessionMap before, SessionMap after) {
    super(before, after);
  }

  List<String> describe() {

    added(SessionMap::blacklist)
        .forEach(client -> say("learns that " + client + " is blacklisted"));
    each(SessionMap::sessions, this::describeSession);
    each(
        SessionMap::caps,
        (dir, old, now) -> eachDifference(old, now, (c, _, cap) -> describeCap(dir, c, cap)));
    each(
        SessionMap::importingCaps,
        (dir, was, is) ->
            sayChange(
                "import pins on the file in " + dir, was == null ? 0 : was, is == null ? 0 : is));
    var awaited = after.reconnectGather();
    sayIf(
        differs(SessionMap::reconnectGather),
        awaited.isEmpty()
            ? "waits for no more clients to reconnect"
            : "clients yet to reconnect: " + awaited.mkString(", "));
    each(
        SessionMap::reconnected,
        (dir, old, now) ->
            eachDifference(
                old,
                now,
                (c, was, _) -> sayIf(was == null, c + " reclaims a cap on the file in " + dir)));
    each(
        it -> it.rejoin().capImports(),
        (dir, old, now) ->
            eachDifference(
                old,
                now,
                (c, _, is) ->
                    sayIf(
                        is != null,
                        "learns from a rejoin that " + c + " has a cap on the file in " + dir)));
    added(SessionMap::evicted).forEach(client -> say("✗ evicts " + client));
    return lines;
  }

  /// Whether the step has changed the import marks of a session that still exists.
  boolean changesMarks() {
    return after.sessions().keySet().exists(it -> marks(after, it) != marks(before, it));
  }

  private static int marks(SessionMap map, Client client) {
    return map.sessions().get(client).map(Session::importing).getOrElse(0);
  }

  private void describeSession(Client client, @Nullable Session was, @Nullable Session is) {
    var name = "session of " + client;
    if (is == null) {
      say(name + " ends");
    } else if (was == null) {
      say(name + ": starts as " + is.state());
      sayChange(MARKS + client, 0, is.importing());
      describeOutbox(client, is, 0);
    } else {
      sayChange(name, was.state(), is.state());
      sayChange(MARKS + client, was.importing(), is.importing());
      sayIf(is.connected() && !was.connected(), client + " is now connected");
      sayIf(
          is.closeDeferred() && !was.closeDeferred(),
          "will close the " + name + " when no import marks it");
      describeOutbox(client, is, was.outbox().size());
      int flushes = is.flushes().size() - was.flushes().size();
      sayIf(flushes > 0, "waits for " + client + " to acknowledge the session flush");
      sayIf(flushes < 0, "stops waiting for " + client + " to acknowledge the session flush");
    }
  }

  /// Describes the messages in a session's outbox, apart from the first `known` ones.
  private void describeOutbox(Client client, Session session, int known) {
    for (var call : session.outbox().drop(known)) {
      say("queued until " + client + " connects: " + MessageLabel.of(call).title());
    }
  }

  private void describeCap(Dir dir, Client client, @Nullable Cap cap) {
    var now = cap == null ? "gone" : capText(cap.capId(), cap.seq(), cap.mseq());
    var importing = cap != null && cap.importing() ? ", importing" : "";
    say("cap of " + client + " on the file in " + dir + ": " + now + importing);
  }

  /// Formats a cap, such as `id 1, issued once, migrated 0 times`.
  static String capText(int capId, int seq, int mseq) {
    return "id " + capId + ", issued " + Phrases.times(seq) + ", migrated " + Phrases.times(mseq);
  }
}
