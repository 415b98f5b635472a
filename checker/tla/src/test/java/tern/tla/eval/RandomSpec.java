package tern.tla.eval;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import tern.tla.child.patch.CommunityOperators;
import tern.tla.tlc.TlcSpec;

/// A spec with many random formulas, so that one start of TLC serves them all. The variable `k`
/// says which action is enabled.
final class RandomSpec {
  private static final String HEAD =
      """
      ---- MODULE Random ----
      EXTENDS Integers, Sequences, FiniteSets, TLC, Bags, SequencesExt, FiniteSetsExt, Functions, BagsExt
      CONSTANTS N, M, m1, m2, Nil, Replaced(_, _)
      VARIABLES k, x, y, t, s, f, r
      records == <<f, r>>
      Cell(top) == INSTANCE Cell WITH v <- x, Top <- top
      Total == INSTANCE Cell WITH v <- x + y, Top <- N
      Second(a, b) == b
      Either(c, a, b) == IF c THEN a ELSE b
      Apply(F(_), a) == F(a)
      Apply2(F(_, _), a, b) == F(a, b)
      Assign(a, b) == a = b
      Same(a) == a' = a
      Twice(a) == a + a + k - k
      Weight(m) == f[m] * 2 + Cardinality({e \\in t : e > f[m]})
      RECURSIVE Sum(_), Even(_), Odd(_)
      Sum(S) == IF S = {} THEN 0 ELSE LET e == CHOOSE e \\in S : TRUE IN e + Sum(S \\ {e})
      Even(n) == IF n = 0 THEN y % 2 = 0 ELSE Odd(n - 1)
      Odd(n) == IF n = 0 THEN FALSE ELSE Even(n - 1)
      Add(n) == x' = x + n
      Move(n) == x' = n /\\ y' \\in {x, n} /\\ UNCHANGED <<t, s, records>>
      Base == [k |-> 0, x |-> 1, y |-> 2, t |-> {0, 2}, s |-> <<"zebra", "ant">>,
               f |-> m1 :> 1 @@ m2 :> 3, r |-> [a |-> 2, b |-> {m2}]]
      \\* Most states differ from the first in one part, so that a memo that ignores it is wrong.
      States == <<Base, [Base EXCEPT !.x = 0], [Base EXCEPT !.y = 1], [Base EXCEPT !.t = {1, 2, 3}],
                  [Base EXCEPT !.s = <<>>], [Base EXCEPT !.f[m1] = -2], [Base EXCEPT !.f[m2] = 0],
                  [Base EXCEPT !.r.a = 0], [Base EXCEPT !.r.b = {Nil, m1}],
                  [Base EXCEPT !.x = 3, !.y = -3, !.t = {}, !.s = <<"a">>]>>
      """;

  /// The other modules. Tern's overrides replace the useless definitions.
  private static final Map<String, String> MODULES =
      Map.of(
          "Cell",
              "EXTENDS Integers\nCONSTANT Top\nVARIABLE v\nRoom == Top - v\nBump == Room > 0 /\\ v' = v + 1",
          "SequencesExt", "SetToSeq(S) == 0",
          "FiniteSetsExt", "FoldSet(op(_, _), base, S) == 0",
          "Functions", "FoldFunctionOnSet(op(_, _), base, f, S) == 0",
          "BagsExt", "FoldBag(op(_, _), base, B) == 0");

  enum Kind {
    /// A state function.
    VALUE(500),
    /// An action of `Next`.
    STEP(80),
    /// A `PROPERTY` of the form `[][A]_v`.
    CHANGE(30),
    /// A disjunct of `Init`.
    START(6);

    private final int count;

    Kind(int count) {
      this.count = count;
    }
  }

  /// A definition, which has a line to itself.
  ///
  /// @param isSound whether it is well-typed, and uses no operator outside its domain
  record Case(Kind kind, int number, String text, boolean isSound) {
    String name() {
      return kind.name().toLowerCase(Locale.ROOT) + number;
    }

    String definition() {
      return name() + " == " + text;
    }
  }

  private final List<Case> cases = new ArrayList<>();
  private final String rules;
  private final Random random;
  private final Grammar.Writer writer;

  RandomSpec(long seed) throws IOException {
    rules = new String(bytes(RandomSpec.class, "formulas.grammar"), UTF_8);
    random = new Random(seed);
    writer = new Grammar.Writer(random, Grammar.of(rules, "constant", "state"));
    for (var kind : Kind.values()) {
      for (int i = 0; i < kind.count; i++) {
        cases.add(draw(kind, cases.size() + 1));
      }
    }
  }

  /// Draws a case. A quarter have risky operators, and another quarter also have wrong types. A
  /// start has neither, since one failure would hide all other starts.
  private Case draw(Kind kind, int k) {
    int mode = kind == Kind.START ? 0 : random.nextInt(4);
    var risky = mode >= 2 ? "risky" : "none";
    writer.mistakes = mode == 3 ? 0.15 : 0;
    int depth = 1 + random.nextInt(mode == 3 ? 2 : 3);
    var text =
        switch (kind) {
          // With k, it is not among the constants that TLC evaluates as it loads the spec.
          case VALUE -> "<<k, %s>>".formatted(write(valueType(), depth, "state", risky));
          case STEP ->
              "k = %d /\\ k' = k /\\ %s"
                  .formatted(k, write("Step", depth + 1, "state", "assignment", "step", risky));
          case CHANGE ->
              "[][%s]_<<x, y, t, f>>".formatted(write("Bool", depth, "state", "change", risky));
          case START ->
              "k = %d /\\ %s /\\ y = x + 1 /\\ s = <<>> /\\ f = Base.f /\\ r = Base.r"
                  .formatted(k, write("Start", depth, "assignment", "init"));
        };
    return new Case(kind, k, text, /* isSound= */ mode < 2);
  }

  private String valueType() {
    return (random.nextInt(5) == 0 ? "Sorted " : "") + writer.anyType();
  }

  private String write(String type, int depth, String... sections) {
    var all = Stream.concat(Stream.of("constant"), Stream.of(sections)).toArray(String[]::new);
    return writer.write(Grammar.of(rules, all), type, depth);
  }

  List<Case> cases() {
    return cases;
  }

  List<Case> cases(Kind kind) {
    return cases.stream().filter(it -> it.kind == kind).toList();
  }

  List<String> names(Kind kind) {
    return cases(kind).stream().map(Case::name).toList();
  }

  /// Writes the modules to a directory.
  TlcSpec writeTo(Path directory) throws IOException {
    for (var it : MODULES.entrySet()) {
      var text = "---- MODULE %s ----\n%s\n====\n".formatted(it.getKey(), it.getValue());
      Files.writeString(directory.resolve(it.getKey() + ".tla"), text);
    }
    // Tern supplies its overrides if the library has some that TLC does not load.
    var overrides = Files.createDirectories(directory.resolve("tlc2/overrides"));
    Files.write(
        overrides.resolve("Unloaded.class"),
        bytes(CommunityOperators.class, "CommunityOperators.class"));
    var module =
        HEAD
            + cases.stream().map(it -> it.definition() + "\n").collect(joining())
            + "Init == %s\n".formatted(String.join(" \\/ ", names(Kind.START)))
            + "Next == %s\n====\n".formatted(String.join(" \\/ ", names(Kind.STEP)));
    var config =
        """
        INIT Init NEXT Next
        CONSTANTS N = 2 M = {m1, m2} m1 = m1 m2 = m2 Nil = Nil Replaced <- Second
        PROPERTIES
        """;
    return new TlcSpec(
        Files.writeString(directory.resolve("Random.tla"), module),
        config + String.join(" ", names(Kind.CHANGE)));
  }

  private static byte[] bytes(Class<?> neighbour, String file) throws IOException {
    try (var in = neighbour.getResourceAsStream(file)) {
      return Objects.requireNonNull(in, file).readAllBytes();
    }
  }
}
