package tern.ceph.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.testing.Sharded;
import tern.tla.config.Config;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcOptions;
import tern.tla.tlc.TlcResult;
import tern.tla.tlc.TlcRun;
import tern.tla.tlc.TlcSpec;
import tern.tla.tlc.Verdict;

/// Tests with TLC that an acknowledged update survives migrations and crashes (`AcknowledgedInv`).
///
/// `-Ddurability.models=a,b` checks the repaired protocol on other models.
@Execution(ExecutionMode.CONCURRENT)
final class DurabilityTest {
  private static final Path SPEC = Path.of(System.getProperty("tern.home"), "spec");

  @Test
  @Tag("exhaustive")
  void durabilityHoldsForTheJournals() throws IOException {
    var result = run("Durability", Files.readString(SPEC.resolve("Durability.cfg")));
    assertEquals(new Verdict.Holds(), result.verdict());
    assertEquals(18_228, result.distinct());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ReplyWhenSafe", "DrainPins", "StayFrozen", "LogData", "MatchAttempt"})
  @Tag("exhaustive")
  void eachRuleIsNecessary(String rule) throws IOException {
    var config = Files.readString(SPEC.resolve("Durability.cfg"));
    assertViolated(
        run("Durability", config.replace("Without = {}", "Without = {\"" + rule + "\"}")));
  }

  private static List<String> models() {
    return List.of(
        System.getProperty("durability.models", "handover,recovers-again,third-recovers")
            .split(","));
  }

  @ParameterizedTest
  @MethodSource("models")
  @Tag("exhaustive")
  @Sharded(3)
  void durabilityHoldsForTheRepairedProtocol(String model) {
    var result = run("Updates", withUpdates(Specs.sound(Specs.model(model))));
    assertEquals(new Verdict.Holds(), result.verdict());
  }

  @Test
  @Tag("exhaustive")
  void nautilusCanLoseAnUpdate() {
    assertViolated(run("Updates", withUpdates(Specs.model("recovers-again").config())));
  }

  @Test
  @Tag("exhaustive")
  void anUpdateOfATreeThatHasBeenSentIsLost() {
    var config = withUpdates(Specs.sound(Specs.model("client")));
    assertViolated(run("Updates", config + "CONSTANT MayUpdate <- DespiteFreeze\n"));
  }

  private static String withUpdates(Config model) {
    return model
        .over(new Config.Behaviours.Specification("UpdatesSpec"))
        .checking(List.of("AcknowledgedInv"), List.of())
        .text();
  }

  private static void assertViolated(TlcResult result) {
    assertInstanceOf(Verdict.InvariantViolated.class, result.verdict());
  }

  private static TlcResult run(String module, String config) {
    var spec = new TlcSpec(SPEC.resolve(module + ".tla"), config);
    return TlcRun.run(TlcJar.bundled(), spec, TlcOptions.workers(1));
  }
}
