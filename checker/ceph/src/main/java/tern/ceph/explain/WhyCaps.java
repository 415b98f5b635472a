package tern.ceph.explain;

import io.vavr.collection.Seq;
import io.vavr.collection.Vector;
import java.util.List;
import java.util.function.Function;
import tern.ceph.trace.describe.InFlight;
import tern.ceph.trace.describe.Participant;
import tern.ceph.trace.describe.Phrases;
import tern.ceph.trace.describe.RankQueries;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.session.Client;
import tern.kernel.session.Session;

/// Describes where a client and the ranks disagree on a cap, or where the client has lost a cap,
/// and which steps brought each side into its state.

final class WhyCaps extends Paragraph {
  /// A cap as recorded by either the rank that issued it or the client that holds it. [#NONE]
  /// stands for no cap.
  ///
  /// @param mseq the number of times that the cap has migrated
  /// @param importing whether the rank is still importing the cap; false in a client's record
  private record CapRecord(int capId, int mseq, boolean importing) {
    static final int NO_ID = 0;
    static final CapRecord NONE = new CapRecord(NO_ID, /* mseq= */ 0, /* importing= */ false);

    boolean exists() {
      return !equals(NONE);
    }

    /// Formats this cap, such as `cap 1` or `no cap`. `other` is the same cap as recorded at the
    /// other end of the session. If both exist, the text adds how often this cap has migrated.
    String name(CapRecord other) {
      var migrated = other.exists() ? " (migrated " + Phrases.times(mseq) + ")" : "";
      return exists() ? "cap " + capId + migrated : "no cap";
    }
  }

  /// The cap of one client on the file in `dir`, issued by one rank.
  private record IssuedCap(Participant rank, Client client, Dir dir) {
    CapRecord atRank(Cluster state) {
      var cap = rank.mds(state).sessionMap().capsOn(dir).get(client);
      return cap.map(it -> new CapRecord(it.capId(), it.mseq(), it.importing()))
          .getOrElse(CapRecord.NONE);
    }

    CapRecord atClient(Cluster state) {
      var caps = Participant.of(client).clientState(state).caps().get(dir);
      var cap = caps.flatMap(it -> it.get(rank.asRank()));
      return cap.map(it -> new CapRecord(it.capId(), it.mseq(), /* importing= */ false))
          .getOrElse(CapRecord.NONE);
    }

    boolean agrees(Cluster state) {
      return atRank(state).equals(atClient(state));
    }
  }

  private final Seq<Mds> serving;

  WhyCaps(TraceIndex trace) {
    super(trace);
    serving =
        end.mds().values().filter(it -> !it.halted() && it.map().isActiveOrStopping(it.rank()));
  }

  List<String> explain(Model model) {
    for (var client : end.clients().filterValues(ClientState::isMounted).keySet()) {
      // A session with queued messages, or one that is being killed, has not settled yet.
      var sessions = serving.flatMap(mds -> mds.sessionMap().sessions().get(client));
      if (sessions.forAll(it -> it.outbox().isEmpty() && it.state() != Session.State.KILLING)) {
        model
            .shape()
            .clients()
            .get(client)
            .get()
            .dirs()
            .forEach(dir -> describeFile(model, client, dir));
      }
    }
    return sentences;
  }

  private void describeFile(Model model, Client client, Dir dir) {
    var all = serving.map(mds -> new IssuedCap(Participant.of(mds.rank()), client, dir));
    var issued = all.filter(it -> it.atRank(end).exists());
    var onReplica = Vector.ofAll(model.shape().onReplica(dir)).map(Participant::of);
    var issuers = issued.map(IssuedCap::rank).removeAll(onReplica);
    if (issuers.size() > 1) {
      say(
          "More than one rank has issued a cap on the file in %s to %s: %s.",
          dir, client, Phrases.and(issuers));
    }
    var wrong =
        all.filter(it -> !it.agrees(end) || (issuers.size() > 1 && issuers.contains(it.rank())));
    wrong.forEach(this::describeDisagreement);
    var known = Participant.of(client).clientState(end);
    if (wrong.isEmpty()
        && issued.isEmpty()
        && !known.unheard().contains(dir)
        && !known.hasReleased(dir)) {
      say("No rank has a cap on the file in %s for %s, and %s has none.", dir, client, client);
      all.forEach(this::describeLoss);
    }
  }

  private void describeDisagreement(IssuedCap it) {
    var issued = it.atRank(end);
    var held = it.atClient(end);
    if (!it.agrees(end)) {
      say(
          "%s has %s on the file in %s for %s; %s has %s from %s.",
          it.rank(),
          issued.name(held),
          it.dir(),
          it.client(),
          it.client(),
          held.name(issued),
          it.rank());
    }
    describeLastChange(it.rank(), it::atRank, "for " + it.client());
    describeLastChange(Participant.of(it.client()), it::atClient, "from " + it.rank());
  }

  /// Explains why a client no longer has a cap from a rank. Says when each of the two dropped its
  /// record of the cap, if it ever had one. Also reports if the rank is the file's authority but
  /// has no session with the client.
  private void describeLoss(IssuedCap it) {
    var mds = it.rank().mds(end);
    Function<Mds, Boolean> session = then -> then.sessionMap().sessions().containsKey(it.client());
    if (RankQueries.owns(mds, it.dir()) && !session.apply(mds)) {
      int since = since(mds, session);
      say(
          since == 0
              ? "%s, the authority of %s, has never had a session with %s."
              : "%s, the authority of %s, has had no session with %s since %s.",
          it.rank(),
          it.dir(),
          it.client(),
          trace.cite(since));
    }
    if (trace.since(last, it::atRank) > 0) {
      describeLastChange(it.rank(), it::atRank, "for " + it.client());
    }
    if (trace.since(last, it::atClient) > 0) {
      describeLastChange(Participant.of(it.client()), it::atClient, "from " + it.rank());
    }
  }

  /// Describes the last change to one participant's record of a cap: the step that changed it, and
  /// the cap that the participant had before. The participant is a rank or a client.
  ///
  /// @param otherEnd the phrase that names the other end of the session: `for c1` or `from r0`
  private void describeLastChange(
      Participant holder, Function<Cluster, CapRecord> cap, String otherEnd) {
    Function<Cluster, Integer> id = state -> cap.apply(state).capId();
    int step = trace.since(last, id);
    boolean has = cap.apply(end).exists();
    if (step == 0) {
      say("%s has %s %s.", holder, has ? "always had its cap" : "never had a cap", otherEnd);
      return;
    }
    int old = id.apply(trace.state(step - 1));
    var now = has ? "has had its cap" : "has had no cap";
    var begin = trace.citeWithMessage(trace.since(step - 1, id));
    var change =
        old == CapRecord.NO_ID
            ? now + " " + otherEnd
            : "had cap %s %s since %s. It %s".formatted(old, otherEnd, begin, now);
    describeChange(holder, change, step);
  }

  /// Says that `holder` has undergone `change` in `step`, and why. If that step received a message,
  /// the reason is that of the step which sent the message.
  private void describeChange(Participant holder, String change, int step) {
    int origin = trace.message(step).map(InFlight::sentIn).filter(it -> it > 0).orElse(step);
    say(
        "%s %s since %s. The reason for step %s: \"%s\"",
        holder, change, trace.citeWithMessage(step), origin, trace.step(origin).reason());
    trace
        .message(origin)
        .filter(it -> origin != step && it.sentIn() > 0)
        .ifPresent(it ->
            say(
                "In that step, %s received %s from %s, sent in %s.",
                it.to(), it.name(), it.from(), trace.cite(it.sentIn())));
  }
}
