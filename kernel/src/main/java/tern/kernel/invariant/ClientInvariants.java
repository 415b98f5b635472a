package tern.kernel.invariant;

import io.vavr.collection.TreeMap;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.client.ClientState;
import tern.kernel.client.ClientState.Held;
import tern.kernel.client.ClientState.Standing;
import tern.kernel.cluster.Model;
import tern.kernel.session.Client;

/// Invariants on clients, their sessions and their caps.
public final class ClientInvariants {
  private ClientInvariants() {}

  /// In a quiescent state, a mounted client and the owner of a directory agree on the client's cap:
  /// it has the same id, the same migration count, and no other issuer. Exempt are clients whose
  /// session is closing or has queued messages, and caps that replica holders issued initially. A
  /// client may have no cap if its cap moved to an incarnation that had already been replaced, or
  /// if a replica holder stops.
  ///
  /// Without it: a client writes with a cap that no rank knows, or cannot write.
  static boolean capsInv(
      Model model, TreeMap<Rank, CapView> ranks, TreeMap<Client, ClientState> clients) {
    return clients.forAll(client ->
        !client._2.isMounted()
            || ranks.exists(rank -> rank._2.isUnsettled(client._1))
            || model
                .shape()
                .clients()
                .get(client._1)
                .get()
                .dirs()
                .forAll(d -> isIssuedOnce(model, ranks, client._1, client._2, d)));
  }

  private static boolean isIssuedOnce(
      Model model, TreeMap<Rank, CapView> ranks, Client c, ClientState k, Dir d) {
    var others = model.shape().onReplica(d);
    var known = k.caps().getOrElse(d, TreeMap.empty());
    var issuers = ranks.filterValues(issuer -> issuer.issues(c, d));
    boolean lost =
        k.unheard().contains(d)
            || ranks.exists(rank -> others.contains(rank._1) && !rank._2.active());
    return issuers.count(issuer -> !others.contains(issuer._1)) <= 1
        && (!issuers.isEmpty() || lost)
        && known.keySet().equals(issuers.keySet())
        && issuers.forAll(issuer ->
            agrees(issuer._2, c, d, known.get(issuer._1).get(), others.contains(issuer._1)));
  }

  private static boolean agrees(CapView issuer, Client c, Dir d, Held known, boolean elsewhere) {
    var cap = issuer.caps().get(d).get().get(c).get();
    return issuer.held().contains(d)
        && (issuer.auth().contains(d) || elsewhere)
        && !cap.importing()
        && cap.capId() == known.capId()
        && cap.mseq() == known.mseq();
  }

  /// In a quiescent state, a session that is open at a rank is also open at its mounted client, and
  /// has no queued messages. A session is exempt while an import is being journaled for it, since
  /// its client cannot be evicted until then.
  ///
  /// Without it: the client does not renew the session, and is evicted after minutes.
  static boolean sessionsAgreeInv(
      Model model, TreeMap<Rank, SessionView> ranks, TreeMap<Client, ClientState> clients) {
    return clients.forAll(client ->
        !client._2.isMounted()
            || ranks.forAll(rank ->
                !rank._2.queued().contains(client._1)
                    && (!rank._2.clients().contains(client._1)
                        || client._2.sessions().get(rank._1).contains(Standing.OPEN))));
  }

  /// No live client is evicted.
  ///
  /// Without it: a client loses its mount and any data that it has not written back.
  static boolean evictionInv(Model model, Mds m) {
    return m.sessionMap().evicted().isEmpty();
  }

  /// Whether a rank is active and has no pending journal entry.
  static boolean isCaughtUp(Model model, Mds m) {
    return m.state() == MdsMap.State.ACTIVE && m.journal().isEmpty();
  }

  /// In a quiescent state, an unmounting client has no session left with an active rank, unless
  /// that rank has pending journal entries or the client is blacklisted.
  ///
  /// Without it: an unmount never returns.
  static boolean unmountInv(
      Model model, TreeMap<Rank, Boolean> caughtUp, TreeMap<Client, ClientState> clients) {
    return clients
        .valuesIterator()
        .filter(k -> k.unmounting() && !k.blacklisted())
        .forAll(k -> !k.sessions().keysIterator().exists(r -> caughtUp.get(r).get()));
  }

  /// A rank that knows a client to be blacklisted keeps its session only while an import marks the
  /// session.
  ///
  /// Without it: an evicted client keeps its caps, and other clients wait for them.
  static boolean blacklistInv(Model model, Mds m) {
    return !m.sessionMap().blacklist().exists(m.sessionMap()::isKillable);
  }

  /// A mounted client's caps for one file have distinct migration counts, and one of them is its
  /// auth cap. Caps issued by replica holders are ignored.
  ///
  /// Without it: a client cannot tell which of its caps is authoritative.
  static boolean clientCapsInv(Model model, ClientState k) {
    if (!k.isMounted()) {
      return true;
    }
    return k.authCap()
            .forAll(auth -> k.caps().get(auth._1).exists(from -> from.containsKey(auth._2)))
        && k.caps()
            .forAll(held -> {
              var others = model.shape().onReplica(held._1);
              var owned = held._2.filterKeys(r -> !others.contains(r)).values();
              boolean counts =
                  model.shape().clients().values().exists(has -> has.caps().contains(held._1));
              return (owned.isEmpty() || !counts || k.authCap().containsKey(held._1))
                  && owned.map(Held::mseq).distinct().size() == owned.size();
            });
  }

  /// A client's cap has migrated from one rank to another.
  static boolean reachCapMigrated(Model model, ClientState k) {
    return k.caps()
        .valuesIterator()
        .exists(from -> from.valuesIterator().exists(cap -> cap.mseq() > 0));
  }
}
