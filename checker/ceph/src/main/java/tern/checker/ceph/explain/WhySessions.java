package tern.checker.ceph.explain;

import java.util.List;
import tern.checker.ceph.describe.Participant;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.client.ClientState;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;
import tern.kernel.session.Client;
import tern.kernel.session.Session;

/// Describes how the last state of a trace violates an invariant about client sessions, and which
/// steps caused the violation.
final class WhySessions extends Paragraph {
  WhySessions(TraceIndex trace) {
    super(trace);
  }

  /// Returns the sentences that explain a violation of the named property. The list is empty if the
  /// property is not about sessions.
  List<String> explain(String property) {
    var running = end.mds().values().reject(Mds::halted);
    switch (property) {
      case "SessionsAccountedInv" -> running.forEach(this::describeMarks);
      case "FlagsAccountedInv" -> running.forEach(this::describeFilePins);
      case "EvictionInv" -> running.forEach(this::describeEvictions);
      case "BlacklistInv" -> running.forEach(this::describeBlacklisted);
      case "UnmountInv" ->
          end.clients().keySet().forEach(c -> running.forEach(r -> describeUnmount(c, r)));
      default -> {}
    }
    return sentences;
  }

  /// Describes each client session whose count of import marks is wrong. An import marks the
  /// sessions that it needs, to keep them open, so a session should have one mark for each such
  /// import in progress. If every session's count is right, checks the rank's total count instead.
  private void describeMarks(Mds rank) {
    int earlierSentences = sentences.size();
    for (var client : rank.sessionMap().sessions().keySet()) {
      var marks = at(rank, mds -> actualMarks(mds, client));
      var imports = at(rank, mds -> expectedMarks(mds, client));
      if (!marks.apply(end).equals(imports.apply(end))) {
        say(
            "At r%s, the session of %s has carried the marks of %s %s. But %s been in progress for that session %s.",
            rank.rank(),
            client,
            importsText(marks.apply(end)),
            sinceChange(marks),
            importsHave(imports.apply(end)),
            sinceChange(imports));
      }
    }
    int imports = expectedTotalMarks(rank);
    if (sentences.size() == earlierSentences && rank.importing() != imports) {
      say(
          "r%s has counted the session marks of %s %s. But %s been in progress there %s.",
          rank.rank(),
          importsText(rank.importing()),
          sinceChange(at(rank, Mds::importing)),
          importsHave(imports),
          sinceChange(at(rank, WhySessions::expectedTotalMarks)));
    }
  }

  private static int actualMarks(Mds mds, Client client) {
    return mds.sessionMap().sessions().get(client).map(Session::importing).getOrElse(0);
  }

  /// Returns the correct value of a session's `importing` counter, which keeps the session open
  /// while imports need it. Counts the pending journal entries that open the client's session, and
  /// the imports in the `ACKING` phase that use it.
  private static int expectedMarks(Mds mds, Client client) {
    return mds.imports()
            .count(it -> it._2 instanceof Import.Acking a && a.sessions().containsKey(client))
        + mds.journal()
            .count(entry ->
                switch (entry) {
                  case Entry.EImportStart it -> it.sessions().containsKey(client);
                  case Entry.ESessions it -> it.sessions().containsKey(client);
                  case Entry.ERejoinSessions it -> it.sessions().containsKey(client);
                  default -> false;
                });
  }

  /// Returns the correct value of a rank's `importing` counter, the number of imports that keep
  /// client sessions open. Counts the imports whose `EImportStart` journal entry is pending, and
  /// those in the `ACKING` phase.
  private static int expectedTotalMarks(Mds mds) {
    return mds.journal().count(it -> it instanceof Entry.EImportStart)
        + mds.imports().count(it -> it._2 instanceof Import.Acking);
  }

  /// Describes each file whose count of import pins is wrong at a rank. An import pins a file while
  /// it transfers caps on that file, so a file should have one pin for each such import in
  /// progress.
  private void describeFilePins(Mds rank) {
    for (var pins : rank.sessionMap().importingCaps()) {
      var imports = at(rank, mds -> expectedFilePins(mds, pins._1));
      if (!pins._2.equals(imports.apply(end))) {
        say(
            "At r%s, the file in %s has carried the pins of %s %s. But %s been in progress for that file %s.",
            rank.rank(),
            pins._1,
            importsText(pins._2),
            sinceChange(at(rank, mds -> mds.sessionMap().importingCaps().get(pins._1))),
            importsHave(imports.apply(end)),
            sinceChange(imports));
      }
    }
  }

  private static int expectedFilePins(Mds mds, Dir dir) {
    return mds.imports()
            .count(it -> it._2 instanceof Import.Taken t && t.peerExports().containsKey(dir))
        + mds.journal().count(it -> it instanceof Entry.ESessions e && e.dir().equals(dir));
  }

  private static String importsText(int imports) {
    return switch (imports) {
      case 0 -> "no import";
      case 1 -> "1 import";
      default -> imports + " imports";
    };
  }

  private static String importsHave(int imports) {
    return importsText(imports) + (imports > 1 ? " have" : " has");
  }

  /// Describes the session of each evicted client, as the rank and as the client see it.
  private void describeEvictions(Mds rank) {
    for (var client : rank.sessionMap().evicted()) {
      var session = at(client, it -> it.sessions().get(rank.rank()));
      var view =
          session
              .apply(end)
              .map(it -> "has seen the session as " + it + " " + sinceChange(session))
              .getOrElse(
                  "has had no session with r"
                      + rank.rank()
                      + " "
                      + sinceChange(session, "at any time"));
      boolean has = rank.sessionMap().sessions().containsKey(client);
      var since = sinceChange(at(rank, mds -> mds.sessionMap().sessions().containsKey(client)));
      say(
          "r%s has %s with %s %s; %s %s.",
          rank.rank(), has ? "had a session" : "had no session", client, since, client, view);
    }
  }

  /// Describes each session that a rank still keeps for a blacklisted client. Omits the sessions
  /// that an import is keeping open.
  private void describeBlacklisted(Mds rank) {
    for (var client : rank.sessionMap().blacklist()) {
      if (rank.sessionMap().sessions().containsKey(client) && actualMarks(rank, client) == 0) {
        say(
            "r%s has known that %s is blacklisted %s. No import has marked its session %s, but the session still exists.",
            rank.rank(),
            client,
            sinceChange(at(rank, mds -> mds.sessionMap().blacklist().contains(client))),
            sinceChange(at(rank, mds -> actualMarks(mds, client)), "at any time"));
      }
    }
  }

  /// Describes the session that an unmounting client still has with a rank, if any.
  private void describeUnmount(Client client, Mds rank) {
    var state = Participant.of(client).clientState(end);
    int marks = actualMarks(rank, client);
    if (state.unmounting() && state.sessions().containsKey(rank.rank())) {
      say(
          "%s has been unmounting %s, and still has a session with r%s. That session has carried the marks of %s %s. No request to close it is in flight.",
          client,
          sinceChange(at(client, ClientState::unmounting)),
          rank.rank(),
          importsText(marks),
          sinceChange(at(rank, mds -> actualMarks(mds, client))));
    }
  }
}
