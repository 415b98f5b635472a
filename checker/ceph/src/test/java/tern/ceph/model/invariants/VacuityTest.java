package tern.ceph.model.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.binding.Installation;
import tern.ceph.model.claims.Vacuity;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;

/// Tests which conditions of a user's invariants are reported, in a model with one migration.
final class VacuityTest {
  private static final String HELPERS =
      """
      ---- MODULE Helpers ----
      CONSTANT All
      Check(phase, Q(_)) == \\A e \\in All : e.state = phase => Q(e)
      Numbered == \\A e \\in All : e.tid # 0
      ====
      """;

  private static final String MODULE =
      """
      ---- MODULE Own ----
      EXTENDS Liveness
      Exports(r) == {mds[r].exports[d] : d \\in DOMAIN mds[r].exports}
      H == INSTANCE Helpers WITH All <- Exports(0)
      ToOne(e) == e.peer = 1
      RECURSIVE FewTids(_)
      FewTids(r) == r >= 0 => mds[r].lastTid <= 1 /\\ FewTids(r - 1)
      Sound == H!Check("FREEZING", ToOne) /\\ FewTids(1) /\\ RestInv /\\ (FewTids(0) \\/ mds[0].halted)
      Typo == H!Check("FREEZING", ToOne) /\\ H!Check("FREEZNG", ToOne)
      Outermost == \\A e \\in Exports(1) : e.state = "FREEZNG" => ToOne(e)
      Negated == mds[0].lastTid = 0 \\/ mds[0].lastTid # 2 \\/ mds[0].halted
      G == INSTANCE Helpers WITH All <- Exports(1)
      Instances == H!Numbered /\\ G!Numbered
      Never == (mds[0].halted => FALSE) /\\ ~\\E e \\in Exports(1) : TRUE
      Exclusive == ~(Exports(0) # {} /\\ mds[0].lastTid = 0 /\\ mds[0].halted)
      Guarded == ~\\E d \\in Dirs : LET all == mds[0].exports IN
        d \\in DOMAIN all /\\ all[d].peer = 1 /\\ all[d].state = "FREEZNG" /\\ all[d].tid = 0
      Unused == mds[0].lastTid = 0 /\\ mds[0].halted
      InOperator == ~(Exports(0) # {} /\\ Unused)
      ====
      """;

  @Test
  @Tag("exhaustive")
  void theOutermostConditionsThatNeverAriseAreFoundInTheUsersModules(@TempDir Path directory)
      throws IOException {
    Files.writeString(directory.resolve("Helpers.tla"), HELPERS);
    Files.writeString(directory.resolve("Own.tla"), MODULE);
    var config =
        """
        SPECIFICATION Spec
        CONSTANTS Shape = "one" MaxExports = 1
        INVARIANTS Sound Typo Outermost Negated Instances Never Exclusive Guarded InOperator
        """;
    var path = Files.writeString(directory.resolve("Own.cfg"), config);
    var file = ModelFile.read(path, Installation.spec());
    try (var tlc = new InvariantEvaluator(_ -> {})) {
      var own = OwnInvariants.of(file.properties(), file.config(), tlc);

      var _ = OwnModel.explore(file.model(Protocol.SOUND), own.questions());

      assertEquals(
          List.of(
              "Typo TRUE Helpers.tla:3:38 e.state = phase [H!Check(\"FREEZNG\", ToOne)]",
              "Outermost ELEMENT Own.tla:10:23 Exports(1) []",
              "Negated FALSE Own.tla:11:34 mds[0].lastTid # 2 []",
              "Instances ELEMENT Helpers.tla:4:22 All [G!Numbered]",
              "Guarded TRUE Own.tla:17:42 all[d].state = \"FREEZNG\" []"),
          own.vacuities().stream().map(VacuityTest::describe).toList());
    }
  }

  private static String describe(Vacuity vacuity) {
    var it = vacuity.condition();
    return "%s %s %s %s %s"
        .formatted(vacuity.invariant(), it.kind(), it.spot(), it.text(), it.calls());
  }
}
