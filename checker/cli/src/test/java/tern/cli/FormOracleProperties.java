package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.Data;
import net.jqwik.api.ForAll;
import net.jqwik.api.FromData;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple.Tuple1;
import tern.cli.oracle.Machine;
import tern.cli.oracle.MachineDriver;
import tern.cli.oracle.MachineSpec;
import tern.cli.oracle.Seeds;
import tern.cli.oracle.SpecForm;
import tern.spec.Spec;
import tern.testing.Sharded;
import tools.jackson.databind.json.JsonMapper;

/// Tests that a random spec has the same results in each [SpecForm], and those of plain TLC.
@Tag("exhaustive")
class FormOracleProperties {
  private static final String DEFINITIONS =
      """
      CONSTANT Limit
      Spec == Init /\\ [][Next]_vars /\\ WF_vars(Next)
      Inv == at # Limit
      """;

  @Data
  Iterable<Tuple1<Long>> seeds() {
    return Seeds.of(1, 2);
  }

  /// Of two consecutive seeds, one gives a form `SPECIFICATION`, and the other `INIT` and `NEXT`.
  @Property
  @FromData("seeds")
  @Sharded(2)
  void theFormOfASpecChangesNoResult(@ForAll long seed) throws IOException, InterruptedException {
    var machine = Machine.of(seed);
    try (var files = withoutReplacements(machine, new SplittableRandom(~seed))) {
      var results = new ArrayList<String>();
      var differences = new StringBuilder();
      for (var form : SpecForm.values()) {
        var module = files.inForm(form, (seed + results.size()) % 2 == 0);
        results.add(explore(module) + coverAndValidate(machine, module));
        if (!results.getLast().equals(results.getFirst())) {
          differences.append(form + ": " + results.getLast() + "\n");
        }
      }
      assertTrue(differences.isEmpty(), () -> results.getFirst() + "\n" + differences + files);
    }
  }

  private static MachineSpec withoutReplacements(Machine machine, SplittableRandom random)
      throws IOException {
    var files = new MachineSpec(machine, random, DEFINITIONS);
    if (!files.replacesActions()) {
      return files;
    }
    files.close();
    return withoutReplacements(machine, random);
  }

  /// Requires TLC's verdict and number of states, and returns the counts and the actions.
  private static String explore(Path module) throws IOException, InterruptedException {
    var _ = ExploreOracleProperties.tlc(module, "-continue");
    var tlc = Files.readString(module.resolveSibling("tlc.log"));
    var tern = MainTest.tern("explore", module.toString(), "--json");
    var context = Files.readString(module) + tern + tlc;
    assertEquals(tlc.contains("Invariant Inv is violated") ? 1 : 0, tern.status(), context);
    var json = JsonMapper.shared().readTree(tern.out());
    assertTrue(
        tlc.contains(" " + json.findValue("distinct") + " distinct states found, 0 states"),
        context);
    return List.of(
            json.findValue("transitions"),
            json.findValue("depth"),
            json.findValue("actions"),
            json.path("neverHappened"))
        + "\n";
  }

  /// Returns the summary of a cover, and the verdict on each action as the only line of a log.
  private static String coverAndValidate(Machine machine, Path module) throws IOException {
    var config = module.resolveSibling("Top.cfg");
    Files.writeString(config, Files.readString(config).replace("INVARIANT Inv", ""));
    var spec = Spec.of(module);
    try (var _ = spec.series()) { // keeps TLC running
      var coverage = spec.cover(() -> new MachineDriver(machine), 1);
      assertEquals(machine.reachable().size(), coverage.edges(), coverage::toString);
      var results = new ArrayList<>(coverage.toString().lines().toList());
      for (var action : machine.actions()) {
        var log =
            Files.writeString(
                module.resolveSibling("log.ndjson"), "{\"action\":\"" + action + "\"}");
        results.addAll(spec.validate(log).toString().lines().toList());
      }
      // Plain TLC also gives this warning for a nested instance.
      results.removeIf(it -> it.contains("TLC warns: The subscript"));
      return String.join("\n", results);
    }
  }
}
