package tern.kernel.cluster;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.Rules.Request;
import tern.kernel.Rules.Wish;
import tern.kernel.Settings;
import tern.kernel.cache.Tree;
import tern.kernel.cluster.Shape.Holding;
import tern.kernel.cluster.Shape.Link;
import tern.kernel.cluster.Shape.Sizing;
import tern.kernel.queue.Dentry;
import tern.kernel.queue.DirfragSize;
import tern.kernel.session.Client;

/// The built-in shapes, to which models refer by name. A [Shape] is the layout of a model: its
/// ranks, directory tree and clients.
///
/// TLA+: module `Shapes`. A test in the checker compares the two.
public final class Shapes {
  private static final TreeMap<Dir, Dir> ONE_DIR = tree("/", "/a");
  private static final TreeMap<Dir, Dir> CHAIN = tree("/", "/a", "/a/b");
  private static final TreeMap<Dir, Dir> CHAIN_3 = tree("/", "/a", "/a/b", "/a/b/c");
  private static final TreeMap<Dir, Dir> PAIR = tree("/", "/a", "/b");
  private static final TreeMap<Dir, Dir> THREE = tree("/", "/a", "/b", "/c");
  private static final TreeMap<Dir, Dir> FORK = tree("/", "/a", "/a/b", "/a/c");
  private static final TreeMap<Dir, Dir> DEEP_FORK = tree("/", "/a", "/a/b", "/a/b/c", "/a/c");
  private static final TreeMap<Dir, Rank> ROOT_AT_0 = TreeMap.of(Dir.ROOT, Rank.ROOT);

  private static final Rank R0 = new Rank(0);
  private static final Rank R1 = new Rank(1);
  private static final Rank R2 = new Rank(2);
  private static final Rank R3 = new Rank(3);
  private static final Client C1 = new Client("c1");

  private static final TreeMap<String, Shape> ALL = builtIn();

  private Shapes() {}

  /// Returns all built-in shapes by name. TLA+: `Shapes`.
  public static TreeMap<String, Shape> all() {
    return ALL;
  }

  private static TreeMap<String, Shape> builtIn() {
    return TreeMap.<String, Shape>empty()
        .put("one", oneExport(2))
        .put("oneCaps", oneExport(2).withCaps(TreeSet.of(dir("/a"))))
        .put(
            "oneWaits",
            oneExport(2)
                .withUntargeted(TreeSet.of(new Link(R0, R1)))
                .withUncommitted(TreeSet.of(dir("/a"))))
        .put("back", thereAndBack(2))
        .put("bystander", oneExport(3).withHolds(replicas(3, R2)))
        .put(
            "laggy",
            plain(3, ONE_DIR, ROOT_AT_0)
                .withHolds(replicas(3, R2))
                .withSettings(Settings.NONE.withLaggy(true)))
        .put("bystanders", oneExport(4).withHolds(replicas(4, R2, R3)))
        .put("away", plain(3, ONE_DIR, owned("/a", R1), export(R1, "/a", R2)))
        .put(
            "awayTwice",
            plain(3, ONE_DIR, owned("/a", R1), export(R1, "/a", R2), export(R1, "/a", R0)))
        .put("awayHome", plain(2, ONE_DIR, owned("/a", R1), export(R1, "/a", R0)))
        .put(
            "overtaking",
            plain(3, CHAIN, owned("/a", R1), export(R1, "/a", R0), export(R0, "/a", R2)))
        .put("bound", plain(3, CHAIN, owned("/a/b", R2), export(R0, "/a", R1)))
        .put(
            "boundMoves",
            plain(3, CHAIN, owned("/a/b", R2), export(R0, "/a", R1), export(R2, "/a/b", R0)))
        .merge(separateSubtrees())
        .put("nested", nestedExports(CHAIN))
        .put(
            "nestedApart", plain(3, CHAIN, ROOT_AT_0, export(R0, "/a", R1), export(R0, "/a/b", R2)))
        .put("enclosing", nestedExports(CHAIN_3))
        .put(
            "sandwiched",
            plain(
                2,
                CHAIN_3,
                owned("/a/b", R1).put(dir("/a/b/c"), R0),
                export(R0, "/a", R1),
                export(R0, "/a/b/c", R1)))
        .put(
            "enclosingBound",
            plain(2, CHAIN_3, owned("/a/b/c", R1), export(R0, "/a", R1), export(R0, "/a/b", R1))
                .withUntargeted(TreeSet.of(new Link(R0, R1)))
                .withUncommitted(TreeSet.of(dir("/a/b"))))
        .put("lookup", lookup())
        .put("pair", plain(2, PAIR, owned("/b", R1), export(R0, "/a", R1), export(R1, "/b", R0)))
        .put(
            "attempts",
            plain(
                3,
                ONE_DIR,
                ROOT_AT_0,
                export(R0, "/a", R1),
                export(R0, "/a", R2),
                export(R2, "/a", R1)))
        .put("boundNear", plain(3, CHAIN, owned("/a/b", R1), export(R0, "/a", R2)))
        .merge(withBystander())
        .merge(renames())
        .merge(detours())
        .merge(returns())
        .merge(stops())
        .merge(queues())
        .put("unanswered", unanswered())
        .put("pinned", pinned())
        .put("around", around())
        .put("aroundFor", around().withSettings(Settings.NONE.withStaleFreezes(false)))
        .put("crossing", crossing())
        .put("crossingFor", crossing().withSettings(Settings.NONE.withStaleFreezes(false)))
        .put("nestedFor", nestedExports(CHAIN).withSettings(Settings.NONE.withStaleFreezes(false)))
        .put("thrash", nestedExports(CHAIN_3).withSettings(Settings.NONE.withThrashExports(true)))
        .put(
            "thrashThird",
            plain(3, CHAIN, ROOT_AT_0, export(R0, "/a", R1))
                .withHolds(replicas(3, R2))
                .withSettings(Settings.NONE.withThrashExports(true)))
        .put("splitDrained", sized(plain(2, FORK, owned("/a", R1)), 3000))
        .merge(clients())
        .merge(longTraces());
  }

  /// Returns the shapes of stored traces whose models are too large to explore.
  private static TreeMap<String, Shape> longTraces() {
    var a = TreeSet.of(dir("/a"));
    var both = TreeSet.of(dir("/a"), dir("/a/b"));
    var idle = new Holding(TreeSet.empty(), TreeSet.empty(), TreeMap.empty());
    var nested = anyExport(3, CHAIN);
    var away =
        plain(
            3,
            CHAIN,
            owned("/a", R1),
            export(R1, "/a", R0),
            export(R0, "/a/b", R2),
            export(R0, "/a", R1));
    return TreeMap.<String, Shape>empty()
        .put("anyExport", nested)
        .put("anyExportFour", anyExport(4, CHAIN))
        .put("awayNested", away.withHolds(replicas(3, R2)))
        .put(
            "clientsRace",
            oneExport(2)
                .withClients(holding(1, "/a").put(new Client("c2"), idle))
                .withSettings(Settings.NONE.withInjectSessionRace(true)))
        .put("clientAny", anyExport(3, ONE_DIR).withClients(holding(1, "/a")))
        .put(
            "clientApart",
            Shape.plain(
                    3, PAIR, owned("/b", R2), nobody(3).put(R2, a), anyExport(3, PAIR).exports())
                .withClients(
                    TreeMap.of(
                        C1, new Holding(TreeSet.of(dir("/b")), TreeSet.of(R0), TreeMap.of(R2, a)))))
        .put(
            "clientNested",
            nested
                .withHolds(nested.holds().put(R1, TreeSet.of(dir("/a/b"))))
                .withClients(
                    TreeMap.of(C1, new Holding(both, TreeSet.empty(), TreeMap.of(R2, both)))));
  }

  /// Returns a shape in which rank 0 owns everything, every other rank holds every replica, and any
  /// export may be requested. TLA+: `AnyExport`.
  private static Shape anyExport(int count, TreeMap<Dir, Dir> tree) {
    var ranks = TreeSet.range(0, count).map(Rank::new);
    var dirs = TreeSet.ofAll(tree.keySet()).remove(Dir.ROOT);
    var holds = ranks.remove(R0).foldLeft(nobody(count), (all, r) -> all.put(r, dirs));
    var exports =
        ranks.flatMap(r -> dirs.flatMap(d -> ranks.remove(r).map(q -> new Wish(r, d, q))));
    return Shape.plain(count, tree, ROOT_AT_0, holds, exports);
  }

  /// Returns the shapes in which each dirfrag is a subtree of its own.
  private static TreeMap<String, Shape> separateSubtrees() {
    var apart = owned("/a", R1).put(dir("/a/b"), R2);
    var owner = owned("/a", R1).put(dir("/a/b"), R0);
    var joins = owner.put(dir("/a"), R2);
    return TreeMap.of(
        "apart",
        plain(3, CHAIN, apart, export(R2, "/a/b", R0), export(R1, "/a", R0)),
        "apartJoins",
        plain(3, CHAIN, joins, export(R0, "/a/b", R1), export(R2, "/a", R0))
            .withHolds(replicas(3, R1)),
        "apartOwner",
        plain(2, CHAIN, owner, export(R0, "/a/b", R1)));
  }

  /// Returns the shapes in which a subtree migrates between ranks 0 and 1 while rank 2 holds a
  /// replica of it. The subtree moves to rank 1, to rank 0, or to rank 1 and back.
  private static TreeMap<String, Shape> withBystander() {
    var away = owned("/a", R1);
    return TreeMap.of(
        "watched",
        oneExport(3).withHolds(replicas(3, R1, R2)),
        "watchedHome",
        plain(3, ONE_DIR, away, export(R1, "/a", R0)).withHolds(replicas(3, R2)),
        "watchedBack",
        thereAndBack(3).withHolds(replicas(3, R2)));
  }

  /// Returns the shapes in which a subtree can take a detour. After an attempt to export it
  /// directly to some rank, the subtree reaches that rank by way of a third one.
  private static TreeMap<String, Shape> detours() {
    var away = owned("/a", R2);
    return TreeMap.of(
        "detour",
        plain(
            4,
            CHAIN,
            away.put(dir("/a/b"), R3),
            export(R2, "/a", R1),
            export(R2, "/a", R0),
            export(R0, "/a", R1)),
        "detourOn",
        plain(
            4,
            ONE_DIR,
            away,
            export(R2, "/a", R1),
            export(R2, "/a", R0),
            export(R0, "/a", R1),
            export(R1, "/a", R3)),
        "detourBack",
        plain(
            3,
            ONE_DIR,
            away,
            export(R2, "/a", R1),
            export(R2, "/a", R0),
            export(R0, "/a", R1),
            export(R1, "/a", R0)));
  }

  /// Returns the shapes in which a subtree returns to the rank that exported it.
  private static TreeMap<String, Shape> returns() {
    var exports = new Wish[] {export(R0, "/a", R1), export(R0, "/a", R2), export(R2, "/a", R0)};
    return TreeMap.of(
        "return",
        plain(4, ONE_DIR, ROOT_AT_0, exports).withHolds(replicas(4, R3)),
        "returnBound",
        plain(4, CHAIN, owned("/a/b", R3), exports),
        "declined",
        plain(
                3,
                PAIR,
                owned("/b", R2),
                export(R0, "/a", R2),
                export(R0, "/a", R1),
                export(R1, "/a", R0))
            .withHolds(replicas(3, R1)));
  }

  /// Returns the shapes with a spare rank, which can stop without being involved in the migration.
  private static TreeMap<String, Shape> stops() {
    return TreeMap.of(
        "third",
        oneExport(3).withHolds(replicas(3, R1)),
        "thirdBound",
        plain(4, CHAIN, owned("/a/b", R2), export(R0, "/a", R1)).withHolds(replicas(4, R1)));
  }

  /// Returns the shapes in which directories that no export has locked can be renamed or split.
  private static TreeMap<String, Shape> renames() {
    var settings = Settings.NONE.withRenames(true);
    return TreeMap.of(
        "awayRenames",
        plain(3, ONE_DIR, owned("/a", R1), export(R1, "/a", R2)).withSettings(settings),
        "awaySplits",
        plain(4, ONE_DIR, owned("/a", R1), export(R1, "/a", R2)).withSettings(settings),
        "thirdRenames",
        oneExport(3).withHolds(replicas(3, R1)).withSettings(settings));
  }

  /// Returns a shape with two nested subtrees. A rank exports the inner subtree, then imports the
  /// outer subtree and exports that too. Meanwhile a request in the inner subtree needs an auth pin
  /// in the outer subtree. TLA+: `Around`.
  private static Shape around() {
    return plain(
            2,
            CHAIN,
            owned("/a/b", R1),
            export(R1, "/a/b", R0),
            export(R0, "/a", R1),
            export(R1, "/a", R0))
        .withRequests(TreeSet.of(new Request(R1, dir("/a/b"), dir("/a"))));
  }

  /// Returns a shape in which two ranks export subtrees to each other, while a client request in
  /// each subtree needs an auth pin in the other. TLA+: `Crossing`.
  private static Shape crossing() {
    return plain(2, PAIR, owned("/b", R1), export(R0, "/a", R1), export(R1, "/b", R0))
        .withHolds(replicas(2, R1))
        .withRequests(
            TreeSet.of(
                new Request(R0, dir("/a"), dir("/b")), new Request(R1, dir("/b"), dir("/a"))));
  }

  /// Returns a shape in which a client never returns a cap inside the subtree to be exported.
  private static Shape unanswered() {
    return plain(2, CHAIN, ROOT_AT_0, export(R0, "/a", R1))
        .withSettings(Settings.NONE.withUnanswered(TreeSet.of(dir("/a/b"))));
  }

  /// Returns a shape in which `/a` is pinned to rank 1 and `/a/b` to rank 0.
  private static Shape pinned() {
    return plain(
            2,
            CHAIN,
            ROOT_AT_0,
            export(R0, "/a", R1),
            export(R0, "/a/b", R1),
            export(R1, "/a", R0),
            export(R1, "/a/b", R0))
        .withSettings(Settings.NONE.withExportPins(TreeMap.of(dir("/a"), R1, dir("/a/b"), R0)));
  }

  /// Returns the shapes in which clients hold caps.
  private static TreeMap<String, Shape> clients() {
    var back = thereAndBack(2);
    var pair = plain(2, PAIR, owned("/b", R1), export(R0, "/a", R1));
    var third = plain(3, ONE_DIR, owned("/a", R1), export(R1, "/a", R2));
    var watched = oneExport(3).withHolds(replicas(3, R1, R2));
    var gather = plain(2, CHAIN, owned("/a/b", R1), export(R0, "/a", R1));
    var far = plain(3, ONE_DIR, owned("/a", R2), export(R2, "/a", R0)).withHolds(replicas(3, R1));
    var late =
        plain(3, ONE_DIR, owned("/a", R1), export(R1, "/a", R0), export(R0, "/a", R2))
            .withHolds(replicas(3, R2));
    var round =
        plain(
            3,
            ONE_DIR,
            ROOT_AT_0,
            export(R0, "/a", R1),
            export(R1, "/a", R0),
            export(R1, "/a", R2),
            export(R2, "/a", R1));
    var aside = thereAndBack(3);
    return TreeMap.<String, Shape>of(
            "client", oneExport(2).withClients(holding(1, "/a")),
            "clients", oneExport(2).withClients(holding(2, "/a")),
            "clientBack", back.withClients(holding(1, "/a")),
            "clientPair", pair.withClients(holding(1, "/a", "/b")),
            "clientKnown", oneExport(2).withClients(known(R1)),
            "clientRace",
                oneExport(2)
                    .withClients(holding(1, "/a"))
                    .withSettings(Settings.NONE.withInjectSessionRace(true)),
            "clientThird", third.withClients(known(R2)))
        .put(
            "clientNear",
            oneExport(2)
                .withHolds(replicas(2, R1))
                .withClients(
                    TreeMap.of(C1, new Holding(TreeSet.empty(), TreeSet.of(R0), from(R1)))))
        .put(
            "clientTwice",
            watched.withClients(
                TreeMap.of(C1, new Holding(TreeSet.of(dir("/a")), TreeSet.empty(), from(R1, R2)))))
        .put("clientGather", gather.withClients(TreeMap.of(C1, elsewhere(R1))))
        .put(
            "clientsGather",
            gather.withClients(
                TreeMap.of(
                    C1,
                    elsewhere(R1),
                    new Client("c2"),
                    new Holding(TreeSet.empty(), TreeSet.of(R0), from(R1)))))
        .put(
            "clientFar",
            far.withClients(
                TreeMap.of(C1, new Holding(TreeSet.empty(), TreeSet.of(R0, R2), from(R1)))))
        .put("clientLate", late.withClients(TreeMap.of(C1, elsewhere(R2))))
        .put("clientRound", round.withHolds(replicas(3, R1, R2)).withClients(holding(1, "/a")))
        .put(
            "clientAside",
            aside
                .withHolds(replicas(3, R1, R2))
                .withClients(
                    TreeMap.of(C1, new Holding(TreeSet.of(dir("/a")), TreeSet.empty(), from(R2)))));
  }

  /// Returns the initial caps of a client that holds only one cap, on the file in `/a`. The given
  /// rank issued that cap, and holds only a replica of the file.
  private static Holding elsewhere(Rank rank) {
    return new Holding(TreeSet.empty(), TreeSet.empty(), from(rank));
  }

  /// Returns a client's initial caps, grouped by the rank that issued them. Each of the given ranks
  /// has issued one cap, on the file in `/a`. TLA+: `From`.
  private static TreeMap<Rank, TreeSet<Dir>> from(Rank... ranks) {
    return Vector.of(ranks)
        .foldLeft(TreeMap.empty(), (all, r) -> all.put(r, TreeSet.of(dir("/a"))));
  }

  /// Returns one client that holds a cap in `/a` and also has a session with the given rank.
  private static TreeMap<Client, Holding> known(Rank rank) {
    return TreeMap.of(C1, new Holding(TreeSet.of(dir("/a")), TreeSet.of(rank), TreeMap.empty()));
  }

  /// Returns the given number of clients, each with a cap in each of the named dirfrags. TLA+:
  /// `Holds1`, `Holds2`.
  private static TreeMap<Client, Holding> holding(int clients, String... names) {
    var dirs = Vector.of(names).map(Shapes::dir).toSortedSet();
    return Vector.rangeClosed(1, clients)
        .foldLeft(
            TreeMap.empty(),
            (all, n) ->
                all.put(
                    new Client("c" + n),
                    new Holding(TreeSet.ofAll(dirs), TreeSet.empty(), TreeMap.empty())));
  }

  /// Returns the shapes in which exports are throttled or split because of their size.
  private static TreeMap<String, Shape> queues() {
    return TreeMap.of(
        "queue",
        sized(
            plain(
                2,
                THREE,
                ROOT_AT_0,
                export(R0, "/a", R1),
                export(R0, "/b", R1),
                export(R0, "/c", R1)),
            1500,
            2000),
        "queueWatched",
        sized(
            plain(3, PAIR, ROOT_AT_0, export(R0, "/a", R1), export(R0, "/b", R1))
                .withHolds(replicas(3, R2)),
            1500),
        "queueThird",
        sized(plain(3, PAIR, ROOT_AT_0, export(R0, "/a", R1), export(R0, "/b", R1)), 1500),
        "queuePaused",
        sized(plain(2, PAIR, ROOT_AT_0, export(R0, "/a", R1), export(R0, "/b", R1)), 1500, 0),
        "split",
        sized(plain(2, FORK, ROOT_AT_0, export(R0, "/a", R1)), 3000, 1500, 7000),
        "splitNested",
        sized(nestedExports(FORK), 7000),
        "splitAgain",
        sized(
            plain(2, DEEP_FORK, ROOT_AT_0, export(R0, "/a", R1), export(R0, "/a/b/c", R1)),
            4000,
            3000),
        "queueDrained",
        sized(plain(2, PAIR, owned("/a", R1).put(dir("/b"), R1)), 1500));
  }

  /// Returns a copy of a shape with dirfrag sizes and a size limit for exports. Each dirfrag's size
  /// assumes one dentry for each subdirectory, or a single dentry if it has no subdirectory. TLA+:
  /// `Sized`, `Dentries`.
  private static Shape sized(Shape shape, int maxSize, int... resizes) {
    var children = Tree.of(shape.parent());
    TreeMap<Dir, Integer> size =
        shape
            .parent()
            .keySet()
            .foldLeft(
                TreeMap.empty(),
                (all, d) -> all.put(d, weigh(Math.max(1, children.childrenOf(d).size()))));
    return shape.withSizing(new Sizing(size, maxSize, TreeSet.ofAll(resizes)));
  }

  /// Returns the size of a dirfrag with the given number of dentries, whose names have one letter.
  /// TLA+: `Weigh`.
  private static int weigh(int dentries) {
    return DirfragSize.of(Vector.fill(dentries, () -> new Dentry.Primary(1, 0)));
  }

  /// Returns the built-in shape with the given name. TLA+: `Shapes[Shape]`.
  public static Shape named(String name) {
    return all()
        .get(name)
        .getOrElseThrow(() ->
            new IllegalArgumentException(
                "no shape is named " + name + "; valid names: " + all().keySet().mkString(", ")));
  }

  private static Shape oneExport(int ranks) {
    return plain(ranks, ONE_DIR, ROOT_AT_0, export(R0, "/a", R1));
  }

  private static Shape thereAndBack(int ranks) {
    return plain(ranks, ONE_DIR, ROOT_AT_0, export(R0, "/a", R1), export(R1, "/a", R0));
  }

  private static Shape nestedExports(TreeMap<Dir, Dir> tree) {
    return plain(2, tree, ROOT_AT_0, export(R0, "/a", R1), export(R0, "/a/b", R1));
  }

  private static Shape lookup() {
    return plain(
            3,
            CHAIN,
            owned("/a/b", R1),
            export(R0, "/a", R1),
            export(R1, "/a", R0),
            export(R1, "/a/b", R2))
        .withHolds(replicas(3, R2));
  }

  /// Returns a shape with the given number of ranks, and no clients. TLA+: `Plain`.
  private static Shape plain(
      int ranks, TreeMap<Dir, Dir> parent, TreeMap<Dir, Rank> owner, Wish... exports) {
    return Shape.plain(ranks, parent, owner, nobody(ranks), TreeSet.of(exports));
  }

  /// Returns a map from subtree roots to owners, in which the given rank owns the named subtree and
  /// rank 0 owns the rest.
  private static TreeMap<Dir, Rank> owned(String name, Rank rank) {
    return ROOT_AT_0.put(dir(name), rank);
  }

  private static TreeMap<Rank, TreeSet<Dir>> nobody(int ranks) {
    return Vector.range(0, ranks)
        .foldLeft(TreeMap.empty(), (holds, r) -> holds.put(new Rank(r), TreeSet.empty()));
  }

  /// Returns the extra replicas that each rank holds initially, in a cluster of size `ranks`. The
  /// ranks in `holders` hold a replica of `/a`, and the others hold none. TLA+: `Replicas`.
  private static TreeMap<Rank, TreeSet<Dir>> replicas(int ranks, Rank... holders) {
    return Vector.of(holders)
        .foldLeft(nobody(ranks), (holds, r) -> holds.put(r, TreeSet.of(dir("/a"))));
  }

  /// Returns the tree of the dirfrags with these paths.
  private static TreeMap<Dir, Dir> tree(String... names) {
    return Vector.of(names)
        .foldLeft(TreeMap.empty(), (tree, name) -> tree.put(dir(name), parentOf(name)));
  }

  private static Dir parentOf(String name) {
    int slash = name.lastIndexOf('/');
    return name.equals("/") ? Dir.NONE : slash == 0 ? Dir.ROOT : dir(name.substring(0, slash));
  }

  /// Returns an export that the balancer may start.
  private static Wish export(Rank from, String name, Rank to) {
    return new Wish(from, dir(name), to);
  }

  private static Dir dir(String name) {
    return new Dir(name);
  }
}
