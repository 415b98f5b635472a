package tern.ceph.model.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.binding.Installation;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.support.UserError;

/// Tests invariants that use a Java override, a constant of their own module, or a misspelt field.
final class OwnModuleUseTest {
  private static final String MODULE =
      """
      ---- MODULE Own ----
      EXTENDS Liveness, Bags
      CONSTANT Limit
      Replicas == mds[0].cache["/a"].replicas
      Positive == IsABag(Replicas)
      Passed == LET Is(P(_)) == P(Replicas) IN Is(IsABag)
      NoReplica == IsABag(Replicas) => BagCardinality(Replicas) = 0
      Within == Cardinality(DOMAIN mds[0].exports) <= Limit
      Fewer == Cardinality(DOMAIN mds[0].exports) < Limit
      Misspelt == [mds[0] EXCEPT !.lastTd = 0].lastTid = mds[0].lastTid
      Twice == 2 * Limit
      ====
      """;

  @TempDir private Path directory = Path.of("");

  private ModelFile read(String lines) throws IOException {
    Files.writeString(directory.resolve("Own.tla"), MODULE);
    var config = "SPECIFICATION Spec\nCONSTANTS Shape = \"one\" Limit = 1\n" + lines;
    return ModelFile.read(
        Files.writeString(directory.resolve("Own.cfg"), config), Installation.spec());
  }

  @Test
  @Tag("exhaustive")
  void theVerdictsAndTheWarningAreThoseOfTlc() throws IOException {
    var file = read("MaxExports = 1 INVARIANTS Positive Passed NoReplica Within Fewer Misspelt");
    var notes = new ArrayList<String>();
    try (var tlc = new InvariantEvaluator(notes::add)) {
      var questions = OwnInvariants.of(file.properties(), file.config(), tlc).questions();
      var verdicts = OwnModel.explore(file.model(Protocol.SEED), questions).verdicts();
      assertEquals(
          List.of("NoReplica", "Fewer"),
          verdicts.stream().filter(it -> !it.holds()).map(it -> it.name()).toList());
    }
    assertEquals(1, notes.size(), notes::toString);
    assertTrue(notes.getFirst().matches("warning: .*EXCEPT.* line 10,.*"), notes::toString);
  }

  @Test
  @Tag("exhaustive")
  void aBoundMayDependOnAConstantOfTheModule() throws IOException {
    var file = read("MaxExports <- Twice");
    assertEquals(2, file.model(Protocol.SEED).bounds().exports());
    var error = assertThrows(UserError.class, () -> file.model(file.config().set("Limit=2")));
    assertTrue(error.toString().contains("MaxExports depends on Limit"), error::toString);
  }
}
