package tern.kernel.invariant;

import io.vavr.Tuple;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.cache.Freezing;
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
    return clients.forAll(client -> agreesOnCaps(model, ranks, client._1, client._2));
  }

  private static boolean agreesOnCaps(
      Model model, TreeMap<Rank, CapView> ranks, Client c, ClientState k) {
    return !k.isMounted()
        || ranks.valuesIterator().exists(rank -> rank.isUnsettled(c))
        || model
            .shape()
            .clients()
            .get(c)
            .get()
            .dirs()
            .forAll(d -> isIssuedOnce(model, ranks, c, k, d));
  }

  /// Whether client `c`, in state `k`, and the ranks agree on the client's caps on the file in `d`,
  /// and at most one owner of `d` has issued one.
  private static boolean isIssuedOnce(
      Model model, TreeMap<Rank, CapView> ranks, Client c, ClientState k, Dir d) {
    var replicaIssuers = model.shape().onReplica(d);
    var known = k.caps().getOrElse(d, TreeMap.empty());
    var issuers = ranks.filterValues(issuer -> issuer.issues(c, d));
    var initial = model.shape().clients().get(c).get();
    int owners = issuers.keysIterator().count(r -> !replicaIssuers.contains(r));
    boolean hadAuthCap = initial.caps().contains(d);
    return owners <= 1
        && (owners == 0 || !hadAuthCap || k.authCap().containsKey(d))
        && (!issuers.isEmpty() || k.unheard().contains(d) || k.hasReleased(d))
        && known.keySet().equals(issuers.keySet())
        && issuers.keysIterator().forAll(r -> isImportingOnlyWhileLogged(ranks, r, c, d))
        && issuers
            .keysIterator()
            .forAll(r ->
                agrees(ranks.get(r).get(), c, d, known.get(r).get(), replicaIssuers.contains(r)));
  }

  /// Whether the cap that `issuer` has issued is marked as importing only if another rank is still
  /// journaling caps for `d`.
  private static boolean isImportingOnlyWhileLogged(
      TreeMap<Rank, CapView> ranks, Rank issuer, Client c, Dir d) {
    var cap = ranks.get(issuer).get().caps().get(d).get().get(c).get();
    return !cap.importing()
        || ranks.remove(issuer).valuesIterator().exists(q -> q.up() && q.logging().contains(d));
  }

  private static boolean agrees(CapView issuer, Client c, Dir d, Held known, boolean elsewhere) {
    var cap = issuer.caps().get(d).get().get(c).get();
    return issuer.held().contains(d)
        && (issuer.auth().contains(d) || elsewhere)
        && cap.capId() == known.capId()
        && cap.mseq() == known.mseq();
  }

  /// Returns, for each file that a rank may change, the clients to which it has issued a cap. The
  /// result is empty in a model without clients.
  static TreeMap<Dir, TreeSet<Client>> writableCaps(Model model, Mds m) {
    if (model.shape().clients().isEmpty() || !ServingRanks.isUp(m)) {
      return TreeMap.empty();
    }
    return m.cache()
        .filterKeys(d -> Freezing.canAuthPin(m, d))
        .map((d, _) -> Tuple.of(d, TreeSet.ofAll(m.sessionMap().capsOn(d).keySet())));
  }

  static boolean knownCapInv(
      Model model,
      TreeMap<Rank, TreeMap<Dir, TreeSet<Client>>> ranks,
      TreeMap<Client, ClientState> clients) {
    return clients
        .filterValues(ClientState::isMounted)
        .forAll(client -> {
          var c = client._1;
          var files =
              model
                  .shape()
                  .clients()
                  .get(c)
                  .get()
                  .caps()
                  .addAll(client._2.authCap().keySet())
                  .reject(client._2::hasReleased);
          return ranks
              .valuesIterator()
              .forAll(known -> files.forAll(d -> known.get(d).forAll(it -> it.contains(c))));
        });
  }

  static boolean capSessionInv(Model model, Mds m) {
    var sessions = m.sessionMap().sessions();
    return m.sessionMap()
        .caps()
        .valuesIterator()
        .forAll(caps -> caps.keysIterator().forAll(sessions::containsKey));
  }

  static boolean sessionsAgreeInv(
      Model model, TreeMap<Rank, SessionView> ranks, TreeMap<Client, ClientState> clients) {
    return clients.forAll(client -> agreesOnSessions(ranks, client._1, client._2));
  }

  private static boolean agreesOnSessions(
      TreeMap<Rank, SessionView> ranks, Client c, ClientState k) {
    return !k.isMounted()
        || ranks.forAll(rank -> {
          var r = rank._1;
          var view = rank._2;
          return !view.queued().contains(c)
              && (!view.clients().contains(c) || k.sessions().get(r).contains(Standing.OPEN));
        });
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
        && k.caps().forAll(file -> hasOneAuthCap(model, k, file._1, file._2));
  }

  /// Checks `ClientCapsInv` for the client's `caps` on the file in `d`.
  private static boolean hasOneAuthCap(
      Model model, ClientState k, Dir d, TreeMap<Rank, Held> caps) {
    var replicaIssuers = model.shape().onReplica(d);
    if (!replicaIssuers.isEmpty() && !k.instances().isEmpty()) {
      return true;
    }
    var owned = caps.filterKeys(r -> !replicaIssuers.contains(r)).values();
    return (owned.isEmpty() || k.authCap().containsKey(d) || !allBeganWithAuthCap(model, d))
        && owned.map(Held::mseq).distinct().size() == owned.size();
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
