package tern.ceph.explain;

import java.util.List;
import tern.ceph.trace.describe.Participant;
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
          end.clients().keySet().forEach(c -> running.forEach(mds -> describeUnmount(c, mds)));
      default -> {} // not about sessions
    }
    return sentences;
  }

  /// Describes each client session whose count of import marks is wrong. An import marks the
  /// sessions that it needs, to keep them open, so a session should have one mark for each such
  /// import in progress. If every session's count is right, checks the rank's total count instead.
  private void describeMarks(Mds mds) {
    int earlierSentences = sentences.size();
    for (var client : mds.sessionMap().sessions().keySet()) {
      var marks = at(mds, then -> actualMarks(then, client));
      var imports = at(mds, then -> expectedMarks(then, client));
      if (!marks.apply(end).equals(imports.apply(end))) {
        say(
            "At r%s, the session of %s has carried the marks of %s %s. But %s been in progress for that session %s.",
            mds.rank(),
            client,
            importsText(marks.apply(end)),
            sinceChange(marks),
            importsHave(imports.apply(end)),
            sinceChange(imports));
      }
    }
    int imports = expectedTotalMarks(mds);
    if (sentences.size() == earlierSentences && mds.importing() != imports) {
      say(
          "r%s has counted the session marks of %s %s. But %s been in progress there %s.",
          mds.rank(),
          importsText(mds.importing()),
          sinceChange(at(mds, Mds::importing)),
          importsHave(imports),
          sinceChange(at(mds, WhySessions::expectedTotalMarks)));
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
            .values()
            .count(it -> it instanceof Import.Acking a && a.sessions().containsKey(client))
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
        + mds.imports().values().count(it -> it instanceof Import.Acking);
  }

  /// Describes each file whose count of import pins is wrong at a rank. An import pins a file while
  /// it transfers caps on that file, so a file should have one pin for each such import in
  /// progress.
  private void describeFilePins(Mds mds) {
    for (var dir : mds.sessionMap().importingCaps().keySet()) {
      int pins = mds.sessionMap().importingCaps().get(dir).get();
      var imports = at(mds, then -> expectedFilePins(then, dir));
      if (pins != imports.apply(end)) {
        say(
            "At r%s, the file in %s has carried the pins of %s %s. But %s been in progress for that file %s.",
            mds.rank(),
            dir,
            importsText(pins),
            sinceChange(at(mds, then -> then.sessionMap().importingCaps().get(dir))),
            importsHave(imports.apply(end)),
            sinceChange(imports));
      }
    }
  }

  private static int expectedFilePins(Mds mds, Dir dir) {
    return mds.imports()
            .values()
            .count(it -> it instanceof Import.Taken t && t.peerExports().containsKey(dir))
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
  private void describeEvictions(Mds mds) {
    for (var client : mds.sessionMap().evicted()) {
      var session = at(client, it -> it.sessions().get(mds.rank()));
      var view =
          session
              .apply(end)
              .map(it -> "has seen the session as " + it + " " + sinceChange(session))
              .getOrElse(
                  "has had no session with r"
                      + mds.rank()
                      + " "
                      + sinceChange(session, "at any time"));
      boolean has = mds.sessionMap().sessions().containsKey(client);
      var since = sinceChange(at(mds, then -> then.sessionMap().sessions().containsKey(client)));
      say(
          "r%s has %s with %s %s; %s %s.",
          mds.rank(), has ? "had a session" : "had no session", client, since, client, view);
    }
  }

  /// Describes each session that a rank still keeps for a blacklisted client. Omits the sessions
  /// that an import is keeping open.
  private void describeBlacklisted(Mds mds) {
    for (var client : mds.sessionMap().blacklist()) {
      if (mds.sessionMap().sessions().containsKey(client) && actualMarks(mds, client) == 0) {
        say(
            "r%s has known that %s is blacklisted %s. No import has marked its session %s, but the session still exists.",
            mds.rank(),
            client,
            sinceChange(at(mds, then -> then.sessionMap().blacklist().contains(client))),
            sinceChange(at(mds, then -> actualMarks(then, client)), "at any time"));
      }
    }
  }

  /// Describes the session that an unmounting client still has with a rank, if any.
  private void describeUnmount(Client client, Mds mds) {
    var state = Participant.of(client).clientState(end);
    int marks = actualMarks(mds, client);
    if (state.unmounting() && state.sessions().containsKey(mds.rank())) {
      say(
          "%s has been unmounting %s, and still has a session with r%s. That session has carried the marks of %s %s. No request to close it is in flight.",
          client,
          sinceChange(at(client, ClientState::unmounting)),
          mds.rank(),
          importsText(marks),
          sinceChange(at(mds, then -> actualMarks(then, client))));
    }
  }
}
