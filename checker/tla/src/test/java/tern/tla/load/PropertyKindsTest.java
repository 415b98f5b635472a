package tern.tla.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.value.Value;
import tern.testing.TestSeed;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcSpec;

/// Compares Tern's analysis of random temporal formulas with their normal forms, and with their
/// values on random behaviours.
@Tag("seeded")
final class PropertyKindsTest {
  private static final int FORMULAS = 120;
  private static final int VALUES = 3;

  @SuppressWarnings("InlineFormatString") // too long to read inside a method
  private static final String MODULE =
      """
      ---- MODULE Kinds ----
      EXTENDS Naturals
      CONSTANT N
      VARIABLE x
      Spec == x \\in 0..2 /\\ [][x' \\in 0..2]_x
      Not(F) == ~F
      %s
      ====
      """;

  private final Random random = new Random(TestSeed.VALUE);
  private int quantifiers;

  /// A formula, of which the reference knows only atoms, `~`, `/\` and `[]`.
  ///
  /// @param test decides a behaviour, whose last state repeats forever
  /// @param clauses whether each clause of its conjunctive normal form has a `<>`
  /// @param negated the same for its negation
  private record Formula(
      String text, Predicate<List<Integer>> test, Set<Boolean> clauses, Set<Boolean> negated) {
    @SuppressWarnings("AnnotateFormatMethod") // the tests lack that annotation
    Formula written(String format, Object... parts) {
      return new Formula("(" + format.formatted(parts) + ")", test, clauses, negated);
    }

    Formula not() {
      return new Formula(
          "(~" + text + ")", test.negate(), /* clauses= */ negated, /* negated= */ clauses);
    }

    Formula and(Formula other) {
      var union = new HashSet<>(clauses);
      union.addAll(other.clauses);
      var product = new HashSet<Boolean>();
      negated.forEach(one -> other.negated.forEach(two -> product.add(one || two)));
      return new Formula("(" + text + " /\\ " + other + ")", test.and(other.test), union, product);
    }

    Formula or(Formula other) {
      return not().and(other.not()).not().written("%s \\/ %s", this, other);
    }

    Formula always() {
      return new Formula(
          "([]" + text + ")",
          run ->
              IntStream.range(0, run.size()).allMatch(i -> test.test(run.subList(i, run.size()))),
          clauses,
          Set.of(true));
    }

    Formula eventually() {
      return not().always().not().written("<>%s", this);
    }

    Formula choosing(Formula then, Formula otherwise) {
      var whole = not().or(then).and(or(otherwise));
      var opposite = not().or(then.not()).and(or(otherwise.not()));
      return new Formula(text, whole.test, whole.clauses, opposite.clauses);
    }

    @Override
    public String toString() {
      return text;
    }
  }

  private static Formula atom(String text, Predicate<List<Integer>> test) {
    return new Formula(text, test, Set.of(false), Set.of(false));
  }

  private Formula predicate() {
    int value = random.nextInt(VALUES);
    return atom("(x # " + value + ")", run -> run.getFirst() != value);
  }

  private Formula formula(int depth) {
    if (depth == 0) {
      var rises = atom("[x' > x]_x", run -> run.size() < 2 || run.get(1) >= run.getFirst());
      return switch (random.nextInt(8)) {
        case 0 -> rises.always();
        case 1 -> rises.not().eventually().written("<><<x' < x>>_x");
        case 2, 3, 4 -> predicate().always();
        default -> predicate();
      };
    }
    var a = formula(depth - 1);
    var b = formula(random.nextInt(depth));
    var p = predicate();
    int i = quantifiers++;
    return switch (random.nextInt(16)) {
      case 0 -> a.not();
      case 1 -> a.not().written("Not(%s)", a);
      case 2 -> a.and(b);
      case 3 -> a.or(b);
      case 4 -> a.not().or(b).written("%s => %s", a, b);
      case 5 -> a.choosing(b, b.not()).written("%s <=> %s", a, b);
      case 6 -> a.eventually();
      case 7 -> a.not().eventually().not();
      case 8 -> a.not().or(b.eventually()).always().written("%s ~> %s", a, b);
      case 9 -> p.choosing(a, b).written("IF %s THEN %s ELSE %s", p, a, b);
      case 10 -> b.written("CASE N = 1 -> %s [] N = 3 -> %s [] OTHER -> %1$s", a, b);
      case 11 -> a.written("N > 2 => %s", a);
      case 12 -> a.and(b).written("\\A i%s \\in 1..2 : IF i%1$s = 1 THEN %s ELSE %s", i, a, b);
      case 13 -> a.or(b).written("\\E i%s \\in 1..2 : IF i%1$s = 1 THEN %s ELSE %s", i, a, b);
      default -> a.always();
    };
  }

  @Test
  void kindsAndViolationsAgreeWithTheReference(@TempDir Path directory) throws IOException {
    var formulas = Stream.generate(() -> formula(random.nextInt(1, 4))).limit(FORMULAS).toList();
    var definitions = new StringBuilder();
    var config = new StringBuilder("SPECIFICATION Spec CONSTANT N = 3 PROPERTIES");
    for (int i = 0; i < FORMULAS; i++) {
      definitions.append("P%s == %s\n".formatted(i, formulas.get(i)));
      config.append(" P").append(i);
    }
    var module = Files.writeString(directory.resolve("Kinds.tla"), MODULE.formatted(definitions));
    try (var spec = SpecEvaluator.of(new TlcSpec(module, config.toString()), TlcJar.bundled())) {
      var shapes = spec.shapes();
      for (int i = 0; i < FORMULAS; i++) {
        var shape = shapes.get(i);
        var it = formulas.get(i);
        assertEquals(it.clauses.contains(true), shape.hasLiveness(), it.text);
        assertEquals(
            it.clauses.contains(false), shape.hasSafety() || shape.hasOtherSafety(), it.text);
      }
      for (int runs = 0; runs < 20; runs++) {
        var run = random.ints(random.nextInt(1, 5), 0, VALUES).boxed().toList();
        var violated = violatedBy(run, spec);
        for (int i = 0; i < FORMULAS; i++) {
          var shape = shapes.get(i);
          var it = formulas.get(i);
          if (violated.contains(shape.name())) {
            assertFalse(it.test.test(run), it + " in " + run);
          } else if (!it.test.test(run)) {
            assertTrue(shape.hasLiveness() || shape.hasOtherSafety(), it + " in " + run);
          }
        }
      }
    }
  }

  private static List<String> violatedBy(List<Integer> run, SpecEvaluator spec) {
    var states = spec.starts().stream().sorted().toList();
    var violated = new ArrayList<String>();
    Value last = null;
    for (int value : run) {
      violated.addAll(spec.violatedBy(last, states.get(value)));
      last = states.get(value);
    }
    return violated;
  }
}
