package tern.ceph.fuzz.generated;

import io.vavr.collection.TreeMap;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Check;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.kernel.invariant.QuietInvariants;

/// Checks the kernel's properties on [Slice]s of a large cluster. A property that fails on a slice
/// is checked again on the whole cluster, so slicing causes no false alarm. Each property is
/// reported once.
final class SliceChecker {
  private final Model model;
  private final List<Property> unviolated = Invariants.mustHold().toJavaList();
  private final Consumer<String> violated;

  SliceChecker(Model model, Consumer<String> violated) {
    this.model = model;
    this.violated = violated;
  }

  /// Checks the properties on the part of the cluster that one rank has recently changed. The check
  /// covers the rank's last step, and every directory for which the rank's state has changed since
  /// an earlier state, `since`.
  ///
  /// @param since an earlier state of the rank
  /// @param before the cluster before the rank's last step
  /// @param after the cluster after that step
  void checkChanges(Mds since, Cluster before, Cluster after) {
    var tree = model.rules().tree();
    var m = after.mds().get(since.rank()).get();
    var dirs = Slice.changed(since, m);
    dirs.addAll(Slice.migrating(tree, m));
    m.clientPins().forEach(dirs::add);
    m.locked().keysIterator().forEach(dirs::add);
    var slice = Slice.of(tree, dirs);
    var small = slice.cut(model);
    var ranks = slice.holders(after).put(m.rank(), m).mapValues(slice::cut);
    var cut = ranks.get(m.rank()).get();
    var earlier = withOnly(after, ranks.put(m.rank(), slice.cut(before.mds().get(m.rank()).get())));
    check(property ->
        switch (property.check()) {
          case Check.OfRank(var test) -> passes(() -> test.test(small, cut)) || test.test(model, m);
          case Check.OfRanks<?> _ ->
              passes(() -> property.holds(small, withOnly(after, ranks)))
                  || property.holds(model, after);
          default ->
              property.allows(small, earlier, withOnly(after, ranks))
                  || property.allows(model, before, after);
        });
  }

  /// Whether [#checkChanges] checks a property. The others read clients, or need a state at rest.
  static boolean checksChanges(Property property) {
    var check = property.check();
    return check instanceof Check.OfRank
        || check instanceof Check.OfRanks
        || check instanceof Check.OfSteps;
  }

  /// Checks every property of a state. Properties that compare ranks are checked on one top-level
  /// directory at a time.
  void checkWhole(Cluster cluster) {
    var tree = model.rules().tree();
    boolean quiet = QuietInvariants.isQuiet(cluster);
    for (var home : tree.parent().keysIterator().groupBy(Slice::home).values()) {
      var slice = Slice.of(tree, home);
      var small = slice.cut(model);
      var part = withOnly(cluster, slice.holders(cluster).mapValues(slice::cut));
      check(property ->
          !comparesRanks(property)
              || (!quiet && property.check() instanceof Check.WhenQuiet)
              || passes(() -> property.holds(small, part))
              || property.holds(model, cluster));
    }
    check(property ->
        comparesRanks(property)
            || property.kind() == Property.Kind.PROP
            || property.holds(model, cluster));
  }

  /// Checks that no work was left unfinished. Call this when the cluster has no more steps to take.
  void checkAtRest(Cluster cluster) {
    check(
        property -> !(property.check() instanceof Check.AtRest) || property.holds(model, cluster));
  }

  /// Whether a property compares ranks and reads no client, since a slice has no clients.
  private static boolean comparesRanks(Property property) {
    return property.check() instanceof Check.OfRanks
        || property.check() instanceof Check.WhenQuiet(Check.OfRanks<?> _);
  }

  private void check(Predicate<Property> holds) {
    for (var property : List.copyOf(unviolated)) {
      if (!holds.test(property)) {
        unviolated.remove(property);
        violated.accept(property.name());
      }
    }
  }

  /// Returns whether a test passes on a [Slice], a small part of the cluster. A test that throws
  /// because it looks up a directory outside the slice counts as failed. After any failure, the
  /// caller repeats the test on the whole cluster.
  private static boolean passes(BooleanSupplier test) {
    try {
      return test.getAsBoolean();
    } catch (NoSuchElementException | IllegalStateException _) {
      return false;
    }
  }

  /// Returns a cluster with only these ranks, no clients and no messages in flight.
  private static Cluster withOnly(Cluster cluster, TreeMap<Rank, Mds> ranks) {
    return new Cluster(
        ranks,
        TreeMap.empty(),
        TreeMap.empty(),
        cluster.monitor(),
        TreeMap.empty(),
        TreeMap.empty(),
        cluster.budget());
  }
}
