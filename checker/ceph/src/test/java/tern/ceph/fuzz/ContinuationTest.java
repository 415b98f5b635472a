package tern.ceph.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.format.TraceFile;
import tern.kernel.Event;
import tern.kernel.Repair;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.testing.Sharded;

/// Continues every stored counterexample under the repaired protocol, with larger budgets and any
/// export allowed, since a bug's siblings lie near its trace. For a long run, set
/// `-Dcontinuation.tries=COUNT` and `-Dcontinuation.seed=SEED`.
final class ContinuationTest {
  private static final int TRIES = Integer.getInteger("continuation.tries", 4);
  private static final long SEED = Long.getLong("continuation.seed", 1);

  static Stream<Path> traces() {
    return Stream.of(StoredTraces.findings(), StoredTraces.repaired(), StoredTraces.open())
        .flatMap(List::stream);
  }

  @ParameterizedTest
  @MethodSource("traces")
  @Tag("exhaustive")
  @Sharded(3)
  void aContinuedTraceViolatesNothingButItsOwnOpenViolation(Path file) {
    var found = continued(file, TRIES);
    if (StoredTraces.open().contains(file)) {
      found.remove(StoredTraces.violated(file));
    }
    assertEquals(Map.of(), found, file.toString());
  }

  @Test
  @Tag("exhaustive")
  void withoutItsRepairALateDenialLeadsToAFrozenSubtree() {
    var file = StoredTraces.TESTS.resolve("repaired/late-denial.ndjson");
    var found = continued(file, 40, Repair.ReadmitClient, Repair.InviteClient).keySet();
    assertTrue(found.contains("RestInv"), found.toString());
  }

  /// Returns the budgets and the steps of each violation that walks from a trace find. The first
  /// try follows the whole trace, and the others leave out up to a third.
  private static Map<String, String> continued(Path file, int tries, Repair... without) {
    var trace = TraceFile.read(file);
    var events =
        trace.steps().stream()
            .flatMap(step -> Stream.ofNullable(step.call()))
            .flatMap(call -> Actions.event(call).stream())
            .toList();
    var original = StoredTraces.model(trace.head(), without);
    var random = new SplittableRandom(SEED);
    var found = new TreeMap<String, String>();
    for (int i = 0; i < tries; i++) {
      var model = LargerModels.of(original, random);
      var prefix = new LazyWalk(model, Cluster.initial(model), random);
      int length = events.size() - (i == 0 ? 0 : random.nextInt(events.size() / 3 + 1));
      events.subList(0, length).forEach(prefix::take); // skips the steps that a repair forbids
      var search = new WideSearch(model, prefix.state(), random.nextLong(), Long.MAX_VALUE);
      for (var violation : search.walk(2, 200).violations()) {
        var steps = Stream.concat(prefix.events().stream(), violation.events().stream());
        found.putIfAbsent(violation.name(), describe(model, steps));
      }
    }
    return found;
  }

  private static String describe(Model model, Stream<Event> steps) {
    return "Reef=%s, %s: %s"
        .formatted(model.reef(), model.bounds(), steps.map(Actions::call).toList());
  }
}
