package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.binding.Installation;
import tern.ceph.model.file.ModelFile;
import tern.cli.MainTest.Outcome;
import tern.kernel.cluster.Shapes;
import tern.testing.Sharded;

/// Tests a model whose topology and invariant are defined in a TLA+ module beside its `.cfg` file.
@Isolated
final class OwnModuleTest {
  private Path directory;
  private TemporaryHome home;

  @BeforeEach
  void writeModel(@TempDir Path directory) {
    this.directory = directory;
    home = new TemporaryHome(directory);
    home.write(
        "Home.tla",
        """
        ---- MODULE Home ----
        EXTENDS Migration
        HomeTree == Topology(2, {"/", "/Z", "/home", "/home-2", "/home/ann"},
                             "/" :> 0 @@ "/home/ann" :> 1, {<<0, "/home", 1>>})
        OneFreezeInv == Tail([[n \\in 1..2 |-> 0] EXCEPT ![1] = 3])[1] >= 0 /\\
            Cardinality({r \\in Ranks : "/home" \\in Held(mds[r]) /\\ mds[r].cache["/home"].frozen}) <= 1
        Chain == Topology(2, {"/", "/a", "/a/b"}, "/" :> 0, {<<0, "/a", 1>>, <<0, "/a/b", 1>>})
        Released == [Chain EXCEPT !.settings = [exportPins |-> <<>>, thrashExports |-> FALSE,
                                                staleFreezes |-> TRUE, injectSessionRace |-> FALSE]]
        Around == [Chain EXCEPT !.parent["/a"] = "/a/b"]
        Short == [Chain EXCEPT !.exports = {<<0, "/a">>}]
        Moved == [Topology(2, {"/", "/a", "/b"}, "/" :> 0, {}) EXCEPT !.parent["/b"] = "/a"]
        Away == [Chain EXCEPT !.owner["/"] = 1]
        Slash == Topology(2, {"/", "/home/", "/home/ann/"}, "/" :> 0, {})
        Wrong == 1 + "a"
        Number == 7
        ====
        """);
    home.write(
        "Home.cfg",
        """
        \\* The home directories move.
        SPECIFICATION Spec
        CONSTANTS
          Shape <- HomeTree
          MaxExports = 1
          MaxPins = 1

        INVARIANT OneFreezeInv
        """);
  }

  @AfterEach
  void close() {
    home.close();
  }

  /// Runs a command on `Home.cfg`, and removes the temporary directory from the paths in its
  /// output.
  private Outcome tern(String command, String... words) {
    var all = new String[words.length + 2];
    all[0] = command;
    all[1] = home.file("Home.cfg").toString();
    System.arraycopy(words, 0, all, 2, words.length);
    var outcome = MainTest.tern(all);
    var place = directory + "/";
    return new Outcome(
        outcome.status(), outcome.out().replace(place, ""), outcome.err().replace(place, ""));
  }

  @Test
  @Tag("exhaustive")
  void tlcChecksTheInvariantAndBothSidesAreEqual() {
    var outcome = tern("conform", "--json");
    assertEquals(1, outcome.status(), outcome.toString());
    assertTrue(outcome.out().contains("\"equal\":true"), outcome.out());
    assertTrue(
        outcome.out().contains("{\"name\":\"OneFreezeInv\",\"kind\":\"invariant\",\"holds\":false"),
        outcome.out());
  }

  @Test
  @Tag("exhaustive")
  void anInvariantForWhichTlcRunsOutOfTimeIsSkippedInAJunitReport() throws IOException {
    home.replace(
        "Home.tla",
        "Number == 7",
        "SlowInv == \\A a, b \\in 1..30000 : a + b + Cardinality(Held(mds[0])) > 0");
    home.write(
        "Home.cfg",
        "SPECIFICATION Spec CONSTANTS Shape = \"one\" MaxExports = 1 INVARIANT SlowInv");
    var report = home.file("report.xml");
    var outcome =
        tern("check", "--protocol", "seed", "--time", "8s", "--junit-xml", report.toString());
    assertEquals(2, outcome.status(), outcome.toString());
    assertTrue(
        Files.readString(report).matches("(?s).*name=\"SlowInv\"[^<]*<skipped .*"),
        outcome.toString());
  }

  @Test
  @Tag("exhaustive")
  void aTraceCarriesTheTopology() throws IOException {
    home.replace("Home.cfg", "INVARIANT OneFreezeInv", "");
    var file = home.file("K1.tla");
    for (int i = 0; i < 2; i++) { // the second run may overwrite the first run's files
      var words = new String[] {"r1 owns /home", "--format", "tla", "--output", file.toString()};
      assertEquals(new Outcome(0, "", ""), tern("find", words));
    }
    assertTrue(Files.readString(file).contains("\nTernShape == [caps |-> {}, "));
    assertTrue(Files.readString(home.file("K1.cfg")).contains("\n  Shape <- TernShape\n"));
    var trace = home.file("t.ndjson").toString();
    assertEquals(
        0, tern("find", "r1 owns /home", "--output", trace, "--format", "ndjson").status());
    assertEquals(0, MainTest.tern("replay", trace).status());
    var refused = MainTest.tern("replay", trace, "--as-test", home.file("ATest.java").toString());
    assertEquals(2, refused.status());
    assertTrue(
        refused.err().contains("ATest.java: a generated test needs a named topology "),
        refused.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"Chain", "Released"}) // Released has only an earlier release's settings
  @Tag("exhaustive")
  void aTopologyBuiltFromPathsEqualsTheNamedShape(String name) {
    home.replace("Home.cfg", "HomeTree", name);
    var file = ModelFile.read(home.file("Home.cfg"), home.file("spec"));
    assertEquals(Shapes.named("nested"), file.model(file.config()).shape());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Around  | :4: Shape: /a is inside itself
          Short   | :4: Shape.exports.{<<0, "/a">>}: not a tuple of 3 elements: <<0, "/a">>
          Moved   | :4: Shape.parent: the path of /b must begin with /a/, since it is in /a
          Away    | :4: Shape.owner: the owner of / must be rank 0
          Slash   | :4: Shape: "/home/" is not a valid path: write it like /home/ann
          Wrong   | :4: Wrong: Home.tla:15:10: Attempted to apply the operator overridden by the Java method
          Number  | :4: Shape: not a string: 7
          HomTree | :4: Home.tla does not define HomTree, did you mean HomeTree?
          """)
  @Tag("exhaustive")
  @Sharded(4)
  void anInvalidTopologyIsReportedWithItsLine(String name, String message) {
    home.replace("Home.cfg", "HomeTree", name);
    assertRefused("Home.cfg" + message, tern("explore"));
  }

  @Test
  @Tag("exhaustive")
  void aSyntaxErrorInTheModuleIsReportedWithItsLine() {
    home.replace("Home.tla", "HomeTree == Topology(2,", "HomeTree == Topology(2");
    assertRefused("Home.tla:3: syntax error near {", tern("explore"));
    home.replace("Home.tla", "HomeTree == Topology(2", "HomeTree == Topologi(2,");
    assertRefused("Home.cfg:4: HomeTree: Home.tla:3:13: Unknown operator", tern("explore"));
  }

  @Test
  void aMissingModuleIsReportedWithItsLine() throws IOException {
    Files.delete(home.file("Home.tla"));
    assertRefused(
        "Home.cfg:4: HomeTree must be defined in Home.tla, which does not exist", tern("check"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          my-home | is not a valid name for a TLA+ module: use letters, digits and _
          State   | has the same name as a module of the spec or of TLC; choose another name
          """)
  @Tag("exhaustive")
  void anUnusableModuleNameIsReportedWithItsLine(String name, String message) throws IOException {
    // Caches the value of HomeTree, which the renamed module must not reuse.
    home.replace("Home.cfg", "INVARIANT OneFreezeInv", "");
    assertEquals(0, tern("explore").status());
    Files.move(home.file("Home.tla"), home.file(name + ".tla"));
    Files.move(home.file("Home.cfg"), home.file(name + ".cfg"));
    var outcome = MainTest.tern("explore", home.file(name + ".cfg").toString());
    var error = outcome.err().replace(directory + "/", "");
    assertRefused(
        "%s.cfg:4: %1$s.tla %s".formatted(name, message),
        new Outcome(outcome.status(), outcome.out(), error));
  }

  private static void assertRefused(String message, Outcome outcome) {
    assertEquals(2, outcome.status(), outcome.toString());
    assertTrue(outcome.err().startsWith("tern: " + message), outcome.err());
    assertEquals(1, outcome.err().lines().count(), outcome.err());
  }

  @Test
  @Tag("exhaustive")
  void anOperatorCannotDependOnAConstantThatTheModelChanges() {
    home.replace("Home.tla", "Number == 7", "Half == MaxWaiters \\div 2\nNumber == Half + 1");
    home.replace("Home.cfg", "Shape <- HomeTree", "Shape = \"one\" MaxStops <- Number");
    home.replace("Home.cfg", "INVARIANT OneFreezeInv", "");
    assertEquals(0, tern("find", "r0 owns /a").status());
    assertRefused(
        "Home.cfg:4: the operator for MaxStops depends on MaxWaiters",
        tern("find", "r0 owns /a", "--set", "MaxWaiters=2"));
  }

  @Test
  @Tag("exhaustive")
  void anEditedCopyOfAModuleOfTheSpecIsRefused() throws IOException {
    home.replace("Home.cfg", "Shape <- HomeTree", "Shape = \"one\"");
    var text = Files.readString(Installation.spec().resolve("Migration.tla"));
    home.write("Migration.tla", text.replace("\nSpec ==", "\n(* a comment *)\nSpec =="));
    assertEquals(0, tern("check", "--kernel-only", "--protocol", "sound").status());
    home.write("Migration.tla", text.replace("\nSpec ==", "\nSpec == FALSE /\\"));
    assertRefused("Migration.tla differs from the spec's module", tern("find", "r0 owns /a"));
  }

  @Test
  @Tag("exhaustive")
  void aMisspeltFieldInAnExceptIsRefused() {
    home.replace("Home.tla", "Number == 7", "Typo == [Chain EXCEPT !.cap = {}]");
    home.replace("Home.cfg", "HomeTree", "Typo");
    assertRefused(
        "Home.cfg:4: Typo: The EXCEPT was applied to non-existing fields", tern("explore"));
  }
}
