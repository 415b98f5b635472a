package tern.tla.tlc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.conform.SameGraph;
import tern.checker.engine.Step;
import tern.checker.value.Value;
import tern.harness.StateMachine;
import tern.support.UserError;

/// Loads specs whose modules are in other directories, in jars, or proof libraries.
final class LibraryTest {
  private static final String STILL = "VARIABLE x\nSpec == x = 0 /\\ [][x' = x]_x\n";

  @TempDir private Path directory;

  private static String text(String name, String body) {
    return "---- MODULE %s ----\n%s\n====\n".formatted(name, body);
  }

  private Path module(String folder, String name, String body) throws IOException {
    Path parent = Files.createDirectories(directory.resolve(folder));
    return Files.writeString(parent.resolve(name + ".tla"), text(name, body));
  }

  private SpecService open(String body, Path... library) throws IOException {
    var spec = new TlcSpec(module("spec", "Own", body), "SPECIFICATION Spec\n", List.of(library));
    return SpecService.open(Specs.TLC, spec, 1);
  }

  /// Returns a jar whose override of `Twice` needs this class of TLC, with a name of eight letters.
  private Path jar(String needed) throws IOException {
    Path jar = directory.resolve("more modules.jar");
    String overrides = "tlc2/overrides/TLCOverrides.class";
    try (var out = new ZipOutputStream(Files.newOutputStream(jar));
        var in = Objects.requireNonNull(LibraryTest.class.getResourceAsStream("/" + overrides))) {
      out.putNextEntry(new ZipEntry("Packed.tla"));
      out.write(
          text("Packed", "Twice(n) == IF n = 0 THEN 1 ELSE 0\nTHEOREM TRUE BY Zenon")
              .getBytes(UTF_8));
      out.putNextEntry(new ZipEntry(overrides));
      String code = new String(in.readAllBytes(), ISO_8859_1);
      out.write(code.replace("IntValue", needed).getBytes(ISO_8859_1));
    }
    return jar;
  }

  @Test
  void modulesComeFromTheFirstPlaceThatHasThem() throws IOException {
    module("spec", "Near", "N == \"spec\"");
    module("first", "Near", "N == \"first\"");
    Files.writeString(module("first", "Far", ""), text("Far", "F == \"first\""), UTF_16);
    module("second one", "Far", "F == \"second\"");
    module("second one", "TLAPS", "T == \"second\"");
    String body = "EXTENDS Near, Far, TLAPS, Packed\n" + STILL + "All == <<N, F, T, Twice(4)>>";
    try (var spec =
        open(body, jar("IntValue"), directory.resolve("first"), directory.resolve("second one"))) {
      assertEquals("<<\"spec\", \"first\", \"second\", 8>>", spec.constant("All").toString());
    }
  }

  @Test
  @Tag("exhaustive")
  void anUnusedTlcExtIsNoObstacleAndAUsedOneNamesTheRemedy() throws IOException {
    try (var spec = open("EXTENDS TLCExt\n" + STILL)) {
      assertEquals(1, spec.initialStates().size());
    }
    var failure =
        assertThrows(
            TlcException.class, () -> open("EXTENDS TLCExt\n" + STILL + "T == Trace").close());
    assertTrue(failure.toString().contains("name a current tla2tools.jar"), failure::toString);
  }

  @Test
  void aFalseAssumptionIsRefused() throws IOException {
    module("spec", "Base", "EXTENDS TLC\nAXIOM FALSE\nASSUME TLCSet(1, 0)\nASSUME 1 = 2");
    var failure = assertThrows(TlcException.class, () -> open("EXTENDS Base\n" + STILL).close());
    assertEquals("Base.tla:5:8: this assumption is false", failure.getMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {"Taken == 1 Use == Taken", "Taken(b) == 1", "Taken[b \\in {}] == 1"})
  @Tag("exhaustive")
  void aSecondDefinitionGetsOneLineThatSaysWhichToRename(String definition) throws IOException {
    module("spec", "Base", "Taken(a) == a");
    var body = "EXTENDS Base\n" + definition + "\n" + STILL;
    assertEquals(
        "Own.tla:3:1: Taken is already defined in this module or in one that it imports; rename it here",
        assertThrows(TlcException.class, () -> open(body).close()).getMessage());
  }

  @Test
  void anErrorInACommunityModuleSuggestsItsJar() throws IOException {
    module("spec", "Folds", "First(f) == f[1]");
    try (var spec = open("EXTENDS Folds\nVARIABLE x\nSpec == x = 0 /\\ [][x' = First(x)]_x")) {
      var message =
          assertThrows(TlcException.class, () -> spec.expand(spec.initialStates())).getMessage();
      assertTrue(
          String.valueOf(message).endsWith("CommunityModules.jar and a current TLC"), message);
    }
  }

  record State(int x) {}

  record Still(int x) implements StateMachine<State, String> {
    @Override
    public State initial() {
      return new State(x);
    }

    @Override
    public List<Step<State, String>> steps(State state) {
      return List.of();
    }
  }

  @Test
  @Tag("exhaustive")
  void aComparisonUsesOverridesUnlessTheyNeedANewerTlcAndSaysSo() throws IOException {
    Path module = module("spec", "Own", "EXTENDS Packed\n" + STILL.replace("0", "Twice(4)"));
    Path jar = jar("IntValue");
    assertEquals(List.of("note: the library was " + jar), caveats(new Still(8), module, jar));
    assertEquals(
        List.of(
            "note: the library was " + jar,
            "note: the library's Java overrides need a newer TLC, so its TLA+ definitions were used",
            "Warning: Own.tla:4: TLC has not loaded the library's Java override of Twice, and its"
                + " TLA+ definition may give another result: use a current TLC, with the override's"
                + " jar first in the library"),
        caveats(new Still(0), module, jar("NewValue")));
  }

  private static List<String> caveats(Still still, Path module, Path jar) {
    var certificate = SameGraph.of(still, module).library(jar).withoutNames().require();
    return certificate.scope().caveats().stream().filter(it -> it.contains("library")).toList();
  }

  @Test
  void proofLibrariesNeedNoInstallationAndSupplyNoValue() throws IOException {
    String body =
        """
        EXTENDS TLAPS, FiniteSetTheorems, SequenceTheorems, BagsTheorems, FunctionTheorems,
          FoldsTheorems, FiniteSetsExtTheorems, GraphTheorems, QuorumTheorems, SequencesExtTheorems
        %sUSE SomeAxiom DEF Spec
        LEMMA Small == IsWellFoundedOn(OpToRel(<, Nat), Nat)\tBY\tSMTT(9) (* é *) DEF x Two == 2
        THEOREM Spec => [](x = 0)\r
        PROOF <1>1. x = 0 OBVIOUS\r
          <1> HIDE Small\r
        \t<1> QED BY <1>1, PTL\tThree == Cardinality({1, 2}) + Len(<<"BY">>)
        Founded == IsWellFoundedOn({}, {})
        """
            .formatted(STILL);
    try (var spec = open(body)) {
      assertEquals(Value.of(2), spec.constant("Two"));
      assertEquals(Value.of(3), spec.constant("Three"));
      String error = assertThrows(TlcException.class, () -> spec.constant("Founded")).toString();
      assertTrue(
          error.contains("IsWellFoundedOn needs the real module WellFoundedInduction"), error);
    }
  }

  @Test
  void anErrorAfterAProofKeepsItsPositionAndNamesTheStandIn() {
    String body = "EXTENDS TLAPS\nTHEOREM TRUE\n  BY Isa,\n  Z3 Odd == Missing\n" + STILL;
    assertEquals(
        "Own.tla:5:13: Unknown operator: `Missing'. If the name comes from TLAPS, add the real module to the library: Tern used a stand-in.",
        assertThrows(TlcException.class, () -> open(body).close()).getMessage());
  }

  @Test
  void anEntryThatIsNoLibraryIsRefused() throws IOException {
    Path missing = directory.resolve("missing");
    assertEquals("no such library: " + missing, refusal(missing));
    Path file = module("first", "Far", "");
    assertEquals("the library " + file + " is neither a directory nor a jar", refusal(file));
  }

  @Test
  void aJarThatContainsTlcIsRefusedAsALibrary() throws IOException {
    Path jar = Specs.TLC.path();
    var comparison = SameGraph.of(new Still(0), module("spec", "Own", STILL)).library(jar);
    assertEquals(
        "the library " + jar + " contains TLC: name it with --tlc or SameGraph's tlc(...)",
        assertThrows(UserError.class, comparison::require).getMessage());
  }

  private String refusal(Path library) {
    return String.valueOf(
        assertThrows(UserError.class, () -> open(STILL, library).close()).getMessage());
  }
}
