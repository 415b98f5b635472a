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
import tern.kernel.session.Session;

/// Invariants on clients, their sessions and their caps.
///
/// [Invariants] states the meaning of each.
public final class ClientInvariants {
  private ClientInvariants() {}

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
            || model
                .shape()
                .clients()
                .get(c)
                .get()
                .elsewhere()
                .exists(at -> at._2.contains(d) && !ranks.get(at._1).get().first().contains(c));
    int owners = issuers.count(issuer -> !others.contains(issuer._1));
    boolean hadAuthCap = model.shape().clients().get(c).get().caps().contains(d);
    return owners <= 1
        && (owners == 0 || !hadAuthCap || k.authCap().containsKey(d))
        && (!issuers.isEmpty() || lost)
        && known.keySet().equals(issuers.keySet())
        && issuers.forAll(issuer ->
            !issuer._2.caps().get(d).get().get(c).get().importing()
                || ranks.remove(issuer._1).exists(q -> q._2.up() && q._2.logging().contains(d)))
        && issuers.forAll(issuer ->
            agrees(issuer._2, c, d, known.get(issuer._1).get(), others.contains(issuer._1)));
  }

  private static boolean agrees(CapView issuer, Client c, Dir d, Held known, boolean elsewhere) {
    var cap = issuer.caps().get(d).get().get(c).get();
    return issuer.held().contains(d)
        && (issuer.auth().contains(d) || elsewhere)
        && cap.capId() == known.capId()
        && cap.mseq() == known.mseq();
  }

  static boolean sessionsAgreeInv(
      Model model, TreeMap<Rank, SessionView> ranks, TreeMap<Client, ClientState> clients) {
    return clients.forAll(client ->
        !client._2.isMounted()
            || ranks.forAll(rank ->
                !rank._2.queued().contains(client._1)
                    && (!rank._2.clients().contains(client._1)
                        || client._2.sessions().get(rank._1).contains(Standing.OPEN))));
  }

  static boolean evictionInv(Model model, Mds m) {
    return m.sessionMap().evicted().isEmpty();
  }

  /// Whether a rank is active and has no pending journal entry.
  static boolean isCaughtUp(Model model, Mds m) {
    return m.state() == MdsMap.State.ACTIVE && m.journal().isEmpty();
  }

  static boolean unmountInv(
      Model model, TreeMap<Rank, Boolean> caughtUp, TreeMap<Client, ClientState> clients) {
    return clients
        .valuesIterator()
        .filter(k -> k.unmounting() && !k.blacklisted())
        .forAll(k -> !k.sessions().keysIterator().exists(r -> caughtUp.get(r).get()));
  }

  static boolean blacklistInv(Model model, Mds m) {
    return !m.sessionMap().blacklist().exists(m.sessionMap()::isKillable);
  }

  static boolean clientCapsInv(Model model, ClientState k) {
    if (!k.isMounted()) {
      return true;
    }
    return k.authCap()
            .forAll(auth -> k.caps().get(auth._1).exists(from -> from.containsKey(auth._2)))
        && k.caps()
            .forAll(held -> {
              var others = model.shape().onReplica(held._1);
              if (!others.isEmpty() && !k.instances().isEmpty()) {
                return true;
              }
              var owned = held._2.filterKeys(r -> !others.contains(r)).values();
              return (owned.isEmpty()
                      || k.authCap().containsKey(held._1)
                      || !allBeganWithAuthCap(model, held._1))
                  && owned.map(Held::mseq).distinct().size() == owned.size();
            });
  }

  /// Whether every client with a cap in `d` began with an auth cap. A cap that was gathered from a
  /// replica holder need not become one. TLA+: `AllBeganWithAuthCap`.
  private static boolean allBeganWithAuthCap(Model model, Dir d) {
    return model
        .shape()
        .clients()
        .valuesIterator()
        .forAll(has -> has.caps().contains(d) || !has.dirs().contains(d));
  }

  /// A client's cap has migrated from one rank to another.
  static boolean reachCapMigrated(Model model, ClientState k) {
    return k.caps()
        .valuesIterator()
        .exists(from -> from.valuesIterator().exists(cap -> cap.mseq() > 0));
  }

  static boolean fencingInv(Model model, Mds m) {
    return m.state() == MdsMap.State.STOPPING
        || m.sessionMap()
            .sessions()
            .filterValues(s -> s.state() == Session.State.CLOSING && !s.connected())
            .forAll(closing -> !mayHaveIssued(m, closing._1));
  }

  private static boolean mayHaveIssued(Mds m, Client c) {
    return m.sessionMap().issued().containsKey(c)
        || (m.state() == MdsMap.State.RECONNECT && m.cache().exists(held -> held._2.auth()));
  }

  static boolean sessionOpensInv(
      Model model, TreeMap<Rank, Boolean> caughtUp, TreeMap<Client, ClientState> clients) {
    return clients
        .valuesIterator()
        .filter(ClientState::isMounted)
        .flatMap(ClientState::sessions)
        .forAll(session -> session._2 != Standing.OPENING || !caughtUp.get(session._1).get());
  }
}
