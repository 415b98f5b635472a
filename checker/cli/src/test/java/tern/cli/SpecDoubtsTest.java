package tern.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tern.checker.conform.SameGraph;
import tern.checker.engine.Step;
import tern.harness.StateMachine;
import tern.jqwik.Behaviours;
import tern.spec.Spec;
import tern.tla.tlc.TlcException;
import tern.tla.wire.Remark.Kind;

/// Tests that each remark on a spec reaches the user, by each way of using the spec.
@Isolated // reads standard error
final class SpecDoubtsTest {
  /// A spec with every note that does not depend on the jar or on an empty set.
  private static final String DOUBTFUL =
      """
      ---- MODULE Doubtful ----
      EXTENDS Naturals, TLC
      VARIABLES n, k
      Twice(i) == i
      Lazy == 0
      Flip == n' = 1 - Twice(n) /\\ k' = CHOOSE i \\in {k} : TRUE
      Slip == n' = n + 2 /\\ UNCHANGED <<n, k>>
      Spec == n = 0 /\\ k = 0 /\\ [][Flip \\/ Slip]_<<n, k>> /\\ WF_n(Flip)
      Bound == n < 2
      Returns == []<>(n = 0)
      CONSTANT Range
      ====
      """;

  private static final String EMPTY =
      """
      ---- MODULE Empty ----
      VARIABLES n, k
      Flip == UNCHANGED <<n, k>>
      Spec == n = 0 /\\ k = 0 /\\ [][\\E p \\in {} : Flip]_<<n, k>>
      ====
      """;

  private static final List<Row> ROWS =
      List.of(
          new Row(Kind.FIXED_CHOICE, "Doubtful", "Doubtful.tla:6: CHOOSE always takes the same"),
          new Row(Kind.DROPPED_OVERRIDE, "Doubtful", "the library's Java override of Twice"),
          new Row(Kind.CONSTRAINED_LIVENESS, "Doubtful", "Returns may hold merely because"),
          new Row(Kind.STATE_PROPERTY, "Doubtful", "Bound is a state predicate"),
          new Row(Kind.CONSTANT, "Doubtful", "TLC itself cannot read the value of Range"),
          new Row(Kind.CONSTANT, "Doubtful", "Range is assigned twice, in line 1"),
          new Row(Kind.CONSTANT, "Doubtful", "Lazy is a model value, and not the spec's Lazy"),
          new Row(Kind.TLC_WARNING, "Doubtful", "n was changed while it is specified as UNCHANGED"),
          new Row(Kind.NO_ACTION, "Empty", "the constants leave no action"));

  @TempDir private Path directory;

  private record Row(Kind kind, String module, String text) {}

  enum Way {
    EXPLORE,
    FUZZ,
    FIND,
    VALIDATE,
    CONFORM,
    SAME_GRAPH,
    COVER,
    TEST,
    JQWIK
  }

  public record State(int n, int k) {}

  public record Flip() {}

  /// The protocol that `conform` compares with the specs.
  public record Bit() implements StateMachine<State, Flip> {
    @Override
    public State initial() {
      return new State(0, 0);
    }

    @Override
    public List<Step<State, Flip>> steps(State state) {
      return List.of(new Step<>(new Flip(), new State(1 - state.n(), 0)));
    }
  }

  @SuppressWarnings("unused") // the methods are found by reflection
  static final class Driver {
    private int n;

    void flip() {
      n = 1 - n;
    }

    Map<String, ?> observe() {
      return Map.of("n", n);
    }
  }

  @Test
  @Tag("exhaustive")
  void anOverrideThatIsNotLoadedIsADoubtIfItsDefinitionIsAPlaceholder() throws IOException {
    writeSpecs();
    var module = directory.resolve("Doubtful.tla");
    MainTest.tern(0, "explore TMP/Doubtful.tla", directory);
    Files.writeString(module, DOUBTFUL.replace("Twice(i) == i", "Twice(i) == 0"));
    Files.writeString(directory.resolve("Doubtful.cfg"), "SPECIFICATION Spec CONSTANT Range = 1");
    var error = MainTest.tern(2, "explore TMP/Doubtful.tla", directory).err();
    assertTrue(error.contains("add --skip override"), error);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("exhaustive")
  void eachWayReportsEachNote(Way way) throws IOException {
    writeSpecs();
    for (var module : Set.of("Doubtful", "Empty")) {
      requireWarnings(way, module);
    }
  }

  private void requireWarnings(Way way, String module) {
    var output = output(way, directory.resolve(module + ".tla"));
    for (var row : ROWS) {
      assertEquals(
          row.module().equals(module), output.contains(row.text()), () -> row + " in\n" + output);
    }
  }

  private void writeSpecs() throws IOException {
    var behaviour = "SPECIFICATION Spec CHECK_DEADLOCK FALSE";
    Files.writeString(directory.resolve("Doubtful.tla"), DOUBTFUL);
    Files.writeString(
        directory.resolve("Doubtful.cfg"),
        behaviour + " CONSTRAINT Bound PROPERTY Returns Bound CONSTANT Range = 1 Range = <<Lazy>>");
    Files.writeString(directory.resolve("Empty.tla"), EMPTY);
    Files.writeString(directory.resolve("Empty.cfg"), behaviour);
    Files.writeString(directory.resolve("log.ndjson"), "{\"state\": {\"n\": 1}}");
    // The two names of an annotation, as a class file has them. TLC loads no such class.
    var overrides = Files.createDirectories(directory.resolve("tlc2/overrides"));
    Files.writeString(overrides.resolve("Own.class"), "\1\0\10Doubtful\1\0\5Twice");
  }

  private String output(Way way, Path module) {
    var file = module.toString();
    var log = directory.resolve("log.ndjson").toString();
    var spec = Spec.of(module);
    return switch (way) {
      case EXPLORE -> tern("explore", file);
      case FUZZ -> tern("fuzz", file, "--events", "100");
      case FIND -> tern("find", file, "n = 1");
      case VALIDATE -> tern("validate", log, "--spec", file);
      case CONFORM -> tern("conform", Bit.class.getName(), "--spec", file);
      case SAME_GRAPH -> compare(module);
      case COVER -> errors(module, () -> spec.cover(Driver::new, 1));
      case TEST -> errors(module, () -> spec.test(Driver::new, 50, 1));
      case JQWIK ->
          errors(() ->
              Behaviours.of(spec, 5)
                  .sampleStream()
                  .limit(3)
                  .forEach(it -> it.replayOn(new Driver())));
    };
  }

  private static String compare(Path module) {
    try {
      return errors(() -> SameGraph.of(new Bit(), module).run());
    } catch (TlcException refusal) {
      return refusal.toString();
    }
  }

  private static String tern(String... words) {
    var outcome = MainTest.tern(words);
    return outcome.out() + outcome.err();
  }

  /// Returns the standard error of a test, which must fail if the spec has no step.
  private static String errors(Path module, Runnable test) {
    return errors(
        module.endsWith("Empty.tla") ? () -> assertThrows(AssertionError.class, test::run) : test);
  }

  private static String errors(Runnable test) {
    var printed = new ByteArrayOutputStream();
    var standard = System.err;
    System.setErr(new PrintStream(printed, true, UTF_8));
    try {
      test.run();
    } finally {
      System.setErr(standard);
    }
    var lines = printed.toString(UTF_8).lines().toList();
    assertTrue(lines.size() == Set.copyOf(lines).size(), () -> "a warning is repeated: " + lines);
    return String.join("\n", lines);
  }
}
