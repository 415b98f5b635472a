package tern.ceph.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.checker.explore.ClusterSystem;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.kernel.Repair;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Model;
import tern.testing.TestSeed;

/// Explores the small models under the repaired protocol, each with one budget raised by one. A run
/// takes a random shard of the cases; `-Dneighbours.shards=1` takes all, and `-Dneighbours.shard=K`
/// chooses one.
final class NeighboursTest {
  private static final int SHARDS = Integer.getInteger("neighbours.shards", 128);
  private static final int SMALL = 12_000;
  private static final Limits LIMITS = new Limits(100_000, Limits.NONE.time());
  private static final Set<Kind> OF_CLIENTS =
      EnumSet.of(Kind.GONE, Kind.RESETS, Kind.GATHERS, Kind.UNMOUNTS, Kind.BLACKLISTS);

  record Neighbour(String name, Kind raised) {
    /// Returns the model with the larger budget. A further failure comes with a standby.
    Model model() {
      var model = sound(name);
      var budget = model.bounds().with(raised, model.bounds().left(raised) + 1);
      return model.within(
          raised == Kind.FAILURES ? budget.with(Kind.STANDBYS, budget.standbys() + 1) : budget);
    }
  }

  private static Model sound(String name) {
    return ModelFile.find(StoredTraces.MODELS, name).model(Protocol.SOUND);
  }

  static Stream<Neighbour> shard() {
    var all = new ArrayList<Neighbour>();
    for (var entry : Manifest.read(StoredTraces.MODELS.resolve("manifest.json")).models()) {
      if (Objects.requireNonNull(entry.protocols().get(Protocol.SOUND)).distinct() <= SMALL) {
        boolean hasClients = !sound(entry.name()).shape().clients().isEmpty();
        Stream.of(Kind.values())
            .filter(kind -> kind != Kind.STANDBYS && (hasClients || !OF_CLIENTS.contains(kind)))
            .forEach(kind -> all.add(new Neighbour(entry.name(), kind)));
      }
    }
    int first = Integer.getInteger("neighbours.shard", TestSeed.shard(SHARDS));
    return IntStream.iterate(first, i -> i < all.size(), i -> i + SHARDS).mapToObj(all::get);
  }

  @ParameterizedTest
  @MethodSource("shard")
  @Tag("exhaustive")
  void aNeighbourViolatesNothing(Neighbour neighbour) {
    assertEquals(Set.of(), violations(neighbour.model()), neighbour.toString());
  }

  @Test
  @Tag("exhaustive")
  void withoutItsRepairAStopLeadsToADeniedReconnect() {
    var model = new Neighbour("client-known-recovers", Kind.STOPS).model();
    var found = violations(model.repairedBy(model.repairs().remove(Repair.ReadmitClient)));
    assertTrue(found.containsAll(List.of("SessionOpensInv", "EvictionInv")), found.toString());
  }

  private static Set<String> violations(Model model) {
    var graph =
        new Explorer(1)
            .explore(
                new ClusterSystem(model),
                ClusterTarget.properties(model),
                LIMITS,
                ExploreProgress.NONE);
    var found = new TreeSet<>(graph.failures().keySet());
    graph.verdicts().stream().filter(it -> !it.holds()).forEach(it -> found.add(it.name()));
    return found;
  }
}
