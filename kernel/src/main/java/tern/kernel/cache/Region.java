package tern.kernel.cache;

import io.vavr.Function3;
import io.vavr.Tuple;
import io.vavr.Tuple2;
import io.vavr.collection.List;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import tern.kernel.Dir;
import tern.kernel.Internal;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.Step;

/// A set of dirfrags from a rank's cache, each with its cache entry. The spec has a set of names
/// here; keeping the entries saves a second look-up for each dirfrag of a large subtree.
///
/// @param entries each dirfrag's name and cache entry
@Internal
public record Region(List<Tuple2<Dir, Dirfrag>> entries) {
  /// Returns the cached dirfrag `d` and all that inherit its authority, ordered by name. TLA+:
  /// `Region`.
  public static Region of(Tree tree, Mds m, Dir d) {
    return new Region(
        CacheWalk.region(tree, m, d, _ -> true).entries.sorted((a, b) -> a._1.compareTo(b._1)));
  }

  /// Returns the ranks that hold a replica of `d`, or of a dirfrag that inherits its authority.
  public static TreeSet<Rank> holders(Tree tree, Mds m, Dir d) {
    var holders = TreeSet.<Rank>empty();
    for (var entry : CacheWalk.region(tree, m, d, _ -> true).entries) {
      for (var replica : entry._2.replicas()) {
        holders = holders.add(replica._1);
      }
    }
    return holders;
  }

  /// Returns the names of the dirfrags.
  public TreeSet<Dir> names() {
    return entries.foldLeft(TreeSet.empty(), (all, entry) -> all.add(entry._1));
  }

  /// Returns the dirfrags whose cache entry passes a test.
  public Region filter(Predicate<Dirfrag> test) {
    return new Region(entries.filter(entry -> test.test(entry._2)));
  }

  /// Returns a map from each dirfrag's name to a value taken from its cache entry.
  public <V> TreeMap<Dir, V> toMap(Function<Dirfrag, V> value) {
    return entries.foldLeft(
        TreeMap.empty(Dir.ORDER), (all, entry) -> all.put(entry._1, value.apply(entry._2)));
  }

  /// Applies `next` to the step `t` once for each dirfrag of this region, and returns the resulting
  /// step.
  public Step fold(Step t, Function3<Step, Dir, Dirfrag, Step> next) {
    return entries.foldLeft(t, (x, entry) -> next.apply(x, entry._1, entry._2));
  }

  boolean forAll(Predicate<Dirfrag> test) {
    return entries.forAll(entry -> test.test(entry._2));
  }

  int authPins() {
    return entries.foldLeft(0, (sum, entry) -> sum + entry._2.authPins());
  }

  Region with(Dir d, Dirfrag f) {
    return new Region(entries.prepend(Tuple.of(d, f)));
  }
}
