package tern.kernel.cluster;

import io.vavr.Tuple;
import io.vavr.collection.List;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag;
import tern.kernel.cache.Pin;
import tern.kernel.cache.Tree;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Shape.Link;
import tern.kernel.journal.Replay.Standing;
import tern.kernel.queue.ExportQueue;
import tern.kernel.session.Client;
import tern.kernel.session.SessionMap;

/// Builds the initial state of a model from its shape.
///
/// TLA+: `Init`.
///
/// @param shape the model's shape
/// @param tree the shape's directory tree
/// @param owned the dirfrags that each rank owns
/// @param replicas the ranks that hold a replica of each replicated dirfrag
record InitialState(
    Shape shape, Tree tree, TreeMap<Rank, List<Dir>> owned, TreeMap<Dir, TreeSet<Rank>> replicas) {
  private static final Dirfrag INNER = Dirfrag.auth(DirAuth.INHERIT, TreeMap.empty());

  /// Returns the initial state of a model, in one pass over its tree.
  static Cluster cluster(Model model) {
    var shape = model.shape();
    var tree = model.rules().tree();
    var ranks = shape.allRanks();
    var map = model.rules().firstMap();
    TreeMap<Rank, List<Dir>> owned = TreeMap.empty();
    for (var subtree : shape.owner()) {
      var root = subtree._1;
      var owner = subtree._2;
      owned = owned.put(owner, region(shape, tree, root, owned.getOrElse(owner, List.empty())));
    }
    var start = new InitialState(shape, tree, owned, replicas(shape, tree));
    var sessions = start.firstSessionMaps();
    var blank = model.bounds().unmounts() > 0 ? ClientState.NEW.counting(ranks) : ClientState.NEW;
    return new Cluster(
        sessions.map((r, sessionMap) -> Tuple.of(r, start.firstMds(model.rules(), r, sessionMap))),
        Network.idle(ranks),
        ranks.foldLeft(TreeMap.empty(), (maps, r) -> maps.put(r, Vector.empty())),
        new Monitor(map, TreeMap.empty()),
        shape.clients().map((c, has) -> Tuple.of(c, start.firstClient(blank, c, has, sessions))),
        Calls.silent(shape),
        model.bounds());
  }

  /// Adds to `others` the dirfrags of the initial subtree at `d`: `d` itself, and each descendant
  /// that inherits its owner from `d`. TLA+: `OwnerAtStart`.
  private static List<Dir> region(Shape shape, Tree tree, Dir d, List<Dir> others) {
    var all = others.prepend(d);
    for (var child : tree.childrenOf(d)) {
      all = shape.owner().containsKey(child) ? all : region(shape, tree, child, all);
    }
    return all;
  }

  /// Returns the holders of each dirfrag's replicas. A rank caches its own dirfrags, their
  /// children, the extra replicas of the shape, and the ancestors of all these. TLA+: `HeldFirst`.
  private static TreeMap<Dir, TreeSet<Rank>> replicas(Shape shape, Tree tree) {
    TreeMap<Dir, TreeSet<Rank>> replicas = TreeMap.empty();
    for (var subtree : shape.owner()) {
      var root = subtree._1;
      var owner = subtree._2;
      replicas = withPathCached(shape, tree, replicas, root, owner);
      if (!root.equals(Dir.ROOT)) {
        var parentOwner = shape.ownerAtStart(tree.parentOf(root));
        replicas = withPathCached(shape, tree, replicas, root, parentOwner);
      }
    }
    for (var r : shape.allRanks()) {
      for (var d : shape.holds().getOrElse(r, TreeSet.empty()).add(Dir.ROOT)) {
        replicas = withPathCached(shape, tree, replicas, d, r);
      }
    }
    return replicas;
  }

  /// Adds rank `r` as a holder of each dirfrag on the path to `last` that it does not own.
  private static TreeMap<Dir, TreeSet<Rank>> withPathCached(
      Shape shape, Tree tree, TreeMap<Dir, TreeSet<Rank>> replicas, Dir last, Rank r) {
    var all = replicas;
    for (var d : tree.path(last)) {
      if (!shape.ownerAtStart(d).equals(r)) {
        all = all.put(d, TreeSet.of(r), TreeSet::addAll);
      }
    }
    return all;
  }

  /// Returns the initial cache entry of dirfrag `d` at rank `r`: a replica, or the authoritative
  /// copy. TLA+: `FirstDirfrag`.
  private Dirfrag firstDirfrag(Rank r, Dir d) {
    var dirAuth = shape.owner().get(d).map(DirAuth::sole).getOrElse(DirAuth.INHERIT);
    var holders = replicas.getOrElse(d, TreeSet.empty());
    return holders.contains(r)
        ? Dirfrag.replica(dirAuth, /* nonce= */ 1)
        : Dirfrag.auth(dirAuth, holders.foldLeft(TreeMap.empty(), (all, q) -> all.put(q, 1)));
  }

  /// Returns the initial MDS map, in which every rank is active and in its first incarnation. TLA+:
  /// `FirstMap`.
  static MdsMap firstMap(Shape shape) {
    var ranks = shape.allRanks();
    return new MdsMap(
        /* epoch= */ 1,
        ranks.foldLeft(TreeMap.empty(), (state, r) -> state.put(r, MdsMap.State.ACTIVE)),
        ranks.foldLeft(TreeMap.empty(), (incarnation, r) -> incarnation.put(r, 1)),
        ranks.foldLeft(
            TreeMap.empty(),
            (targets, r) ->
                targets.put(
                    r,
                    ranks.filter(
                        p -> !p.equals(r) && !shape.untargeted().contains(new Link(r, p))))));
  }

  /// Returns the initial state of rank `r`. TLA+: `FirstMds`.
  private Mds firstMds(Rules rules, Rank r, SessionMap sessionMap) {
    TreeMap<Dir, Standing> durable =
        owned
            .getOrElse(r, List.empty())
            .foldLeft(TreeMap.empty(Dir.ORDER), (all, d) -> all.put(d, Standing.OWNED));
    var cache =
        shape
            .owner()
            .keysIterator()
            .concat(replicas.keysIterator())
            .filter(d ->
                durable.containsKey(d) || replicas.get(d).exists(holders -> holders.contains(r)))
            .foldLeft(durable.mapValues(_ -> INNER), (all, d) -> all.put(d, firstDirfrag(r, d)));
    var unpinned = TreeSet.<Pin>empty();
    return Mds.recovered(rules, r, /* incarnation= */ 1, Vector.empty())
        .begun(rules.firstMap())
        .withCache(cache)
        .withInodes(cache.mapValues(_ -> unpinned))
        .withExportQueue(ExportQueue.of(shape.sizing().maxSize()))
        .withDurable(durable)
        .withUncommitted(shape.uncommitted().filter(durable::containsKey))
        .withSessionMap(sessionMap);
  }

  /// Returns the ranks that have issued a client's initial caps on the file in `d`. Each of them
  /// either owns `d` or holds a replica of it. TLA+: `FirstIssuers`.
  private TreeSet<Rank> firstIssuers(Dir d, Shape.Holding has) {
    var elsewhere =
        TreeSet.ofAll(has.elsewhere().keysIterator().filter(r -> has.isElsewhere(r, d)));
    return has.caps().contains(d) ? elsewhere.add(shape.ownerAtStart(d)) : elsewhere;
  }

  /// Returns each rank's initial sessions and caps. The caps are numbered by dirfrag, then by
  /// client. TLA+: `FirstSessionMap`.
  private TreeMap<Rank, SessionMap> firstSessionMaps() {
    TreeMap<Rank, SessionMap> maps =
        shape.allRanks().foldLeft(TreeMap.empty(), (all, r) -> all.put(r, SessionMap.NONE));
    var caps =
        shape
            .clients()
            .toVector()
            .flatMap(client -> client._2.dirs().toVector().map(d -> Tuple.of(d, client._1)));
    for (var cap : caps.sorted()) {
      var d = cap._1;
      var c = cap._2;
      for (var r : firstIssuers(d, shape.clients().get(c).get())) {
        maps = maps.put(r, maps.get(r).get().withFirstCap(d, c));
      }
    }
    for (var client : shape.clients()) {
      for (var r : client._2.ranks()) {
        maps = maps.put(r, maps.get(r).get().withFirstSession(client._1));
      }
    }
    return maps;
  }

  /// Returns a client's initial state. Only a cap from a file's owner is recorded as the client's
  /// authoritative cap (auth cap); a cap from the holder of a replica never is. TLA+:
  /// `FirstClient`.
  private ClientState firstClient(
      ClientState blank, Client c, Shape.Holding has, TreeMap<Rank, SessionMap> maps) {
    var k = blank.withFirstSessions(has.ranks());
    for (var d : has.dirs()) {
      for (var r : firstIssuers(d, has)) {
        k = k.withFirstCap(d, r, maps.get(r).get().capsOn(d).get(c).get());
      }
    }
    return has.caps().foldLeft(k, (x, d) -> x.withAuthCap(d, shape.ownerAtStart(d)));
  }
}
