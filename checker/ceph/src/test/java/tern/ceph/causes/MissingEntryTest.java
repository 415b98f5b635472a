package tern.ceph.causes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.TreeMap;
import io.vavr.control.Try;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.ceph.causes.Walks.Move;
import tern.kernel.Event;
import tern.kernel.Mds;
import tern.kernel.MdsMap;
import tern.kernel.Repair;
import tern.kernel.client.ClientState;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;

/// Looks for a lookup that assumes a relation between two tables which no invariant states. Before
/// each step of a random walk, the test removes one entry from a table of the acting rank or
/// client. If the step then throws, an invariant must be false in that state.
final class MissingEntryTest {
  private static final long STEPS = Long.getLong("missing.steps", 8_000);

  /// A value without one entry of the table at `path`.
  private record Damaged(String path, Object value) {}

  private final Set<String> stated = new TreeSet<>();
  private final Set<String> unstated = new TreeSet<>();

  @Test
  @Tag("exhaustive")
  void aStepThrowsOnlyInAStateThatViolatesAnInvariant() {
    var random = new SplittableRandom(Long.getLong("missing.seed", 1));
    var repaired = new Walks(random, List.of());
    var unrepaired = new Walks(random, List.of(Repair.values()));
    for (long steps = 0; steps < STEPS; ) {
      var sample = (random.nextBoolean() ? repaired : unrepaired).next(1);
      var moves = sample.walks().getFirst();
      moves.forEach(move -> tryWithoutEachEntry(sample.model(), move));
      steps += moves.size();
    }
    assertEquals(Set.of(), unstated);
    assertTrue(stated.size() > 10, stated.toString());
  }

  private void tryWithoutEachEntry(Model model, Move move) {
    var state = move.before();
    if (move.event() instanceof Event.AtRank at) {
      for (var it : withoutOneEntry("mds", state.rank(at.r()))) {
        take(model, state.withMds(state.mds().put(at.r(), (Mds) it.value)), at, it.path);
      }
    } else if (move.event() instanceof Event.AtClient at) {
      for (var it : withoutOneEntry("client", state.clients().get(at.c()).get())) {
        var clients = state.clients().put(at.c(), (ClientState) it.value);
        take(model, state.withClients(clients), at, it.path);
      }
    }
  }

  private void take(Model model, Cluster state, Event event, String path) {
    if (Try.of(() -> state.apply(model, event)).isFailure()) {
      var lookups = violatesAnInvariant(model, state) ? stated : unstated;
      lookups.add(path + " in " + event.getClass().getSimpleName());
    }
  }

  /// Whether an invariant is false. One that throws for the missing entry does not count.
  private static boolean violatesAnInvariant(Model model, Cluster state) {
    return Invariants.mustHold()
        .filter(it -> it.kind() == Property.Kind.INV)
        .exists(it -> Try.of(() -> it.holds(model, state)).contains(false));
  }

  /// Returns each copy of `value` that lacks one entry of a table. A rank's map stays whole.
  private static List<Damaged> withoutOneEntry(String path, @Nullable Object value) {
    return switch (value) {
      case TreeMap<?, ?> table -> ofTable(path, TreeMap.narrow(table));
      case Record record when !(record instanceof MdsMap) -> ofRecord(path, record);
      case null, default -> List.of();
    };
  }

  private static List<Damaged> ofTable(String path, TreeMap<Object, Object> table) {
    var all = new ArrayList<Damaged>();
    for (var entry : table) {
      all.add(new Damaged(path, table.remove(entry._1)));
      for (var it : withoutOneEntry(path + "[]", entry._2)) {
        all.add(new Damaged(it.path, table.put(entry._1, it.value)));
      }
    }
    return all;
  }

  private static List<Damaged> ofRecord(String path, Record record) {
    var all = new ArrayList<Damaged>();
    var parts = Records.parts(record.getClass());
    var fields = parts.components().stream().map(it -> it.accessor().apply(record)).toArray();
    for (int i = 0; i < fields.length; i++) {
      for (var it : withoutOneEntry(path + "." + parts.components().get(i).name(), fields[i])) {
        var changed = fields.clone();
        changed[i] = it.value;
        all.add(new Damaged(it.path, parts.constructor().apply(changed)));
      }
    }
    return all;
  }
}
