package tern.tools.mutants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import tern.ceph.model.file.ModelFile;
import tern.ceph.model.file.Repairs;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property.Kind;
import tern.testing.Sharded;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcPool;
import tern.tla.tlc.TlcSpec;
import tern.tla.tlc.Verdict;
import tern.tools.coverage.AllModels;
import tern.tools.mutants.Outcome.Result;

/// Plants defects in the kernel and in the spec, and tests that each violates the same property on
/// both sides. Comparing the two state graphs cannot detect a defect that both sides share.
@Tag("exhaustive")
final class PlantedDefectsTest {
  private static final TlcPool TLC = new TlcPool(TlcJar.bundled());

  /// A defect, as a mutant of the kernel and as a replacement of text in a module of the spec.
  record Defect(
      String property, String model, String mutant, String module, String right, String wrong) {}

  static final List<Defect> DEFECTS =
      List.of(
          new Defect(
              "CommittedExportInv",
              "waits",
              "Dispatch.look: never m.uncommitted().contains(d)",
              "Dispatching",
              "d \\in m.uncommitted",
              "FALSE"),
          new Defect(
              "FrozenUnpinnedInv",
              "nested-for-ever",
              "Prep.frozen: never inodeFrozen",
              "Exporting",
              "IsInodeAuth(m, d) /\\ IsInodeFrozen(m, d)",
              "FALSE"),
          new Defect(
              "BlacklistProp",
              "client-blacklisted",
              "Blacklisting.bar: drop Sessions.with(_, map -> map.withBlacklist(map.blacklist().add(c)))",
              "Blacklisting",
              "Blacklist(t.mds) \\cup {c}",
              "Blacklist(t.mds)"),
          new Defect(
              "ExportSucceedsProp",
              "client-pair",
              "Discover.handleExportDiscover: always known",
              "Importing",
              "known /\\ DeclineSecondDiscover",
              "DeclineSecondDiscover"),
          new Defect(
              "ExportMovesInv",
              "client-pair",
              "Dispatch.look: always cannotStart #2",
              "Dispatching",
              "ELSE IF cannotStart THEN",
              "ELSE IF TRUE THEN"),
          new Defect(
              "FencingInv",
              "client-gather-recovers",
              "Reconnecting.evict: never owns",
              "Reconnecting",
              "IF owns THEN",
              "IF FALSE THEN"));

  private static final String EARLY_REJOIN =
      "Rejoins.rejoinSendRejoins: never !x.mds().recovery().resolveGather().isEmpty()";

  @AfterAll
  static void close() {
    TLC.close();
  }

  @Test
  void eachDefectInTheKernelViolatesItsProperty(@TempDir Path directory) throws Exception {
    var expected =
        DEFECTS.stream()
            .collect(
                Collectors.toMap(
                    Defect::mutant, it -> new Outcome(Result.CAUGHT, it.model(), it.property())));
    expected.put(
        EARLY_REJOIN,
        new Outcome(Result.CAUGHT, "killpoints-both", "NoAssertionInv RejoinSendRejoinsSecond"));
    var files =
        Stream.of(
                "exporting/Dispatch",
                "exporting/Prep",
                "session/Blacklisting",
                "session/Reconnecting",
                "importing/Discover",
                "recovery/Rejoins")
            .map(name -> Sources.KERNEL.resolve(name + ".java"))
            .toList();
    var mutants =
        Sources.mutants(files).stream().filter(it -> expected.containsKey(it.name())).toList();
    var models = expected.values().stream().map(Outcome::model).toList();
    var smallestFirst = Campaign.models(Integer.MAX_VALUE).stream().filter(models::contains);

    var outcomes = Campaign.run(mutants, smallestFirst.toList(), directory, Duration.ofMinutes(5));

    assertEquals(
        expected,
        outcomes.entrySet().stream()
            .collect(Collectors.toMap(it -> it.getKey().name(), Map.Entry::getValue)));
  }

  @ParameterizedTest
  @FieldSource("DEFECTS")
  @Sharded(3)
  void aDefectInTheSpecViolatesItsProperty(Defect defect, @TempDir Path spec) throws IOException {
    plant(defect, spec);
    // A step can violate ExportSucceedsProp and ExportMovesInv at once, and TLC names only the
    // invariant.
    var invariants =
        properties(Kind.INV).stream()
            .filter(it -> !it.equals("ExportMovesInv") || it.equals(defect.property()))
            .toList();
    var config =
        ModelFile.find(Campaign.MODELS, defect.model())
            .changed(List.of(), Repairs.NAMES)
            .checking(invariants, properties(Kind.PROP));

    try (var run =
        TLC.start(new TlcSpec(spec.resolve("Properties.tla"), config.text()), 1, _ -> {})) {
      var violated =
          switch (run.await().verdict()) {
            case Verdict.InvariantViolated it -> it.name();
            case Verdict.StepPropertyViolated it -> it.name();
            case Verdict other -> other.toString();
          };
      assertEquals(defect.property(), violated);
    }
  }

  /// Copies the modules of the spec to `directory`, with the defect in one of them.
  private static void plant(Defect defect, Path directory) throws IOException {
    try (var modules = Files.newDirectoryStream(AllModels.HOME.resolve("spec"), "*.tla")) {
      for (var module : modules) {
        Files.copy(module, directory.resolve(module.getFileName()));
      }
    }
    var module = directory.resolve(defect.module() + ".tla");
    var text = Files.readString(module);
    assertTrue(text.contains(defect.right()), defect.module() + " lacks " + defect.right());
    Files.writeString(module, text.replace(defect.right(), defect.wrong()));
  }

  private static List<String> properties(Kind kind) {
    return Invariants.mustHold().filter(it -> it.kind() == kind).map(it -> it.name()).asJava();
  }
}
