package tern.tla.tlc;

import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.value.Value;
import tern.tla.eval.TranslatedSpec;
import tern.tla.eval.value.Undefined;
import tern.tla.wire.ExportRequest;

/// Tests that Tern's evaluator gives each step the name that it has with TLC.
final class EvaluatedNamesTest {
  private static final String DIAL =
      """
      ---- MODULE Dial ----
      EXTENDS Integers
      CONSTANT At
      VARIABLE v
      Turn(n) == v = At /\\ v' = v + n
      Any == \\E n \\in {1, 2} : Turn(n)
      Next == Any \\/ (v = At /\\ v' = 0)
      ====
      """;

  /// Each style of action is enabled for its own value of `x`.
  private static final String STYLES =
      """
      CONSTANT Open(_)
      Go(n) == x' = n
      When(n) == x = n /\\ Go(0)

      first(self) == x = 1 /\\ Go(0)
      second(self) == x = 1 /\\ Go(1)
      worker(self) == first(self) \\/ second(self)
      Terminating == x = 2 /\\ UNCHANGED x

      Local == LET Own(n) == x = 3 /\\ Go(n) IN Own(1) \\/ Own(2) \\/ When(103)
      Take(m) == Go(m % 2)
      Inbox == \\E m \\in {n \\in 1..3 : x = 4} : Take(m)
      Restart == x = 5 /\\ x' = 0
      Other == x = 5 /\\ x' = 1
      Timeout == Other \\/ (x > 0 /\\ Restart) \\/ (x = 5 /\\ x' = 2)

      Add(k) == x = 6 /\\ Go(k)
      Logged(A) == A /\\ x' < 9
      Twice(A) == Logged(A)
      Each(Op(_)) == \\E k \\in {3, 4} : Op(k)
      Both(A, B) == A /\\ B
      Apply(F(_)) == x = 7 /\\ x' = F(x)
      Assign(new, value) == x = 8 /\\ new = value /\\ x' > 0
      Equal(new, value) == x = 8 /\\ new = value

      Drop(m) == FALSE /\\ Go(m)
      MCDrop(m) == x = 9 /\\ Go(m)
      MCOpen(m) == x = 10 /\\ Go(m)

      D == INSTANCE Dial WITH At <- 11, v <- x
      P(at) == INSTANCE Dial WITH At <- at, v <- x

      Low == x' < 2
      Even == x' % 2 = 0
      Within(S) == x' = 1 /\\ x \\in S

      Next == \\/ \\E self \\in {1} : worker(self)
              \\/ Terminating \\/ Local \\/ Inbox \\/ Restart \\/ Timeout
              \\/ Logged(Add(1)) \\/ Twice(Add(2)) \\/ Each(Add) \\/ Each(LAMBDA k : Add(k + 2))
              \\/ Both(Add(7), Go(7)) \\/ Apply(LAMBDA n : n + 1) \\/ Assign(x', 3)
              \\/ Equal(x', 4) \\/ Drop(x) \\/ Open(1) \\/ D!Next \\/ P(12)!Turn(5)
              \\/ x = 13 /\\ x' \\in 0..2 /\\ (Low \\/ Even)
              \\/ x = 14 /\\ \\A k \\in {1} : Go(k)
              \\/ x = 15 /\\ Within(Nat)
              \\/ x = 16 /\\ Within(0..20000)
      Spec == x = 0 /\\ [][Next]_x
      """;

  @TempDir private Path directory;

  /// Compares the steps for the values of `x` up to `last`, and returns those that TLC must take.
  private Set<Integer> compare(String definitions, String config, int last) throws IOException {
    Files.writeString(directory.resolve("Dial.tla"), DIAL);
    var leftToTlc = new TreeSet<Integer>();
    try (var tlc = SpecService.open(Specs.TLC, Specs.own(directory, definitions, config), 1)) {
      var spec =
          TranslatedSpec.of(
              tlc.resolved(new ExportRequest(List.of(), List.of(), List.of(), "", "")));
      for (int x = 1; x <= last; x++) {
        var state = Value.record(Map.of("x", Value.of(x)));
        var expected =
            tlc.namedStepsWithoutHelpers(List.of(state)).getFirst().stream()
                .map(it -> it.action() + " to " + it.state())
                .collect(toCollection(TreeSet::new));
        assertFalse(expected.isEmpty());
        try {
          assertEquals(expected, steps(spec, state), "from " + state);
        } catch (Undefined _) {
          leftToTlc.add(x);
        }
      }
    }
    return leftToTlc;
  }

  private static Set<String> steps(TranslatedSpec spec, Value state) {
    var numbering = spec.numbering();
    var found = spec.evaluator().successors(numbering.numbers(state));
    var steps = new TreeSet<String>();
    var next = new int[spec.width()];
    for (int i = 0; i < found.count(); i++) {
      found.copyState(i, next);
      steps.add(numbering.action(found.event(i)) + " to " + numbering.state(next));
    }
    return steps;
  }

  @Test
  void onlyAStepWithAHugeArgumentNeedsTlc() throws IOException {
    assertEquals(Set.of(15, 16), compare(STYLES, "CONSTANTS Drop <- MCDrop Open <- MCOpen", 16));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  @Tag("exhaustive")
  void theStepsOfARandomRelationHaveTheSameNames(long seed) throws IOException {
    int last = RandomRelation.STATES - 1;
    assertTrue(compare(RandomRelation.definitions(seed), "", last).size() < last);
  }
}
