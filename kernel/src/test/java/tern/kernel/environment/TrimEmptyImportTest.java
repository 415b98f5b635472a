package tern.kernel.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;
import static tern.kernel.Fixture.ROOT;
import static tern.kernel.Fixture.disabled;

import io.vavr.collection.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;
import tern.kernel.cache.DirAuth;
import tern.kernel.cache.Dirfrag.Flag;
import tern.kernel.exporting.Export;

final class TrimEmptyImportTest {
  private static final Event.AtRank TRIM = new Event.TrimEmptyImport(R1, A);

  /// Returns a scene in which rank 1 owns the empty directory /a, and rank 0 its inode.
  private static Fixture empty() {
    return Fixture.of("awayHome").then(new Event.EmptyDir(R1, A));
  }

  @Test
  void anEmptyImportIsExportedToTheOwnerOfItsInode() {
    var m = empty().then(TRIM).at(R1);
    assertEquals(R0, m.exportOf(A).peer());
    assertEquals(Export.Discovering.class, m.exportOf(A).getClass());
    assertEquals(true, empty().then(TRIM).rest().at(R0).dirfrag(A).auth());
  }

  private static void assertStays(UnaryOperator<Mds> change) {
    assertEquals(disabled("MayTrimEmptyImport(mds[r], d)"), empty().with(R1, change).step(TRIM));
  }

  @Test
  void anUncachedDirfragIsNotHandedBack() {
    assertStays(m -> m.withCache(m.cache().remove(A)));
  }

  @Test
  void onlyASubtreeRootIsHandedBack() {
    assertStays(m -> m.withDirfrag(A, f -> f.withDirAuth(DirAuth.INHERIT)));
  }

  @Test
  void aDirfragOfAnOwnedInodeIsNotHandedBack() {
    assertStays(m -> m.withDirfrag(ROOT, f -> f.withAuth(true, TreeMap.empty(), 0)));
  }

  @Test
  void aReplicaIsNotHandedBack() {
    assertStays(m -> m.withDirfrag(A, f -> f.withAuth(false, TreeMap.empty(), 1)));
  }

  @Test
  void aFreezingDirfragIsNotHandedBack() {
    assertStays(m -> m.withDirfrag(A, f -> f.withFreeze(A, false)));
  }

  @Test
  void aNonEmptyDirfragIsNotHandedBack() {
    assertStays(m -> m.withDirfrag(A, f -> f.unflag(Flag.EMPTY)));
  }

  @Test
  void theRootIsNotHandedBack() {
    var scene =
        empty()
            .with(
                R1,
                m ->
                    m.withDirfrag(
                        ROOT, f -> f.withAuth(true, TreeMap.empty(), 0).flag(Flag.EMPTY)));
    assertEquals(
        disabled("MayTrimEmptyImport(mds[r], d)"),
        scene.step(new Event.TrimEmptyImport(R1, Dir.ROOT)));
  }

  @Test
  void aDirfragIsNotHandedBackIfItsParentsAuthorityIsUnknown() {
    assertStays(
        m -> m.withDirfrag(ROOT, f -> f.withDirAuth(new DirAuth(Rank.UNKNOWN, Rank.UNKNOWN))));
  }

  @Test
  void aDirfragThatMayNotBeExportedIsNotHandedBack() {
    assertStays(m -> m.withDirfrag(A, f -> f.flag(Flag.EXPORTING)));
    assertStays(m -> m.withMap(m.map().withState(R0, State.STOPPING)));
  }

  @Test
  void onlyARankThatIsActiveTrims() {
    var scene = empty().then(new Event.PublishStopping(R1), new Event.HandleMdsMap(R1, 1));
    assertEquals(disabled("State(mds[r]) = \"active\""), scene.step(TRIM));
  }
}
