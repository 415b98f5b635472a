package tern.ceph.causes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static tern.ceph.codec.SmallModel.SPEC;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.ceph.causes.Walks.Move;
import tern.ceph.findings.Findings;
import tern.ceph.findings.ReplayedFinding;
import tern.ceph.trace.describe.Actions;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.QuietInvariants;
import tern.kernel.invariant.RestInvariants;
import tern.testing.TestSeed;

/// Tests the two tables of what may outlive a migration or a recovery under `sound`: `fields.tsv`
/// and `messages.tsv`. Also tests the [WaitReasons]. `-Dcensus.steps=COUNT` sets the number of
/// random steps.
class CensusTest {
  private static final boolean EXHAUSTIVE = System.getProperty("excludedGroups", "").isEmpty();
  private static final long STEPS = Long.getLong("census.steps", EXHAUSTIVE ? 60_000 : 3_000);
  private static final int WALKS_OF_MODEL = 4;
  private static final Table FIELDS = Table.read("fields.tsv");
  private static final Table MESSAGES = Table.read("messages.tsv");

  @Test
  void everyFieldHasAStatedValueAtRest() {
    assertEquals(RestValues.fields(FIELDS), FIELDS.rows().keySet());
  }

  @Test
  void everyTypeOfMessageHasAReasonWhyItIsHarmlessWhenLate() {
    assertEquals(Delays.types(), MESSAGES.rows().keySet());
  }

  @Test
  @Tag("larger-when-exhaustive")
  void randomRunsAgreeWithTheTables() {
    var walks = new Walks(new SplittableRandom(TestSeed.VALUE), List.of());
    for (long left = STEPS; left > 0; ) {
      var sample = walks.next(WALKS_OF_MODEL);
      for (var walk : sample.walks()) {
        assertAgrees(sample.model(), walk);
        left -= walk.size();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "renewed-lookup, Mds.waiting has Waiter at rest",
    "late-notify, Message.MExportDirNotify takes effect after a migration",
    "forgotten-holder, loose MExportDirNotify",
    "late-prep, loose MExportDirPrep",
    "late-cancel, loose MExportDirCancel",
    "nested-expire-abort, loose MCacheExpire",
    "released-export, nothing would end the wait of FlushUnconnected",
    "old-flush-ack, nothing would end the wait of FlushUnconnected",
    "kept-cap, nothing would end the wait of AwaitImportedSessions",
    "kept-cap, nothing would end the wait of AwaitCapExports",
    "stopped-exporter, nothing would end the wait of AwaitMigrations",
    "unanswered-rejoin, nothing would end the wait of AwaitRejoinAck",
    "warned-stopped, nothing would end the wait of WarnAllHolders",
  })
  @Tag("exhaustive")
  void theTraceOfAFindingShowsItsCause(String name, String fault) {
    var finding = Findings.of(SPEC).named(name);
    var model = ReplayedFinding.model(SPEC, finding);
    var walk = new ArrayList<Move>();
    var state = Cluster.initial(model);
    for (var step : ReplayedFinding.read(SPEC.resolve("findings"), finding, model).steps()) {
      var next = ((Cluster.Outcome.Happened) state.apply(model, step.event())).next();
      walk.add(new Move(state, step.event(), next));
      state = next;
    }
    var faults = faults(model, walk);
    assertTrue(faults.contains(fault), faults.toString());
  }

  /// Names the faults and the seed first, since a log may cut off the long model and walk.
  static void assertAgrees(Model model, List<Move> walk) {
    var faults = faults(model, walk);
    if (!faults.isEmpty()) {
      var steps = walk.stream().map(move -> Actions.call(move.event())).toList();
      fail("%s with %s%n%s%n%s".formatted(faults, TestSeed.OPTION, model, steps));
    }
  }

  /// Returns what a walk shows against the tables.
  private static Set<String> faults(Model model, List<Move> walk) {
    var faults = new TreeSet<String>();
    for (int i = 0; i < walk.size() && walk.get(i).after().isAlive(); i++) {
      var state = walk.get(i).after();
      LooseMessages.of(state).forEach(it -> faults.add("loose " + it.getClass().getSimpleName()));
      WaitReasons.missing(state).forEach(it -> faults.add("nothing would end the wait of " + it));
      Delays.ofLast(model.rules().tree(), walk.subList(0, i + 1)).stream()
          .filter(it -> !MESSAGES.allows(it))
          .forEach(it -> faults.add(it.row() + " takes effect after a " + it.value()));
      if (QuietInvariants.isQuiet(state) && !RestInvariants.owes(model, state)) {
        RestValues.of(state).stream()
            .filter(it -> !FIELDS.allows(it))
            .forEach(it -> faults.add(it.row() + " has " + it.value() + " at rest"));
      }
    }
    return faults;
  }
}
