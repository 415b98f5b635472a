package tern.engine.explore;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.ceph.codec.ModelCodec;
import tern.ceph.codec.SmallModel;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.ModelFile;
import tern.checker.explore.ClusterEncoding;
import tern.checker.explore.ClusterSystem;
import tern.engine.moves.TransitionCache;
import tern.engine.store.CheckpointFile;
import tern.engine.store.ObjectSizes;
import tern.engine.store.PairTable;
import tern.engine.system.OnException;

/// Explores one of Ceph's models with tables whose segments are small.
class SmallSegmentsTest {
  private static final String MODEL = "attempts-all";
  private static final Path MODELS = SmallModel.SPEC.resolve("models");
  private static final int SEGMENT = 1024;

  @TempDir private Path directory = Path.of("");

  private static StateGraph<?, ?> explore(int segment, int threads, @Nullable CheckpointFile file) {
    var model =
        ModelCodec.decode(ModelFile.find(MODELS, MODEL).changed(List.of(), List.of()).constants());
    var cache = TransitionCache.byNode(new ClusterSystem(model), OnException.RETHROW);
    cache.tree.useSegmentsOf(segment);
    var checkpoints =
        file == null
            ? null
            : new Checkpoints<>(file, new ClusterEncoding(), Duration.ofDays(1), Assertions::fail);
    return new Explorer(threads)
        .runOnce(
            cache,
            SearchTask.exhaustive(List.of(), Limits.NONE, ExploreProgress.NONE, checkpoints));
  }

  private static void assertHasTheManifestsCounts(StateGraph<?, ?> graph) {
    var entry = Manifest.read(MODELS.resolve("manifest.json")).entry(MODEL).orElseThrow();
    var expected = requireNonNull(entry.protocols().get(Manifest.Protocol.SEED));
    assertTrue(graph.complete());
    assertEquals(expected.distinct(), graph.size());
    assertEquals(expected.transitions(), graph.transitions());
    assertEquals(expected.depth(), graph.depth());
    assertEquals(32 * ObjectSizes.array(SEGMENT, Integer.BYTES), graph.footprints().get(1).bytes());
  }

  private static List<Integer> parents(StateGraph<?, ?> graph) {
    return IntStream.range(0, graph.size()).mapToObj(graph::parent).toList();
  }

  @Test
  @Tag("exhaustive")
  void aSearchAcrossSegmentsHasTheManifestsCountsEvenIfResumedFromAFullTable() {
    var whole = explore(SEGMENT, 1, null);
    assertHasTheManifestsCounts(whole);

    var file = directory.resolve("checkpoint");
    int limit = new PairTable(SEGMENT / 2).limit();
    var full = explore(SEGMENT / 2, 4, CheckpointFile.create(file, new TreeMap<>()));
    assertEquals(Optional.of(Stop.STATES), full.stopped());
    assertTrue(full.size() > limit && full.size() < limit + 20, () -> full.size() + " states");

    var resumed = explore(SEGMENT, 4, CheckpointFile.open(file));
    assertEquals(full.size(), resumed.resumed());
    assertHasTheManifestsCounts(resumed);
    assertEquals(parents(whole), parents(resumed));
  }
}
