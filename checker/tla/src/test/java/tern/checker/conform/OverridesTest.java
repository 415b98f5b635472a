package tern.checker.conform;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.value.Value;
import tern.tla.child.patch.CommunityOperators;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcException;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcSpec;
import tern.tla.trace.Fields;
import tern.tla.wire.Remark;

/// Tests that a Java override is used, replaced by Tern's own, or warned of.
final class OverridesTest {
  /// Modules with the names of the community's. Each definition that Tern replaces is useless.
  private static final Map<String, String> MODULES =
      Map.of(
          "SequencesExt", "SetToSeq(S) == \"unused\"",
          "FiniteSetsExt", "FoldSet(op(_, _), base, S) == \"unused\"",
          "Functions", "FoldFunctionOnSet(op(_, _), base, f, S) == \"unused\"",
          "BagsExt", "FoldBag(op(_, _), base, B) == \"unused\"",
          "Packed", "Twice(n) == LET I == 0 IN I");

  /// The meaning of the four operators in TLA+, with the elements in ascending order. The result of
  /// `Mix` depends on that order, and on the order of its arguments.
  private static final String MEANINGS =
      """
      Orders(S) == {s \\in [1..Cardinality(S) -> S] : \\A e \\in S : \\E i \\in DOMAIN s : s[i] = e}
      Mix(e, sofar) == (3 * sofar + e) % 1009
      RECURSIVE Mixed(_)
      Mixed(s) == IF s = <<>> THEN 7 ELSE Mix(s[Len(s)], Mixed(SubSeq(s, 1, Len(s) - 1)))
      RECURSIVE Copies(_, _)
      Copies(s, B) ==
        IF s = <<>> THEN <<>> ELSE [i \\in 1..B[Head(s)] |-> Head(s)] \\o Copies(Tail(s), B)
      Sorted(S) == CHOOSE s \\in Orders(S) : \\A i, j \\in DOMAIN s : i < j => s[i] < s[j]
      Agrees(B) ==
        LET S == DOMAIN B
            s == Sorted(S)
        IN <<SetToSeq(S) = s,
             FoldSet(Mix, 7, S) = Mixed(s) /\\ FoldSet(\\cup, {}, SUBSET S) = S,
             FoldFunctionOnSet(Mix, 7, B @@ 99 :> 1, S) = Mixed([i \\in DOMAIN s |-> B[s[i]]]),
             FoldFunctionOnSet(Mix, 7, [i \\in Nat |-> i], S) = Mixed(s),
             FoldBag(LAMBDA sofar, e : Mix(e, sofar), 7, B) = Mixed(Copies(s, B))>>
      """;

  @TempDir private Path directory;

  private static String module(String name, String body) {
    return "---- MODULE %s ----\n%s\n====\n".formatted(name, body);
  }

  private static byte[] classFile(String name) throws IOException {
    try (var in = OverridesTest.class.getResourceAsStream("/" + name + ".class")) {
      return Objects.requireNonNull(in).readAllBytes();
    }
  }

  /// Returns a jar whose overrides name the four operators and `Twice`, and need a newer TLC.
  private Path jarForANewerTlc() throws IOException {
    var index = "tlc2/overrides/TLCOverrides";
    var tooNew = new String(classFile(index), ISO_8859_1).replace("IntValue", "NewValue");
    Path jar = directory.resolve("community.jar");
    try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (var entry : MODULES.entrySet()) {
        out.putNextEntry(new ZipEntry(entry.getKey() + ".tla"));
        out.write(module(entry.getKey(), entry.getValue()).getBytes(UTF_8));
      }
      out.putNextEntry(new ZipEntry(index + ".class"));
      out.write(tooNew.getBytes(ISO_8859_1));
      out.putNextEntry(new ZipEntry("tlc2/overrides/Folds.class"));
      out.write(classFile(CommunityOperators.class.getName().replace('.', '/')));
    }
    return jar;
  }

  /// Returns the spec whose one variable starts at `x`, with these further definitions.
  private SpecEvaluator spec(String head, String x, Path... library) throws IOException {
    var body = head + "\nVARIABLE x\nInit == x = " + x + "\nNext == x' = x";
    var module = Files.writeString(directory.resolve("Own.tla"), module("Own", body));
    return SpecEvaluator.of(
        new TlcSpec(module, "INIT Init NEXT Next", List.of(library)), TlcJar.bundled());
  }

  private static String start(SpecEvaluator spec) {
    return Fields.field(spec.starts().getFirst(), "x").toString();
  }

  private static String randomBag(Random random) {
    return random
        .ints(random.nextInt(5), 0, 20)
        .distinct()
        .mapToObj(it -> it + " :> " + random.nextInt(1, 4) + " @@ ")
        .collect(joining("", "(", "<<>>)"));
  }

  @Test
  void theFourCommunityOperatorsAgreeWithTheirMeaningAndRaiseNoDoubt() throws IOException {
    var random = new Random(1);
    var cases = IntStream.range(0, 100).mapToObj(i -> "Agrees" + randomBag(random));
    var head =
        "EXTENDS Integers, Sequences, FiniteSets, TLC, SequencesExt, FiniteSetsExt, Functions, BagsExt\n"
            + MEANINGS
            + "NoBag == FoldBag(Mix, 0, <<0>>)";
    try (var spec = spec(head, cases.collect(joining(", ", "{", "}")), jarForANewerTlc())) {
      assertEquals("{<<TRUE, TRUE, TRUE, TRUE, TRUE>>}", start(spec));
      assertEquals(List.of(), spec.remarks().all());
      assertThrows(TlcException.class, () -> spec.service().constant("NoBag"));
    }
  }

  @ParameterizedTest
  @CsvSource({"EXTENDS Packed, Twice(4)", "'', LET P == INSTANCE Packed IN P!Twice(4)"})
  @Tag("exhaustive")
  void anotherOperatorWhoseOverrideIsDroppedRaisesADoubt(String head, String call)
      throws IOException {
    try (var spec = spec(head, call, jarForANewerTlc())) {
      assertEquals("0", start(spec));
      assertEquals(List.of("Twice"), spec.remarks().all().stream().map(Remark::subject).toList());
    }
  }

  @Test
  @Tag("exhaustive")
  void aClassThatOverridesAModuleIsKeptBesideOneThatDoesNot() throws IOException {
    Files.writeString(directory.resolve("Sum.tla"), module("Sum", "Valid(k) == TRUE"));
    var override =
        """
        import tlc2.value.impl.*;
        public class Sum {
          public static Value Valid(IntValue k) { return BoolValue.ValFalse; }
        }
        class Own {
          public static int Init() { return 0; }
        }
        """;
    var source = Files.writeString(directory.resolve("Sum.java"), override).toString();
    var tlc = TlcJar.bundled().path().toString();
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-cp", tlc, source));
    try (var spec = spec("EXTENDS Sum", "Valid(3)")) {
      assertEquals(Value.of(false).toString(), start(spec));
      assertEquals(List.of(), spec.remarks().all());
    }
  }
}
