package tern.checker.ceph.explain;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.List;
import java.util.function.Function;
import tern.checker.ceph.describe.Participant;
import tern.checker.ceph.describe.Phrases;
import tern.checker.ceph.describe.RankQueries;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.importing.Import;
import tern.kernel.journal.Entry;
import tern.kernel.session.Client;
import tern.kernel.session.Session;

/// Describes how the last state of a trace violates an invariant, and which steps caused the
/// violation.

final class WhyViolated extends Paragraph {
  WhyViolated(TraceIndex trace) {
    super(trace);
  }

  /// Returns the sentences that explain a violation of the named property. The list is empty if
  /// this class has no explanation for the property.
  List<String> explain(Model model, String property) {
    var running = end.mds().values().reject(Mds::halted);
    switch (property) {
      case "CapsInv" -> sentences.addAll(new WhyCaps(trace).explain(model));
      case "SessionsAccountedInv" -> running.forEach(this::marks);
      case "FlagsAccountedInv" -> running.forEach(this::files);
      case "EvictionInv" -> running.forEach(this::evictions);
      case "BlacklistInv" -> running.forEach(this::blacklisted);
      case "UnmountInv" -> end.clients().keySet().forEach(c -> running.forEach(r -> unmount(c, r)));
      case "QueueMovesInv" -> running.forEach(this::queue);
      case "StoppedReplicasInv" -> running.forEach(this::stoppedReplicas);
      case "WaitersInv" -> running.forEach(this::discovers);
      case "QuietOwnerInv" -> dirs(Mds::cache).forEach(this::owner);
      case "DurableOwnerInv" -> dirs(Mds::durable).forEach(this::durable);
      default -> {}
    }
    return sentences;
  }

  /// Returns a phrase that says when a value last changed during the trace, such as `since step 3
  /// (Halt)` or, if it never did, `from the start`. `reading` extracts the value from a state.
  private String since(Function<Cluster, ?> reading) {
    return since(reading, "from the start");
  }

  private String since(Function<Cluster, ?> reading, String never) {
    int since = trace.since(last, reading);
    return since == 0 ? never : "since " + trace.cause(since);
  }

  /// Describes each client session whose count of import marks is wrong. An import marks the
  /// sessions that it needs, to keep them open, so a session should have one mark for each such
  /// import in progress. If every session's count is right, checks the rank's total count instead.
  private void marks(Mds rank) {
    int told = sentences.size();
    for (var client : rank.sessionMap().sessions().keySet()) {
      var marks = at(rank, mds -> marked(mds, client));
      var imports = at(rank, mds -> marking(mds, client));
      if (!marks.apply(end).equals(imports.apply(end))) {
        say(
            "At r%s, the session of %s has carried the marks of %s %s. But %s been in progress for that session %s.",
            rank.rank(),
            client,
            count(marks.apply(end)),
            since(marks),
            countHas(imports.apply(end)),
            since(imports));
      }
    }
    int imports = started(rank);
    if (sentences.size() == told && rank.importing() != imports) {
      say(
          "r%s has counted the session marks of %s %s. But %s been in progress there %s.",
          rank.rank(),
          count(rank.importing()),
          since(at(rank, Mds::importing)),
          countHas(imports),
          since(at(rank, WhyViolated::started)));
    }
  }

  private static int marked(Mds mds, Client client) {
    return mds.sessionMap().sessions().get(client).map(Session::importing).getOrElse(0);
  }

  /// Returns the correct value of a session's `importing` counter, which keeps the session open
  /// while imports need it. Counts the pending journal entries that open the client's session, and
  /// the imports in the `ACKING` phase that use it.
  private static int marking(Mds mds, Client client) {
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
  private static int started(Mds mds) {
    return mds.journal().count(it -> it instanceof Entry.EImportStart)
        + mds.imports().count(it -> it._2 instanceof Import.Acking);
  }

  /// Describes each file whose count of import pins is wrong at a rank. An import pins a file while
  /// it transfers caps on that file, so a file should have one pin for each such import in
  /// progress.
  private void files(Mds rank) {
    for (var pins : rank.sessionMap().importingCaps()) {
      var imports = at(rank, mds -> bringing(mds, pins._1));
      if (!pins._2.equals(imports.apply(end))) {
        say(
            "At r%s, the file in %s has carried the pins of %s %s. But %s been in progress for that file %s.",
            rank.rank(),
            pins._1,
            count(pins._2),
            since(at(rank, mds -> mds.sessionMap().importingCaps().get(pins._1))),
            countHas(imports.apply(end)),
            since(imports));
      }
    }
  }

  private static int bringing(Mds mds, Dir dir) {
    return mds.imports()
            .count(it -> it._2 instanceof Import.Taken t && t.peerExports().containsKey(dir))
        + mds.journal().count(it -> it instanceof Entry.ESessions e && e.dir().equals(dir));
  }

  private static String count(int imports) {
    return imports == 0 ? "no import" : imports == 1 ? "1 import" : imports + " imports";
  }

  private static String countHas(int imports) {
    return count(imports) + (imports > 1 ? " have" : " has");
  }

  /// Describes the session of each evicted client, as the rank and as the client see it.
  private void evictions(Mds rank) {
    for (var client : rank.sessionMap().evicted()) {
      var session = at(client, it -> it.sessions().get(rank.rank()));
      var view =
          session
              .apply(end)
              .map(it -> "has seen the session as " + it + " " + since(session))
              .getOrElse(
                  "has had no session with r" + rank.rank() + " " + since(session, "at any time"));
      boolean has = rank.sessionMap().sessions().containsKey(client);
      var since = since(at(rank, mds -> mds.sessionMap().sessions().containsKey(client)));
      say(
          "r%s has %s with %s %s; %s %s.",
          rank.rank(), has ? "had a session" : "had no session", client, since, client, view);
    }
  }

  /// Describes each session that a rank still keeps for a blacklisted client. Omits the sessions
  /// that an import is keeping open.
  private void blacklisted(Mds rank) {
    for (var client : rank.sessionMap().blacklist()) {
      if (rank.sessionMap().sessions().containsKey(client) && marked(rank, client) == 0) {
        say(
            "r%s has known that %s is blacklisted %s. No import has marked its session %s, but the session still exists.",
            rank.rank(),
            client,
            since(at(rank, mds -> mds.sessionMap().blacklist().contains(client))),
            since(at(rank, mds -> marked(mds, client)), "at any time"));
      }
    }
  }

  /// Describes the session that an unmounting client still has with a rank, if any.
  private void unmount(Client client, Mds rank) {
    var state = Participant.of(client).clientState(end);
    int marks = marked(rank, client);
    if (state.unmounting() && state.sessions().containsKey(rank.rank())) {
      say(
          "%s has been unmounting %s, and still has a session with r%s. That session has carried the marks of %s %s. No request to close it is in flight.",
          client,
          since(at(client, ClientState::unmounting)),
          rank.rank(),
          count(marks),
          since(at(rank, mds -> marked(mds, client))));
    }
  }

  /// Describes a rank's export queue, if the queue is not empty although the rank has no export in
  /// progress.
  private void queue(Mds rank) {
    var queued = rank.exportQueue().entries().map(it -> it.dir() + " to r" + it.dest());
    if (!queued.isEmpty() && rank.exports().isEmpty()) {
      say(
          "The export queue of r%s has held %s %s, although r%s has had no export in progress %s.",
          rank.rank(),
          Phrases.and(queued),
          since(at(rank, mds -> mds.exportQueue().entries())),
          rank.rank(),
          since(at(rank, mds -> mds.exports().isEmpty()), "at any time"));
    }
  }

  /// Describes each stopped rank that a rank still lists as the holder of a replica.
  private void stoppedReplicas(Mds rank) {
    for (var q : rank.map().down()) {
      var dirs = rank.cache().filterValues(it -> it.replicas().containsKey(q)).keySet();
      if (!dirs.isEmpty()) {
        say(
            "r%s has known that r%s has stopped %s, but still lists it in the replica map of %s.",
            rank.rank(), q, downSince(rank, q), Phrases.and(dirs.toVector().map(Dir::toString)));
      }
    }
  }

  /// Describes each discover that a rank has sent to a stopped rank.
  private void discovers(Mds rank) {
    for (var asked : rank.discovers().filterKeys(q -> !rank.map().isUp(q))) {
      say(
          "r%s has known that r%s has stopped %s, but still waits for its reply to a discover of %s.",
          rank.rank(), asked._1, downSince(rank, asked._1), asked._2.head().base());
    }
  }

  private String downSince(Mds rank, Rank q) {
    return since(at(rank, mds -> mds.map().isUp(q)));
  }

  /// Returns the dirfrags that a field of `Mds`, such as the cache, contains at any rank in any
  /// state of the trace. `field` selects the field, which is a map keyed by dirfrag.
  private TreeSet<Dir> dirs(Function<Mds, TreeMap<Dir, ?>> field) {
    var ranks = Vector.rangeClosed(0, last).flatMap(step -> trace.state(step).mds().values());
    return TreeSet.ofAll(ranks.flatMap(mds -> field.apply(mds).keySet()));
  }

  /// Explains why `dir` has no authority in the last state. Says when each former authority ceased
  /// to own `dir`, and which ranks see its authority as ambiguous. Does nothing if some rank is the
  /// authority.
  private void owner(Dir dir) {
    Function<Mds, Boolean> owns =
        mds -> !mds.halted() && RankQueries.authority(mds, dir).equals("(" + mds.rank() + ")");
    if (end.mds().values().exists(owns::apply)) {
      return;
    }
    say("No rank is the authority of %s.", dir);
    for (var rank : end.mds().values()) {
      if (since(rank, owns) > 0) {
        say(
            "r%s has not been its authority since %s.",
            rank.rank(), trace.cause(since(rank, owns)));
      }
      for (var dirfrag : rank.cache().get(dir).filter(it -> it.dirAuth().isAmbiguous())) {
        say(
            "r%s has seen its authority as %s, which is ambiguous, %s.",
            rank.rank(),
            Phrases.auth(dirfrag.dirAuth()),
            since(at(rank, mds -> RankQueries.dirAuth(mds, dir))));
      }
    }
  }

  /// Explains why no rank would own `dir` after replaying its durable journal. Says in which step
  /// each rank's journal ceased to record the rank as the owner. Does nothing if some journal still
  /// does.
  private void durable(Dir dir) {
    if (end.mds().values().exists(mds -> mds.durable().containsKey(dir))) {
      return;
    }
    say("No rank's durable journal claims %s.", dir);
    for (var rank : end.mds().values()) {
      int step = since(rank, mds -> mds.durable().get(dir));
      if (step > 0) {
        var entry =
            trace
                .completed(step)
                .map(it ->
                    " That step made %s durable, which the rank had submitted in %s."
                        .formatted(it.title(), trace.cause(it.step())));
        say(
            "The journal of r%s claimed it until %s.%s",
            rank.rank(), trace.cause(step), entry.orElse(""));
      }
    }
  }
}
