package tern.kernel.invariant;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.invariant.Broken.A;
import static tern.kernel.invariant.Broken.edit;
import static tern.kernel.invariant.Broken.rank;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import tern.kernel.Mds;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shapes;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.session.Client;

/// Tests which steps `ExportSucceedsProp` and `BlacklistProp` allow.
final class StepPropertiesTest {
  private static final Property SUCCEEDS = Invariants.named("ExportSucceedsProp");
  private static final Model MODEL = Model.of(Shapes.named("client"), Budget.NONE, TreeSet.empty());
  private static final Cluster START = Cluster.initial(MODEL);
  private static final TreeSet<Client> C1 = TreeSet.of(new Client("c1"));
  private static final TreeSet<Client> NOBODY = TreeSet.empty();
  private static final Export.Freezing FREEZING =
      new Export.Freezing(rank(1), 1, TreeSet.empty(), /* remoteWaiters= */ false);
  private static final Export PREPPING =
      new Export.Prepping(rank(1), 1, TreeSet.empty(), TreeSet.empty(), TreeSet.empty());

  private static final Cluster ACCEPTED =
      edit(exporting(PREPPING), 1, m -> m.withImport(A, new Import.Discovered(rank(0), 1)));

  private static Cluster exporting(Export export) {
    return edit(START, 0, m -> m.withLastTid(1).withExport(A, export));
  }

  private static boolean mayCancel(Model model, Cluster before) {
    return SUCCEEDS.allows(model, before, edit(before, 0, m -> m.withExports(TreeMap.empty())));
  }

  @Test
  void anUndisturbedExportMayAdvanceButNotBeCancelled() {
    assertTrue(SUCCEEDS.allows(MODEL, exporting(FREEZING), exporting(PREPPING)));
    assertFalse(mayCancel(MODEL, exporting(FREEZING)));
    assertFalse(mayCancel(MODEL, ACCEPTED));
  }

  @Test
  void aDisturbedExportMayBeCancelled() {
    List<UnaryOperator<Mds>> disturbances =
        List.of(
            m -> m.withLastTid(1),
            m -> m.withReadonly(true),
            m -> m.withLocked(TreeMap.of(A, false)));
    disturbances.forEach(it -> assertTrue(mayCancel(MODEL, edit(exporting(FREEZING), 1, it))));
    assertTrue(mayCancel(MODEL, exporting(FREEZING.withRemoteWaiters(true))));
  }

  @Test
  void anImporterRefusesOnlyIfSomethingInterferesAndTheExporterMayThenCancel() {
    var refused = exporting(PREPPING);
    UnaryOperator<Mds> locked = m -> m.withLocked(TreeMap.of(A, false));
    assertFalse(SUCCEEDS.allows(MODEL, ACCEPTED, refused));
    assertTrue(SUCCEEDS.allows(MODEL, edit(ACCEPTED, 1, locked), edit(refused, 1, locked)));
    assertTrue(mayCancel(MODEL, refused));
  }

  private static boolean allows(BlacklistView before, BlacklistView after) {
    return BlacklistView.blacklistProp(
        MODEL, TreeMap.of(rank(0), before), TreeMap.of(rank(0), after));
  }

  @Test
  void aRankLosesItsBlacklistOnlyWhenItHalts() {
    var listed = new BlacklistView(1, /* halted= */ false, C1, NOBODY, NOBODY);
    assertFalse(allows(listed, new BlacklistView(1, /* halted= */ false, NOBODY, NOBODY, NOBODY)));
    assertTrue(allows(listed, new BlacklistView(1, /* halted= */ true, NOBODY, NOBODY, NOBODY)));
  }

  @Test
  void onlyTheSessionOfAStaleOrBlacklistedClientIsKilled() {
    var open = new BlacklistView(1, /* halted= */ false, NOBODY, NOBODY, NOBODY);
    var killing = new BlacklistView(1, /* halted= */ false, NOBODY, NOBODY, C1);
    assertFalse(allows(open, killing));
    assertTrue(allows(open, new BlacklistView(1, /* halted= */ false, C1, NOBODY, C1)));
    assertTrue(allows(new BlacklistView(1, /* halted= */ false, NOBODY, C1, NOBODY), killing));
  }
}
