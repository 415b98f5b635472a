package tern.kernel.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.kernel.invariant.Broken.A;
import static tern.kernel.invariant.Broken.B;
import static tern.kernel.invariant.Broken.MODEL;
import static tern.kernel.invariant.Broken.START;
import static tern.kernel.invariant.Broken.rank;
import static tern.kernel.invariant.BrokenStep.forgets;
import static tern.kernel.invariant.BrokenStep.says;

import io.vavr.collection.TreeMap;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.cluster.Cluster;
import tern.kernel.journal.Replay.Standing;

/// Tests the owners that the durable journals name, and the transitions that may change them.
final class OwnershipTest {
  private static final Property PROP = Invariants.named("OwnershipProp");
  private static final Property ORDER = Invariants.named("HandoverProp");

  private static Rank ownerOfA(Cluster cluster) {
    return Ownership.ownerByJournal(MODEL, cluster.mds().mapValues(Mds::durable)).get(A).get();
  }

  @Test
  void initiallyEveryDirfragHasTheOwnerThatTheShapeNames() {
    assertEquals(
        TreeMap.of(Dir.ROOT, rank(0), A, rank(0), B, rank(2)),
        Ownership.ownerByJournal(MODEL, START.mds().mapValues(Mds::durable)));
    assertTrue(PROP.holds(MODEL, START));
  }

  @Test
  void anAmbiguousImportOwnsADirfragOnlyIfNoJournalOwnsIt() {
    var both = says(START, 1, A, Standing.AMBIGUOUS);
    assertEquals(rank(0), ownerOfA(both));
    assertEquals(rank(1), ownerOfA(forgets(both, 0, A)));
  }

  @Test
  void twoEqualClaimsNameNoOwner() {
    for (var standing : Standing.values()) {
      assertEquals(Rank.NONE, ownerOfA(says(says(START, 0, A, standing), 1, A, standing)));
    }
  }

  @Test
  void noBehaviourStartsWithoutAnOwner() {
    assertFalse(PROP.holds(MODEL, forgets(START, 0, A)));
  }

  @Test
  void aStepThatChangesNoOwnerIsAllowed() {
    assertTrue(PROP.allows(MODEL, START, START));
    assertTrue(PROP.allows(MODEL, START, says(START, 1, A, Standing.AMBIGUOUS)));
  }

  @Test
  void aStepMayHandOverFromOneRankToOneOther() {
    var both = says(says(START, 1, A, Standing.AMBIGUOUS), 1, Dir.ROOT, Standing.AMBIGUOUS);
    assertTrue(PROP.allows(MODEL, both, forgets(forgets(both, 0, A), 0, Dir.ROOT)));
  }

  @Test
  void aStepMayNotHandOverToTwoRanks() {
    var three = says(says(START, 1, A, Standing.AMBIGUOUS), 2, Dir.ROOT, Standing.AMBIGUOUS);
    assertFalse(PROP.allows(MODEL, three, forgets(forgets(three, 0, A), 0, Dir.ROOT)));
  }

  @Test
  void aStepMayNotHandOverFromTwoRanks() {
    var next =
        says(says(forgets(forgets(START, 0, A), 2, B), 1, A, Standing.OWNED), 1, B, Standing.OWNED);
    assertFalse(PROP.allows(MODEL, START, next));
  }

  @Test
  void aStepMayNotLoseADirfrag() {
    assertFalse(PROP.allows(MODEL, START, forgets(START, 0, A)));
    assertFalse(PROP.allows(MODEL, forgets(START, 0, A), START));
  }

  @Test
  void theEntriesOfAMigrationAreAllowedOnlyInTheirOrder() {
    var started = says(START, 1, A, Standing.AMBIGUOUS);
    var exported = forgets(started, 0, A);
    assertTrue(ORDER.holds(MODEL, START));
    assertTrue(ORDER.allows(MODEL, START, started));
    assertTrue(ORDER.allows(MODEL, started, START));
    assertTrue(ORDER.allows(MODEL, started, exported));
    assertTrue(ORDER.allows(MODEL, exported, says(exported, 1, A, Standing.OWNED)));

    assertFalse(ORDER.holds(MODEL, started));
    assertFalse(ORDER.allows(MODEL, START, exported));
    assertFalse(ORDER.allows(MODEL, START, says(START, 1, A, Standing.OWNED)));
    assertFalse(ORDER.allows(MODEL, started, says(started, 1, A, Standing.OWNED)));
    assertFalse(ORDER.allows(MODEL, exported, forgets(exported, 1, A)));
    assertFalse(ORDER.allows(MODEL, exported, says(exported, 2, A, Standing.AMBIGUOUS)));
  }

  @Test
  void anImportHasOneExporterAndAnExportOneCandidate() {
    var started = says(START, 1, A, Standing.AMBIGUOUS);
    assertFalse(ORDER.allows(MODEL, START, says(started, 1, B, Standing.AMBIGUOUS)));
    var two = says(started, 2, A, Standing.AMBIGUOUS);
    assertFalse(ORDER.allows(MODEL, two, forgets(two, 0, A)));
    assertFalse(PROP.allows(MODEL, two, forgets(two, 0, A)));
  }
}
