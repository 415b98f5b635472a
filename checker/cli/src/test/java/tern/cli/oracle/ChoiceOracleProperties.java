package tern.cli.oracle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import net.jqwik.api.Data;
import net.jqwik.api.ForAll;
import net.jqwik.api.FromData;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple.Tuple1;
import tern.spec.Spec;
import tern.spec.SpecCoverage;
import tern.support.Cleanup;

/// Tests what `Spec` claims about choices, on random receivers of up to four messages. Each spec
/// writes the choice of a message in one of many ways, and its drivers observe random variables.
@Tag("exhaustive")
class ChoiceOracleProperties {
  private static final List<String> VARIABLES = List.of("net", "last", "at");
  private static final int STATES = 3;
  private static final int STEPS = 4_000;

  /// The ways to write `Deliver`, each with its call in `Next`. `TAKE(m)` stands for the removal of
  /// a message, and `APPLY(m)` for its effect.
  private enum Form {
    PARAMETER("Deliver(m) == TAKE(m) /\\ APPLY(m)", "\\E m \\in net : Deliver(m)"),
    EXISTS("Deliver == \\E m \\in net : TAKE(m) /\\ APPLY(m)", "Deliver"),
    HELPER("Pick == \\E m \\in net : TAKE(m)\nDeliver == Pick /\\ APPLY(last')", "Deliver"),
    SIBLING("Deliver == APPLY(last')", "\\E m \\in net : TAKE(m) /\\ Deliver"),
    MEMBER("Deliver == last' \\in net /\\ TAKE(last') /\\ APPLY(last')", "Deliver"),
    SUBSET(
        "Deliver == net' \\in {net \\ {m} : m \\in net} /\\ last' \\in net \\ net' /\\ APPLY(last')",
        "Deliver"),
    DISJUNCTS(
        "Deliver == (TAKE(1) \\/ TAKE(2) \\/ TAKE(3) \\/ TAKE(4)) /\\ APPLY(last')", "Deliver"),
    WRAPPER(
        "Deliver == APPLY(last')\nWith(m, A) == TAKE(m) /\\ A",
        "\\E m \\in 1..4 : With(m, Deliver)"),
    TWO_WRAPPERS(
        "Deliver == APPLY(last')\nOldest(A) == TAKE(1) /\\ A\nOther(A) == (\\E m \\in 2..4 : TAKE(m)) /\\ A",
        "Oldest(Deliver) \\/ Other(Deliver)");

    final String definitions;
    final String call;

    Form(String definitions, String call) {
      this.definitions = definitions;
      this.call = call;
    }
  }

  /// The reference for a spec.
  ///
  /// @param next the state after each message, in each state; both count from 1
  private record Receiver(int messages, List<List<Integer>> next) {
    static Receiver of(RandomGenerator random) {
      var rows = random.ints(STATES).mapToObj(_ -> random.ints(4, 1, STATES + 1).boxed().toList());
      return new Receiver(random.nextInt(2, 5), rows.toList());
    }

    String module(Form form, RandomGenerator random) {
      var call =
          Machine.pick(
              List.of("(%s)", "(at > 0 /\\ (%s))", "(IF net = {} THEN FALSE ELSE (%s))"), random);
      return """
      ---- MODULE Root ----
      EXTENDS Integers
      VARIABLES net, last, at
      Init == net = 1..%d /\\ last = 0 /\\ at = 1
      Table == %s
      %s
      Read(r) == r = at /\\ net = {} /\\ UNCHANGED <<net, last, at>>
      Next == %s \\/ \\E r \\in 1..3 : Read(r)
      ====
      """
          .formatted(
              messages,
              next.toString().replace("[", "<<").replace("]", ">>"),
              form.definitions,
              call.replace("%s", form.call))
          .replaceAll(
              "TAKE\\((.*?)\\)", "($1 \\\\in net /\\\\ net' = net \\\\ {$1} /\\\\ last' = $1)")
          .replaceAll("APPLY\\((.*?)\\)", "at' = Table[at][$1]");
    }
  }

  /// Code that follows a [Receiver]. With the planted bug, a late message makes it read wrongly.
  abstract static class Code {
    final TreeSet<Integer> net = new TreeSet<>();
    private final Receiver receiver;
    private final List<String> observed;
    private final boolean hasBug;
    private boolean isCorrupt;
    private int last;
    private int at = 1;

    private Code(Receiver receiver, List<String> observed, boolean hasBug) {
      this.receiver = receiver;
      this.observed = observed;
      this.hasBug = hasBug;
      net.addAll(List.of(1, 2, 3, 4).subList(0, receiver.messages));
    }

    final void receive(int m) {
      isCorrupt |= hasBug && m < last;
      net.remove(m);
      last = m;
      at = receiver.next.get(at - 1).get(m - 1);
    }

    int read() {
      return isCorrupt ? 0 : at;
    }

    Map<String, ?> observe() {
      var all = new HashMap<>(Map.of("net", net, "last", last, "at", at));
      all.keySet().retainAll(observed);
      return all;
    }
  }

  @Data
  Iterable<Tuple1<Long>> seeds() {
    return Seeds.of(0, Form.values().length);
  }

  @Property
  @FromData("seeds")
  void aReorderingBugFailsOrIsWarnedOfAndAFullDriverIsNot(@ForAll long seed) throws IOException {
    var random = new SplittableRandom(seed);
    var form = Form.values()[Math.floorMod(seed, Form.values().length)];
    var receiver = Receiver.of(random);
    var observed = Machine.some(VARIABLES, random);
    var directory = Cleanup.temporaryDirectory();
    Files.writeString(directory.resolve("Root.cfg"), "INIT Init NEXT Next");
    var spec =
        Spec.of(Files.writeString(directory.resolve("Root.tla"), receiver.module(form, random)));
    try (var _ = spec.series()) { // keeps TLC running
      if (List.of(Form.PARAMETER, Form.EXISTS, Form.HELPER).contains(form)) {
        assertNoWarning(spec.cover(told(receiver, observed, /* hasBug= */ false), 1));
        assertThrows(
            AssertionError.class,
            () -> spec.test(told(receiver, observed, /* hasBug= */ true), STEPS, 1));
      }
      if (form != Form.PARAMETER) {
        assertWarning(spec.test(untold(receiver, observed, /* hasBug= */ true, () -> 0), STEPS, 1));
        var anyOrder =
            spec.test(untold(receiver, observed, /* hasBug= */ false, random::nextInt), STEPS, 1);
        if (showsChoice(receiver, observed, 1, List.of(1, 2, 3, 4).subList(0, receiver.messages))) {
          assertNoWarning(anyOrder);
        } else {
          assertWarning(anyOrder);
        }
      }
    } finally {
      Cleanup.delete(directory);
    }
  }

  /// Whether the observed variables show which message was taken, in each state from here on.
  private static boolean showsChoice(
      Receiver receiver, List<String> observed, int at, List<Integer> net) {
    if (observed.contains("net") || observed.contains("last") || net.size() < 2) {
      return true;
    }
    var row = receiver.next.get(at - 1);
    return observed.contains("at")
        && net.stream().map(m -> row.get(m - 1)).distinct().count() == net.size()
        && net.stream()
            .allMatch(m ->
                showsChoice(
                    receiver,
                    observed,
                    row.get(m - 1),
                    net.stream().filter(it -> !it.equals(m)).toList()));
  }

  private static Supplier<Code> told(Receiver receiver, List<String> observed, boolean hasBug) {
    return () ->
        new Code(receiver, observed, hasBug) {
          @SuppressWarnings("unused") // found by reflection
          void deliver(int m) {
            receive(m);
          }
        };
  }

  private static Supplier<Code> untold(
      Receiver receiver, List<String> observed, boolean hasBug, Supplier<Integer> index) {
    return () ->
        new Code(receiver, observed, hasBug) {
          @SuppressWarnings("unused") // found by reflection
          void deliver() {
            receive(List.copyOf(net).get(Math.floorMod(index.get(), net.size())));
          }
        };
  }

  private static void assertWarning(SpecCoverage coverage) {
    var text = coverage.toString();
    assertTrue(
        text.matches("(?s).*Warning: [^\n]* of Deliver[^\n]* differ in [^\n]*last, net.*"), text);
    assertFalse(text.matches("(?s).* (\\d+) of \\1 outcomes.*"), text);
  }

  private static void assertNoWarning(SpecCoverage coverage) {
    var text = coverage.requireComplete().toString();
    assertEquals(1, text.lines().count(), text);
    assertTrue(text.matches(".* (\\d+) of \\1 outcomes.*"), text);
  }
}
