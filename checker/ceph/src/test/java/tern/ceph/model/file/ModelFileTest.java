package tern.ceph.model.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.ceph.codec.ConstantLines;
import tern.ceph.codec.ModelCodec;
import tern.ceph.model.file.Manifest.Protocol;
import tern.support.UserError;
import tern.tla.config.Config;

final class ModelFileTest {
  @TempDir private Path directory;

  @BeforeEach
  void write() throws IOException {
    Files.writeString(
        directory.resolve("one.cfg"),
        """
        \\* One export of one directory.
        \\*
        \\* Small on purpose.

        SPECIFICATION Spec \\* not this
        """);
    Files.writeString(
        directory.resolve("two.cfg"),
        """
        (**************************)
        (* Two exports meet.       *)
        (**************************)
        SPECIFICATION Spec
        """);
  }

  @Test
  void theHeaderCommentDescribesTheModel() {
    assertEquals(
        "One export of one directory.\n\nSmall on purpose.",
        ModelFile.find(directory, "one").purpose());
    assertEquals("Two exports meet.", ModelFile.find(directory, "two").purpose());
  }

  @Test
  void modelsAreFoundByNameAndByFile() {
    assertEquals(
        List.of("one", "two"), ModelFile.all(directory).stream().map(ModelFile::name).toList());
    String file = directory.resolve("two.cfg").toString();
    assertEquals("two", ModelFile.find(directory, file).name());
  }

  @Test
  void anUnknownModelIsReportedWithEveryKindOfModel() {
    UserError error = assertThrows(UserError.class, () -> ModelFile.find(directory, "three"));
    assertEquals(
        "no model three; name an example (abd-register, paxos, paxos-retry, raft-election, raft-log, two-phase-commit), a model of Ceph from tern models, or your own protocol as FILE.java, FILE.tla or a class on --class-path",
        error.getMessage());
  }

  private Path spec() {
    return directory.resolve("spec");
  }

  private ModelFile model(String text) throws IOException {
    Files.createDirectories(spec());
    Files.writeString(
        spec().resolve("Liveness.tla"),
        """
        ---- MODULE Liveness ----
        EXTENDS Naturals, Properties
        FairSpec == Spec /\\ Channels
        Slow == Spec /\\ WF_vars(Next) \\* fair
        Other == Spec /\\ []Small
        ====
        """);
    Files.writeString(
        spec().resolve("Properties.tla"),
        """
        ---- MODULE Properties ----
        Init == x = 0
        Start == Init
        Next == LET Step == 1 IN x' = x + Step
        Spec == Init /\\ [][Next]_vars
        (* Gone == 1 *)
        Small == x < 3
        LOCAL Hidden == x < 4
        Below(n) == x < n
        ====
        """);
    var file = Files.writeString(directory.resolve("own.cfg"), text);
    return ModelFile.read(file, spec());
  }

  /// Returns the error about a file that mentions `Shape`, as every model of Ceph does.
  private String refused(String text) {
    return error(text + "\n\\* Shape");
  }

  @Test
  void anErrorInAFileWithoutAShapeSuggestsNamingTheSpec() {
    assertEquals(
        "own.cfg:1: own.tla does not exist, and the spec does not define Sped, did you mean Spec?"
            + " If this is not a model of Ceph, name your spec, as in"
            + " tern explore FILE.tla --config own.cfg",
        error("SPECIFICATION Sped"));
  }

  private String error(String text) {
    var message = assertThrows(UserError.class, () -> model(text)).getMessage();
    return String.valueOf(message).replace(directory + "/", "");
  }

  @Test
  void formulasEquivalentToSpecAreAccepted() throws IOException {
    for (var text :
        List.of(
            "SPECIFICATION FairSpec",
            "SPECIFICATION Slow",
            "INIT Init NEXT Next",
            "INIT Start NEXT Next")) {
      assertEquals(
          new Config.Behaviours.Specification("Spec"), model(text).config().behaviours(), text);
    }
  }

  @Test
  void otherBehavioursAreRefusedWithTheirLine() {
    assertEquals(
        "own.cfg:2: own.tla does not exist, and the spec does not define Sped, did you mean Spec?",
        refused("\n  SPECIFICATION Sped\n"));
    assertEquals(
        "own.cfg:1: SPECIFICATION Other differs from the behaviour that the kernel implements; use SPECIFICATION Spec",
        refused("SPECIFICATION Other"));
    assertEquals(
        "own.cfg:2: NEXT Small differs from the behaviour that the kernel implements; use NEXT Next",
        refused("INIT Init\nNEXT Small"));
  }

  @Test
  void propertiesDefinedOnlyInTheSpecAreLeftToTlc() throws IOException {
    var model =
        model("SPECIFICATION FairSpec INVARIANT NoAssertionInv Small\nPROPERTIES Slow Small");
    assertEquals(List.of(), model.config().invariants());
    assertEquals("Small, Slow", model.properties().names());
    var only = model.properties().only(model.properties().all(), model.config());
    assertEquals(
        "SPECIFICATION FairSpec\nINVARIANTS\n  Small\nPROPERTIES\n  Slow\n",
        only.withoutDefaults(ModelCodec.DEFAULTS).text());
  }

  @Test
  void anUndefinedPropertyIsRefusedWithItsLine() {
    var spec = "SPECIFICATION Spec\nINVARIANTS\n  ";
    assertEquals(
        "own.cfg:3: own.tla does not exist, and the spec does not define Smal, did you mean Small?",
        refused(spec + "Smal"));
    for (var name : List.of("Hidden", "Gone", "Step")) {
      assertTrue(refused(spec + name).contains("the spec does not define " + name));
    }
    assertEquals(
        "own.cfg:3: Below has parameters: name an operator without parameters",
        refused(spec + "Below"));
  }

  @Test
  void theModuleThatTheToolboxWritesIsRead() throws IOException {
    Files.writeString(
        directory.resolve("own.tla"),
        """
        ---- MODULE own ----
        const_1 ==
        {"A"}
        ----
        inv_2 == Small
        inv_3 == x = 7
        ====
        """);
    var text = "SPECIFICATION Spec\nCONSTANT\nRepairs <- const_1\nINVARIANT inv_2";
    assertEquals("{\"A\"}", model(text).config().constant("Repairs").toString());
    assertEquals("Small", model(text).properties().names());
    assertEquals(Map.of("inv_2", "Small"), model(text).properties().aliases());
    assertNull(model(text).properties().module());
    var own = model(text + "\ninv_3").properties();
    assertEquals("Small, inv_3", own.names());
    assertEquals(directory.resolve("own.tla"), own.module());
    assertEquals(
        "own.cfg:5: the spec does not define inv_4, did you mean inv_2 or inv_3?",
        refused(text + "\ninv_4"));
    assertEquals(
        "own.cfg:3: own.tla does not define const_2, did you mean const_1?",
        refused(text.replace("const_1", "const_2")));
  }

  private void module(String name, String body) throws IOException {
    Files.writeString(
        directory.resolve(name + ".tla"), "---- MODULE %s ----\n%s\n====\n".formatted(name, body));
  }

  @Test
  void onlyTheConstantsOfTheModuleBesideTheFileAreKeptFromTheKernel() throws IOException {
    module("own", "EXTENDS Liveness\nCONSTANT Limit\nDepth == 1");
    var text = "SPECIFICATION Spec\nCONSTANTS Shape = \"one\"\n";
    var own = model(text + "Limit = 1 Depth = 2");
    assertEquals(model(text).model(Protocol.SEED), own.model(own.config().set("Limit=3")));
    assertEquals(directory.resolve("own.tla"), own.properties().module());
    assertEquals(
        "Shape=\"one\"", ConstantLines.write(own.config().constants(), ModelCodec.DEFAULTS));
    for (var name : List.of("Limt", "Small")) {
      var other = model(text + name + " = 1");
      var error = assertThrows(UserError.class, () -> other.model(Protocol.SEED));
      assertTrue(error.toString().contains(":3: " + name + ": no such constant"), error::toString);
    }
  }

  @Test
  void aNoteAboveTheHeaderDefinesNothing() throws IOException {
    Files.writeString(
        directory.resolve("own.tla"), "Mine == Small\n---- MODULE own ----\nMine == x = 7\n====\n");
    assertEquals("Mine", model("SPECIFICATION Spec INVARIANT Mine").properties().names());
  }

  @Test
  void anInstanceImportsItsOperators() throws IOException {
    module("own", "INSTANCE Shared");
    module("Shared", "Some == {-1, \"a\\\\n\"}");
    assertEquals(
        "{-1, \"a\\\\n\"}",
        model("SPECIFICATION Spec CONSTANT A <- Some").config().constant("A").toString());
  }

  @Test
  void aNameThatOnlyLooksLikeThatOfTheSpecIsNoAlias() throws IOException {
    for (var helper : List.of("LOCAL Small == FALSE", "CONSTANT Small")) {
      module("own", "INSTANCE Helper");
      module("Helper", helper + "\nMine == Small");
      assertEquals("Mine", model("SPECIFICATION Spec INVARIANT Mine").properties().names());
    }
    module("own", "INSTANCE Properties WITH x <- 0");
    assertTrue(refused("SPECIFICATION Spec INVARIANT Small").contains("different definitions"));
  }

  @Test
  void aSyntaxErrorIsRefusedWithItsLine() throws IOException {
    var text = "SPECIFICATION Spec INVARIANT Mine";
    module("own", "Mine == (1 +\n)");
    assertEquals("own.tla:3: syntax error near )", refused(text));
    Files.writeString(directory.resolve("own.tla"), "Mine == Small");
    assertEquals("own.tla contains no TLA+ module", refused(text));
  }

  @Test
  void conflictingDefinitionsOfANameAreRefused() throws IOException {
    var module = "---- MODULE own ----\nSmall == x < 9\nNoAssertionInv == TRUE\n====\n";
    Files.writeString(directory.resolve("own.tla"), module);
    assertEquals(
        "own.cfg:1: Small has different definitions in own.tla and in the spec; choose another name",
        refused("SPECIFICATION Spec INVARIANT Small"));
  }

  @Test
  void aFileIsFoundWhateverItIsCalled() throws IOException {
    for (var name :
        List.of(
            "a b.cfg", "it's.cfg", "100%.cfg", "\u00fc\u96ea.cfg", "-x.cfg", "none", "UP.CFG")) {
      var file = Files.copy(directory.resolve("two.cfg"), directory.resolve(name));
      assertTrue(ModelFile.isThere(directory, file.toString()), name);
      assertEquals(
          name.replaceAll("(?i)\\.cfg$", ""), ModelFile.find(directory, file.toString()).name());
    }
  }

  @Test
  void encodingsOfEditorsAreRead() throws IOException {
    var text = "\\* \u00fc\nSPECIFICATION Spec\nCONSTANT A = 1";
    for (var charset : List.of(UTF_8, UTF_16LE, UTF_16BE, ISO_8859_1)) {
      var mark = charset.equals(ISO_8859_1) ? "" : "\ufeff";
      var file = directory.resolve("coded.cfg");
      Files.write(file, (mark + text).getBytes(charset));
      assertEquals("1", ModelFile.read(file, spec()).config().constant("A").toString());
    }
  }

  @Test
  void aFileThatIsTooLargeIsRefused() throws IOException {
    var file = Files.write(directory.resolve("large.cfg"), new byte[ModelText.MAX_BYTES + 1]);
    assertEquals(
        file + " is too large for a model: the limit is 1 MiB",
        assertThrows(UserError.class, () -> ModelFile.read(file, spec())).getMessage());
  }
}
