package tern.tla.eval;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;
import tern.checker.value.Diff;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.tla.eval.RandomSpec.Case;
import tern.tla.eval.RandomSpec.Kind;
import tern.tla.formula.Formula;
import tern.tla.formula.Formula.Binder;
import tern.tla.formula.Primitive;
import tern.tla.formula.ResolvedSpec;
import tern.tla.formula.Symbol;
import tern.tla.load.SpecEvaluator;
import tern.tla.tlc.TlcJar;

/// Compares the evaluator with TLC on random specs. If the evaluator gives an answer, TLC gives the
/// same, and neither fails nor warns. It may leave a formula to TLC, but seldom a sound one.
///
/// `-Dspecs=100` compares more specs, `-Dspecs.from=7` begins with that seed, and
/// `-Dspecs.verbose=true` prints what was left to TLC. A long run can meet one known difference:
/// TLC refuses to match `<<a, b>>` with a pair that was built as `[i \in {1, 2} |-> e]`.
final class RandomFormulasTest {
  @TempDir private Path directory;

  static LongStream seeds() {
    long first = Long.getLong("specs.from", 1);
    return LongStream.range(first, first + Long.getLong("specs", 1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("exhaustive")
  void tlcGivesEachAnswerOfTheEvaluator(long seed) throws IOException {
    var random = new RandomSpec(seed);
    try (var spec = SpecEvaluator.of(random.writeTo(directory), TlcJar.bundled())) {
      var comparison = new Comparison(spec, random.names(Kind.VALUE));
      var states = ((Tuple) spec.service().constant("States")).elements();
      var sound = new ArrayList<Case>();
      var refused = new ArrayList<String>();
      for (var it : random.cases()) {
        int known = comparison.refusals.size();
        comparison.subject = it.definition();
        states.forEach(state -> compare(it, state, states.getFirst(), comparison));
        if (it.isSound()) {
          sound.add(it);
          comparison.refusals.stream().skip(known).limit(1).forEach(refused::add);
        }
      }
      comparison.subject =
          String.join("\n", random.cases(Kind.START).stream().map(Case::definition).toList());
      int known = comparison.refusals.size();
      comparison.initialStates();
      comparison.refusals.stream().skip(known).forEach(refused::add);
      if (Boolean.getBoolean("specs.verbose")) {
        System.out.printf(
            "seed %d: %d answers, %d of %d sound refused%n",
            seed, comparison.answers, refused.size(), sound.size());
        refused.forEach(it -> System.out.println("REFUSED " + it));
      }
      assertEquals("", String.join("\n\n", comparison.differences.values()));
      assertTrue(refused.size() * 50 < sound.size(), () -> String.join("\n\n", refused));
      if (seed == 1) {
        // TLA+ has no way to write ATTEMPT.
        assertEquals(List.of(Primitive.ATTEMPT), missingForms(comparison.resolved));
      }
    }
  }

  private static void compare(Case formula, Value state, Value first, Comparison comparison) {
    switch (formula.kind()) {
      case VALUE -> comparison.value(formula.name(), state);
      case STEP -> comparison.steps(enabling(formula, state));
      case CHANGE -> {
        comparison.allows(formula.name(), first, state);
        comparison.allows(formula.name(), state, first);
      }
      case START -> {} // all are compared at once
    }
  }

  /// Returns the primitives, the binders and the kinds of formula that a spec lacks.
  private static List<?> missingForms(ResolvedSpec spec) {
    var seen = Collections.newSetFromMap(new IdentityHashMap<>());
    visit(spec, seen);
    return Stream.of(Primitive.values(), Binder.values(), Formula.class.getPermittedSubclasses())
        .flatMap(Stream::of)
        .filter(it -> !seen.contains(it))
        .toList();
  }

  private static void visit(@Nullable Object part, Set<Object> seen) {
    if (part == null || !seen.add(part)) {
      return;
    }
    seen.add(part.getClass());
    switch (part) {
      case List<?> items -> items.forEach(it -> visit(it, seen));
      case Map<?, ?> entries -> entries.values().forEach(it -> visit(it, seen));
      case Symbol.Definition it -> visit(it.body(), seen);
      case Record it -> {
        for (var component : it.getClass().getRecordComponents()) {
          visit(ReflectionSupport.invokeMethod(component.getAccessor(), it), seen);
        }
      }
      default -> {}
    }
  }

  private static Value enabling(Case action, Value state) {
    var variables = new HashMap<>(Diff.mappings(state));
    variables.put(Value.of("k"), Value.of(action.number()));
    return Value.function(variables);
  }
}
