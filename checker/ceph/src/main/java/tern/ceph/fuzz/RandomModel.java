package tern.ceph.fuzz;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import tern.ceph.codec.ModelCodec;
import tern.ceph.model.file.ModelFile;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.Settings;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shape;
import tern.kernel.session.Client;
import tern.tla.config.Config;

/// A model with a random tree, placement, settings and budgets, for swarm testing.
public final class RandomModel {
  /// The model file to which the [#constants] apply.
  public static final String BASE = "handover";

  /// More passes of a stopping rank than any walk takes, so that a stop which is refused forever
  /// does not come to rest.
  private static final int MANY_DRAINS = 100_000;

  private enum Style {
    /// Few directories, exports and features, and two to four failures.
    DEEP,
    /// Many exports of nested directories among at least three ranks, and few other features.
    NESTED,
    /// Many features at once.
    MIXED,
    /// Two nested directories that most ranks hold, few exports, and no features.
    DENSE,
    /// Up to six directories with sizes, which tend to be siblings and are often empty.
    BROAD
  }

  private final SplittableRandom random;
  private final Style style;
  private final Vector<Rank> ranks;
  private final Model model;
  private final Vector<Event> opening;

  private RandomModel(SplittableRandom random, Style style) {
    this.random = random;
    this.style = style;
    boolean mixed = style == Style.MIXED || style == Style.BROAD;
    ranks = Vector.range(0, mixed ? oneOf(2, 3, 3, 3, 4) : oneOf(3, 3, 3, 4)).map(Rank::new);
    var shape =
        tree(
            switch (style) {
              case DEEP -> oneOf(1, 1, 2);
              case NESTED -> oneOf(2, 2, 3);
              case MIXED -> oneOf(1, 1, 2, 2, 3, 4);
              case DENSE -> 2;
              case BROAD -> oneOf(3, 4, 5, 6, 6, 6);
            });
    int clients = mixed ? oneOf(0, 0, 1, 1, 2, 3) : oneOf(0, 0, 0, 1);
    for (int client = style == Style.DENSE ? 0 : clients; client > 0; client--) {
      shape = withClient(shape, new Client("c" + client));
    }
    opening = style == Style.BROAD ? emptyLeaves(shape) : Vector.empty();
    model =
        switch (style) {
          case DEEP -> Model.of(shape, budget(), TreeSet.empty());
          case NESTED, MIXED, BROAD -> Model.of(withFeatures(shape), budget(), TreeSet.empty());
          case DENSE -> Model.of(shape, denseBudget(), TreeSet.empty());
        };
  }

  /// Draws a model for a few walks, which has many exports.
  public static RandomModel wide(long seed) {
    var random = new SplittableRandom(seed);
    return new RandomModel(random, random.nextInt(3) == 0 ? Style.MIXED : Style.NESTED);
  }

  /// Draws a model for a long search, which has few exports and features, but several failures.
  public static RandomModel deep(long seed) {
    return new RandomModel(new SplittableRandom(seed), Style.DEEP);
  }

  /// Draws a model for walks whose crashes a [CrashAim] chooses.
  public static RandomModel dense(long seed) {
    return new RandomModel(new SplittableRandom(seed), Style.DENSE);
  }

  /// Draws a model for a few walks, whose exports are often split.
  public static RandomModel broad(long seed) {
    return new RandomModel(new SplittableRandom(seed), Style.BROAD);
  }

  /// Returns the steps with which every walk begins. They empty directories.
  public Vector<Event> opening() {
    return opening;
  }

  /// Returns the topology and the budgets, as values of `--set` for the model [#BASE].
  public SortedMap<String, String> constants() {
    var constants = ModelCodec.topologyAndBounds(model);
    // The base model enables these events.
    Vector.of("MaxPins", "MaxLocks", "MaxWaiters").forEach(it -> constants.putIfAbsent(it, "0"));
    return constants;
  }

  /// Returns the kernel's model for `config`, a configuration of `base`, with the drawn constants
  /// in place of all except those in `fixed`.
  public Model over(ModelFile base, Config config, Set<String> fixed) {
    var changed = config;
    for (var constant : constants().entrySet()) {
      if (!fixed.contains(constant.getKey())) {
        changed = changed.set(constant.getKey() + "=" + constant.getValue());
      }
    }
    return base.model(changed);
  }

  /// Draws directories with their owners and replicas. Every export is allowed.
  private Shape tree(int size) {
    var parent = TreeMap.of(Dir.ROOT, Dir.NONE);
    var owners = TreeMap.of(Dir.ROOT, Rank.ROOT);
    var roots = owners;
    for (int i = 0; i < size; i++) {
      var above = parentOfNext(parent.keySet().toVector());
      // The directories are named a, b, c, ... in the order of their creation.
      var d = new Dir((above.equals(Dir.ROOT) ? "" : above.path()) + "/" + (char) ('a' + i));
      var inherited = owners.get(above).get();
      var owner = chance(style == Style.BROAD ? 0.2 : 0.6) ? any(ranks) : inherited;
      parent = parent.put(d, above);
      owners = owners.put(d, owner);
      roots = owner.equals(inherited) ? roots : roots.put(d, owner);
    }
    var dirs = parent.keySet().remove(Dir.ROOT).toVector();
    double held = style == Style.DENSE ? 0.6 : 0.3;
    var holds =
        ranks.foldLeft(
            TreeMap.<Rank, TreeSet<Dir>>empty(), (all, r) -> all.put(r, some(dirs, held)));
    var exports =
        ranks.flatMap(r -> dirs.flatMap(d -> ranks.remove(r).map(q -> new Rules.Wish(r, d, q))));
    return Shape.plain(ranks.size(), parent, roots, holds, TreeSet.ofAll(exports));
  }

  /// Draws the parent of the next directory. `dirs` begins with the root and the first directory.
  private Dir parentOfNext(Vector<Dir> dirs) {
    boolean belowFirst =
        switch (style) {
          case NESTED, DENSE -> dirs.size() == 2;
          case BROAD -> dirs.size() > 1 && chance(0.8);
          case DEEP, MIXED -> false;
        };
    return belowFirst ? dirs.get(1) : any(dirs);
  }

  /// Draws the steps that empty none, about half, or all of the directories without children.
  private Vector<Event> emptyLeaves(Shape shape) {
    var leaves = dirs(shape).removeAll(shape.parent().values());
    return some(leaves, oneOf(0, 50, 100, 100) / 100.0)
        .toVector()
        .map(d -> new Event.EmptyDir(shape.ownerAtStart(d), d));
  }

  private static Vector<Dir> dirs(Shape shape) {
    return shape.parent().keySet().remove(Dir.ROOT).toVector();
  }

  private Shape withClient(Shape shape, Client client) {
    var r = any(ranks);
    var replicas = shape.holds().get(r).get().filter(d -> !shape.ownerAtStart(d).equals(r));
    var holding =
        new Shape.Holding(
            some(dirs(shape), 0.3).add(any(dirs(shape))),
            some(ranks, 0.3),
            replicas.isEmpty() ? TreeMap.empty() : TreeMap.of(r, replicas));
    return shape.withClients(shape.clients().put(client, holding));
  }

  private Shape withFeatures(Shape shape) {
    var dirs = dirs(shape);
    var links = ranks.flatMap(r -> ranks.remove(r).map(q -> new Shape.Link(r, q)));
    var requests =
        ranks.flatMap(r -> dirs.flatMap(d -> dirs.remove(d).map(x -> new Rules.Request(r, d, x))));
    var sizes =
        new Shape.Sizing(shape.parent().mapValues(_ -> 1801), oneOf(1500, 3000), TreeSet.of(7000));
    var settings =
        Settings.NONE
            .withExportPins(chance(0.15) ? TreeMap.of(any(dirs), any(ranks)) : TreeMap.empty())
            .withThrashExports(chance(0.1))
            .withStaleFreezes(chance(0.9))
            .withLaggy(chance(0.15))
            .withRenames(chance(0.15))
            .withUnanswered(some(dirs, 0.05));
    return (chance(style == Style.BROAD ? 0.75 : 0.25) ? shape.withSizing(sizes) : shape)
        .withCaps(some(dirs, chance(0.15) ? 0.6 : 0))
        .withUntargeted(some(links, chance(0.1) ? 0.3 : 0))
        .withUncommitted(some(dirs, chance(0.1) ? 0.5 : 0).removeAll(shape.owner().keySet()))
        .withRequests(some(requests, 0.5))
        .withSettings(settings);
  }

  private Budget budget() {
    var budget = Budget.NONE;
    int percent = style == Style.MIXED ? oneOf(5, 20, 40) : 5;
    for (var kind : some(Vector.of(Kind.values()), percent / 100.0)) {
      budget = budget.with(kind, random.nextInt(1, 7));
    }
    int failures =
        switch (style) {
          case DEEP, DENSE -> oneOf(2, 3, 4);
          case NESTED -> oneOf(0, 1, 2, 3);
          case MIXED, BROAD -> oneOf(0, 0, 1, 2, 3, 5);
        };
    int stops = style == Style.MIXED ? oneOf(0, 0, 0, 1, 2, 3) : oneOf(0, 0, 1);
    boolean deep = style == Style.DEEP;
    return budget
        .with(Kind.EXPORTS, deep ? oneOf(2, 3, 4) : random.nextInt(4, 15))
        .with(Kind.TRIMS, deep ? oneOf(0, 0, 4) : oneOf(0, 8))
        .with(Kind.LOOKUPS, deep ? budget.lookups() : oneOf(0, 0, 8))
        .with(Kind.EMPTIES, budget.empties() + opening.size())
        .with(Kind.FAILURES, failures)
        // A read-only rank may respawn.
        .with(Kind.STANDBYS, deep ? failures : failures + budget.errors())
        .with(Kind.STOPS, stops)
        .with(Kind.DRAINS, deep ? 3 * stops : MANY_DRAINS)
        .with(Kind.RESTARTS, chance(0.7) ? stops : 0);
  }

  /// Draws a few exports and stops, and allows every rank to fail twice.
  private Budget denseBudget() {
    int stops = oneOf(0, 0, 1);
    return Budget.NONE
        .with(Kind.EXPORTS, oneOf(2, 3, 4))
        .with(Kind.TRIMS, oneOf(0, 0, 2))
        .with(Kind.LOOKUPS, oneOf(0, 0, 2))
        .with(Kind.FAILURES, 2 * ranks.size())
        .with(Kind.STANDBYS, 2 * ranks.size())
        .with(Kind.STOPS, stops)
        .with(Kind.DRAINS, MANY_DRAINS)
        .with(Kind.RESTARTS, stops);
  }

  private boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  /// Draws one of the numbers. A number that is listed several times is that much more likely.
  private int oneOf(int... numbers) {
    return numbers[random.nextInt(numbers.length)];
  }

  private <T> T any(Vector<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /// Draws a subset, which has each element with the given probability.
  private <T extends Comparable<T>> TreeSet<T> some(Vector<T> all, double probability) {
    return TreeSet.ofAll(all.filter(_ -> chance(probability)));
  }
}
