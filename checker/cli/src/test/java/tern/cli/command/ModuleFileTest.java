package tern.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tern.cli.MainTest;
import tern.cli.MainTest.Outcome;
import tern.cli.TemporaryHome;

@Isolated
final class ModuleFileTest {
  private final Path directory;
  private final TemporaryHome home;

  ModuleFileTest(@TempDir Path directory) {
    this.directory = directory;
    this.home = new TemporaryHome(directory);
  }

  @AfterEach
  void end() {
    home.close();
  }

  private Outcome write(String name) {
    return MainTest.tern(
        "find",
        "tiny",
        "r0 exporting /a",
        "--format",
        "tla",
        "--output",
        directory.resolve(name).toString());
  }

  private void assertRefused(String name, String error) {
    assertEquals(
        new Outcome(2, "", "tern: " + error.formatted(directory.resolve(name)) + "\n"),
        write(name));
    assertFalse(Files.exists(directory.resolve(name)), name);
  }

  @Test
  void aNameThatHidesAnExistingModuleIsRejected() {
    for (var name :
        List.of("Migration", "migration", "Reachability", "TLC", "Naturals", "INTEGERS", "Bags")) {
      assertRefused(
          name + ".tla",
          "cannot write %%s: it would hide the module %s of the spec or of TLC; choose another name"
              .formatted(name));
    }
  }

  @Test
  void aModuleNameMustBeATlaIdentifier() {
    for (var name : List.of("SUBSET", "LET", "TRUE", "WF_x", "SF_", "_", "12")) {
      assertRefused(
          name + ".tla",
          "%%s is not a valid name for a TLA+ module: %s is not a TLA+ identifier; choose another name"
              .formatted(name));
    }
  }

  @Test
  void generatedFilesMayBeOverwritten() throws IOException {
    for (var name : List.of("K1.tla", "spec/K1.tla", "1a.tla")) {
      assertEquals(new Outcome(0, "", ""), write(name));
      assertEquals(new Outcome(0, "", ""), write(name));
    }
  }

  @Test
  void aConfigurationOmitsDefaultConstants() throws IOException {
    assertEquals(new Outcome(0, "", ""), write("K1.tla"));
    var written = Files.readString(directory.resolve("K1.cfg"));
    var constants = "CONSTANTS\n  Shape = \"one\"\n  MaxExports = 1\n  MaxPins = 1\n";
    assertTrue(written.contains(constants + "INVARIANTS\n"), written);
    assertTrue(ModuleFile.isOfTrace(written.replace(constants, constants + "  MaxTrims = 0\n")));
  }

  @Test
  void aHandWrittenConfigurationIsNotOverwritten() throws IOException {
    assertEquals(new Outcome(0, "", ""), write("K1.tla"));
    var module = Files.readString(directory.resolve("K1.tla"));
    var older = module + "\n";
    var file = directory.resolve("K1.cfg");
    var written = Files.readString(file);
    assertTrue(ModuleFile.isOfTrace(written));
    for (var own :
        List.of(
            written + "CHECK_DEADLOCK FALSE\nINVARIANT Mine\n",
            "\\* mine\n" + written,
            written.replace("TraceSpec", "Spec"),
            "SPECIFICATION TraceSpec\nCONSTANTS\n  N = 3\nINVARIANTS\n  Mine\n")) {
      Files.writeString(file, own);
      Files.writeString(directory.resolve("K1.tla"), older);
      assertEquals(2, write("K1.tla").status(), own);
      assertEquals(own, Files.readString(file));
      assertEquals(older, Files.readString(directory.resolve("K1.tla")));
    }
    Files.writeString(file, written);
    assertEquals(0, write("K1.tla").status());
    assertEquals(module, Files.readString(directory.resolve("K1.tla")));
  }
}
