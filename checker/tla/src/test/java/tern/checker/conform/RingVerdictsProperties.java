package tern.checker.conform;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import tern.checker.engine.Step;
import tern.harness.Assumes;
import tern.harness.Check;
import tern.harness.Fairness;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.harness.StateMachine;
import tern.support.Cleanup;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcPool;
import tern.tla.tlc.TlcSpec;
import tern.tla.tlc.Verdict;

/// Tests on random graphs of 2 to 400 states that [Check] and TLC give the same liveness verdicts.
/// [LivenessVerdictsProperties] has more shapes of graph, but only tiny ones.
///
/// A violation ends TLC's process, so few cases are violated. Most of these have a size at which a
/// hash table is three quarters full.
@Tag("seeded")
class RingVerdictsProperties {
  private static final int LARGEST = 400;
  private static final int HOLDING = 20;
  private static final int VIOLATED = 2;
  private static final List<Integer> FULL_TABLES = List.of(48, 96, 192, 384);

  private static final String MODULE =
      """
      ---- MODULE Ring ----
      EXTENDS Naturals
      CONSTANTS Size, Gates, Jumps, Exits, Special
      VARIABLE x
      Move == x < Size /\\ x' = (x + 1) % Size
      Jump == \\E j \\in Jumps : x = j \\div Size /\\ x' = j % Size
      Leave == x \\in Exits /\\ x' = Size
      Unfair == /\\ x = 0 /\\ [][Move \\/ Jump \\/ Leave]_x
                /\\ WF_x(x \\notin Gates /\\ Move)
                /\\ \\A g \\in Gates : SF_x(x = g /\\ Move)
      Weak == Unfair /\\ WF_x(Leave)
      Strong == Unfair /\\ SF_x(Leave)
      EVENTUALLY == []<>(x = Size)
      LEADS_TO == x = Special ~> x = Size
      INEVITABLY == <>(x = Size)
      EVENTUALLY_ALWAYS == <>[](x # Special)
      ====
      """;

  private record Label(String action, int parameter) {}

  /// A ring of states with some jumps across it, and perhaps an exit to one more state.
  ///
  /// @param gates the states whose step has a fairness condition of its own, so that a checker
  ///   which overlooks one of them finds no fair loop
  /// @param jumps each is `from * size + to`
  /// @param leaving the module's specification, which says how fair the exit is
  private record Ring(
      int size,
      Set<Integer> gates,
      Set<Integer> jumps,
      Set<Integer> exits,
      String leaving,
      Kind kind,
      int special)
      implements StateMachine<Integer, Label>, Assumes<Integer> {

    static Ring draw(Random random, int size, int jumps) {
      return new Ring(
          size,
          some(random, 5, size),
          some(random, jumps, size * size),
          some(random, size < LARGEST ? random.nextInt(3) : 0, size),
          List.of("Unfair", "Weak", "Strong").get(random.nextInt(3)),
          RandomCase.KINDS.stream().filter(Kind::isLiveness).toList().get(random.nextInt(4)),
          random.nextInt(size));
    }

    private static Set<Integer> some(Random random, int count, int bound) {
      return new TreeSet<>(random.ints(count, 0, bound).boxed().toList());
    }

    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, Label>> steps(Integer x) {
      var steps = new ArrayList<Step<Integer, Label>>();
      if (x < size) {
        var label = gates.contains(x) ? new Label("Pass", x) : new Label("Walk", 0);
        steps.add(new Step<>(label, (x + 1) % size));
      }
      jumps.stream()
          .filter(it -> it / size == x)
          .forEach(it -> steps.add(new Step<>(new Label("Jump", it), it % size)));
      if (exits.contains(x)) {
        steps.add(new Step<>(new Label("Leave", 0), size));
      }
      return steps;
    }

    @Override
    public String action(Label label) {
      return label.action();
    }

    @Override
    public List<Fairness<?>> fairness() {
      var all = new ArrayList<Fairness<?>>();
      if (gates.size() < size) {
        all.add(Fairness.weak("Walk"));
      }
      all.add(Fairness.strong("Pass").each());
      if (!exits.isEmpty() && !leaving.equals("Unfair")) {
        all.add(leaving.equals("Weak") ? Fairness.weak("Leave") : Fairness.strong("Leave"));
      }
      return all;
    }

    @Override
    public List<Property<Integer>> properties() {
      Predicate<Integer> hasLeft = x -> x == size;
      return List.of(
          switch (kind) {
            case EVENTUALLY -> Property.eventually("Claim", hasLeft);
            case LEADS_TO -> Property.leadsTo("Claim", x -> x == special, hasLeft);
            case INEVITABLY -> Property.inevitably("Claim", hasLeft);
            default -> Property.eventuallyAlways("Claim", x -> x != special);
          });
    }

    boolean holds() {
      return Check.of(this).threads(1).run().violations().isEmpty();
    }

    String config() {
      return "SPECIFICATION %s PROPERTY %s CONSTANTS Size = %s Gates = %s Jumps = %s Exits = %s Special = %s"
          .formatted(leaving, kind, size, set(gates), set(jumps), set(exits), special);
    }

    private static String set(Set<Integer> elements) {
      return elements.stream().map(String::valueOf).collect(joining(", ", "{", "}"));
    }
  }

  @net.jqwik.api.Property(tries = 1, edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.OFF)
  @Tag("exhaustive")
  void theVerdictsAreThoseOfTlc(@ForAll long seed) throws IOException {
    var random = new Random(seed);
    var cases = new ArrayList<Ring>();
    cases.addAll(anySize(random).filter(Ring::holds).limit(HOLDING).toList());
    cases.addAll(anySize(random).filter(it -> !it.holds()).limit(VIOLATED).toList());
    for (int size : FULL_TABLES) {
      var rings = Stream.generate(() -> Ring.draw(random, size, /* jumps= */ 0));
      cases.addAll(rings.filter(it -> !it.holds()).limit(1).toList());
    }
    var directory = Cleanup.temporaryDirectory();
    try (var pool = new TlcPool(TlcJar.bundled(), LARGEST)) {
      var module = Files.writeString(directory.resolve("Ring.tla"), MODULE);
      for (var ring : cases) {
        var verdict = pool.start(new TlcSpec(module, ring.config()), 1, _ -> {}).await().verdict();
        var expected = ring.holds() ? Verdict.Holds.class : Verdict.TemporalViolated.class;
        assertEquals(expected, verdict.getClass(), ring::config);
      }
    } finally {
      Cleanup.delete(directory);
    }
  }

  private static Stream<Ring> anySize(Random random) {
    return Stream.generate(
        () -> Ring.draw(random, random.nextInt(2, LARGEST + 1), random.nextInt(4)));
  }
}
