package tern.ceph.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vavr.collection.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;

/// Tests that the default replay compares spec and kernel on a step of each repair from
/// `KeepOwnSubtrees` on. Several of these change none of the models that `tern check` compares.
final class RepairPathsTest {
  @Test
  @Tag("exhaustive")
  void eachRepairChangesAStepOfAStoredPath() {
    var missing = TreeSet.of(Repair.values()).dropUntil(Repair.KeepOwnSubtrees::equals);
    for (var path : PathFile.corpus()) {
      missing = missing.removeAll(effective(path, missing));
    }
    assertEquals(TreeSet.empty(), missing, "Add a path through each of these repairs.");
  }

  /// Returns the candidates without which a step of the path has another outcome.
  private static TreeSet<Repair> effective(ReplayPath path, TreeSet<Repair> candidates) {
    var model = path.model().kernel();
    var without =
        candidates
            .retainAll(model.repairs())
            .toSortedMap(it -> it, it -> model.repairedBy(model.repairs().remove(it)));
    var found = TreeSet.<Repair>empty();
    var state = Cluster.initial(model);
    for (var event : path.steps()) {
      var before = state;
      var outcome = before.apply(model, event);
      found =
          found.addAll(
              without.filterValues(it -> !before.apply(it, event).equals(outcome)).keySet());
      state = ((Cluster.Outcome.Happened) outcome).next();
    }
    return found;
  }
}
