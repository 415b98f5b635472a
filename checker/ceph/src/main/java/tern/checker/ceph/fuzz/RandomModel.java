package tern.checker.ceph.fuzz;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.SortedMap;
import java.util.SplittableRandom;
import tern.checker.ceph.codec.ModelCodec;
import tern.kernel.Dir;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.Settings;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shape;
import tern.kernel.session.Client;

/// A model with a random tree, placement, settings and budgets, for swarm testing. Most models
/// combine many features. A *deep* one has few features, and two to four failures.
public final class RandomModel {
  /// The model file to which the [#constants] apply.
  public static final String BASE = "handover";

  private final SplittableRandom random;
  private final boolean deep;
  private final Vector<Rank> ranks;
  private final Model model;

  /// Draws the model that belongs to a seed.
  public RandomModel(long seed) {
    random = new SplittableRandom(seed);
    deep = chance(0.25);
    ranks = Vector.range(0, deep ? oneOf(3, 3, 3, 4) : oneOf(2, 3, 3, 3, 4)).map(Rank::new);
    var shape = tree(deep ? oneOf(1, 1, 2) : oneOf(1, 1, 2, 2, 3, 4));
    for (int client = deep ? oneOf(0, 0, 0, 1) : oneOf(0, 0, 0, 1, 2, 3); client > 0; client--) {
      shape = withClient(shape, new Client("c" + client));
    }
    model = Model.of(deep ? shape : withFeatures(shape), budget(), TreeSet.empty());
  }

  /// Returns the topology and the budgets, as values of `--set` for the model [#BASE].
  public SortedMap<String, String> constants() {
    var constants = ModelCodec.topologyAndBounds(model);
    // The base model enables these events.
    Vector.of("MaxPins", "MaxLocks", "MaxWaiters").forEach(it -> constants.putIfAbsent(it, "0"));
    return constants;
  }

  /// Returns the number of events for which this model should be fuzzed.
  public long events() {
    return deep ? 100_000 : 5_000;
  }

  /// Draws directories with their owners and replicas. Every export is allowed.
  private Shape tree(int size) {
    var parent = TreeMap.of(Dir.ROOT, Dir.NONE);
    var owners = TreeMap.of(Dir.ROOT, Rank.ROOT);
    var roots = owners;
    for (int i = 0; i < size; i++) {
      var above = any(parent.keySet().toVector());
      var d = new Dir((above.equals(Dir.ROOT) ? "" : above.path()) + "/" + (char) ('a' + i));
      var inherited = owners.get(above).get();
      var owner = chance(0.6) ? any(ranks) : inherited;
      parent = parent.put(d, above);
      owners = owners.put(d, owner);
      roots = owner.equals(inherited) ? roots : roots.put(d, owner);
    }
    var dirs = parent.keySet().remove(Dir.ROOT).toVector();
    var holds =
        ranks.foldLeft(
            TreeMap.<Rank, TreeSet<Dir>>empty(), (all, r) -> all.put(r, some(dirs, 0.3)));
    var exports =
        ranks.flatMap(r -> dirs.flatMap(d -> ranks.remove(r).map(q -> new Rules.Wish(r, d, q))));
    return Shape.plain(ranks.size(), parent, roots, holds, TreeSet.ofAll(exports));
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
    return (chance(0.25) ? shape.withSizing(sizes) : shape)
        .withCaps(some(dirs, chance(0.15) ? 0.6 : 0))
        .withUntargeted(some(links, chance(0.1) ? 0.3 : 0))
        .withUncommitted(some(dirs, chance(0.1) ? 0.5 : 0).removeAll(shape.owner().keySet()))
        .withRequests(some(requests, 0.5))
        .withSettings(settings);
  }

  private Budget budget() {
    var budget = Budget.NONE;
    for (var kind : some(Vector.of(Kind.values()), (deep ? 5 : oneOf(5, 20, 40)) / 100.0)) {
      budget = budget.with(kind, random.nextInt(1, 7));
    }
    int failures = deep ? oneOf(2, 3, 4) : oneOf(0, 0, 1, 2, 3, 5);
    int stops = deep ? oneOf(0, 0, 1) : oneOf(0, 0, 0, 1, 2, 3);
    return budget
        .with(Kind.EXPORTS, deep ? oneOf(2, 3, 4) : random.nextInt(4, 15))
        .with(Kind.TRIMS, oneOf(0, 0, 4))
        .with(Kind.FAILURES, failures)
        .with(Kind.STANDBYS, failures)
        .with(Kind.STOPS, stops)
        .with(Kind.DRAINS, 3 * stops)
        .with(Kind.RESTARTS, chance(0.7) ? stops : 0);
  }

  private boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  private int oneOf(int... numbers) {
    return numbers[random.nextInt(numbers.length)];
  }

  private <T> T any(Vector<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private <T extends Comparable<T>> TreeSet<T> some(Vector<T> all, double probability) {
    return TreeSet.ofAll(all.filter(_ -> chance(probability)));
  }
}
