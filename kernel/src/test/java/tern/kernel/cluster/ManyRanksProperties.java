package tern.kernel.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.Fixture.A;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Rules.Wish;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property.Kind;

/// Walks an export among more ranks than any model that can be explored. All ranks except the
/// exporter and the importer are bystanders, and the monitor publishes one map that changes
/// nothing.
@PropertyDefaults(shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
final class ManyRanksProperties {
  private static final int MAX_RANKS = 20;

  @Property(tries = 100, seed = "2")
  @Tag("exhaustive")
  void anExportBetweenAnyTwoRanksEnds(@ForAll long seed) {
    var random = new Random(seed);
    int ranks = random.nextInt(3, MAX_RANKS + 1);
    int exporter = random.nextInt(ranks);
    int importer = (exporter + random.nextInt(1, ranks)) % ranks;
    walk(exportAmong(ranks, new Rank(exporter), new Rank(importer)), random);
  }

  /// In vavr 1.1.0, `TreeSet.intersect` corrupts the sets of bystanders of these two exports.
  @Property(tries = 20, seed = "1")
  void anExportWhoseBystandersVavrCannotIntersectEnds(@ForAll long seed) {
    var random = new Random(seed);
    walk(exportAmong(9, new Rank(3), new Rank(6)), random);
    walk(exportAmong(12, new Rank(0), new Rank(7)), random);
  }

  /// Takes random steps until none is left, and checks the last state.
  private static void walk(Model model, Random random) {
    int firstMap = random.nextInt(4 * model.shape().allRanks().size());
    var cluster = Cluster.initial(model);
    for (int step = 0; ; step++) {
      var next = successor(model, cluster, /* publishes= */ step >= firstMap, random);
      if (next.isEmpty()) {
        break;
      }
      cluster = next.get();
    }
    assertEquals(0, cluster.budget().exports(), "the export has begun");
    assertTrue(cluster.mds().values().forAll(m -> m.exports().isEmpty() && m.imports().isEmpty()));
    assertEquals(Vector.empty(), violated(model, cluster));
  }

  private static Model exportAmong(int count, Rank exporter, Rank importer) {
    var bystanders = TreeSet.range(0, count).map(Rank::new).remove(exporter).remove(importer);
    var owners = TreeMap.of(Dir.ROOT, Rank.ROOT);
    var shape =
        Shape.plain(
            count,
            TreeMap.of(Dir.ROOT, Dir.NONE, A, Dir.ROOT),
            exporter.equals(Rank.ROOT) ? owners : owners.put(A, exporter),
            TreeMap.ofAll(bystanders.toJavaStream(), r -> r, _ -> TreeSet.of(A)),
            TreeSet.of(new Wish(exporter, A, importer)));
    var bounds = Budget.NONE.with(Budget.Kind.EXPORTS, 1).with(Budget.Kind.EPOCHS, 1);
    return Model.of(shape, bounds, TreeSet.of(Repair.values()));
  }

  /// Returns the state after a random enabled event, if there is any.
  private static Optional<Cluster> successor(
      Model model, Cluster cluster, boolean publishes, Random random) {
    List<Event> events = new ArrayList<>(Enabled.candidates(model.rules(), cluster).asJava());
    Collections.shuffle(events, random);
    for (var event : events) {
      if ((publishes || !(event instanceof Event.AtMonitor))
          && cluster.apply(model, event) instanceof Cluster.Outcome.Happened(var next)) {
        return Optional.of(next);
      }
    }
    return Optional.empty();
  }

  private static Vector<String> violated(Model model, Cluster cluster) {
    return Invariants.all()
        .filter(it -> it.kind() == Kind.INV && !it.holds(model, cluster))
        .map(it -> it.name());
  }
}
