package tern.kernel.cluster;

import io.vavr.collection.TreeSet;
import tern.kernel.KillPoint;
import tern.kernel.Repair;
import tern.kernel.Rules;
import tern.kernel.cache.Tree;

/// The constants of a model: one bounded configuration of the protocol.
///
/// TLA+: the constants of module `State`. Those named `Max...` are in `bounds`.
///
/// @param shape the directory tree, the ranks that first own its subtrees, and the possible
///   exports; the spec selects a shape by its name
/// @param bounds how often each optional action may happen
/// @param rules the constants that a rank's step needs, including the repairs
public record Model(Shape shape, Budget bounds, Rules rules) {

  /// Creates a model without kill points.
  public static Model of(Shape shape, Budget bounds, TreeSet<Repair> repairs) {
    return of(shape, TreeSet.empty(), bounds, repairs);
  }

  /// Creates a model of Ceph Nautilus, and derives its [Rules].
  public static Model of(
      Shape shape, TreeSet<KillPoint> kills, Budget bounds, TreeSet<Repair> repairs) {
    var rules =
        new Rules(
            Tree.of(shape.parent()),
            shape.exports(),
            shape.caps(),
            TreeSet.ofAll(shape.clients().keySet()),
            shape.sizing().size(),
            shape.sizing().resizes().add(shape.sizing().maxSize()),
            shape.requests(),
            shape.settings(),
            InitialState.firstMap(shape),
            kills,
            repairs,
            /* reef= */ false);
    return new Model(shape, bounds, rules);
  }

  /// Returns a copy whose bounds are `other`.
  public Model within(Budget other) {
    return of(shape, kills(), other, repairs()).withReef(reef());
  }

  /// Returns a copy in which exactly the repairs in `other` are enabled.
  public Model repairedBy(TreeSet<Repair> other) {
    return of(shape, kills(), bounds, other).withReef(reef());
  }

  /// Returns a copy in which exactly the kill points in `other` are enabled.
  public Model killingAt(TreeSet<KillPoint> other) {
    return of(shape, other, bounds, repairs()).withReef(reef());
  }

  /// Returns a copy that models Ceph Reef if `reef` is true, and otherwise Ceph Nautilus.
  public Model withReef(boolean reef) {
    return new Model(shape, bounds, rules.withReef(reef));
  }

  /// Whether this is a model of Ceph Reef. TLA+: `Reef`.
  public boolean reef() {
    return rules.reef();
  }

  /// Returns the kill points at which a rank crashes. TLA+: `KillExportAt`, `KillImportAt`.
  public TreeSet<KillPoint> kills() {
    return rules.kills();
  }

  /// Returns the enabled repairs. TLA+: `Repairs`.
  public TreeSet<Repair> repairs() {
    return rules.repairs();
  }
}
