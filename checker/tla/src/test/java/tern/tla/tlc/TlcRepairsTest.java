package tern.tla.tlc;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tern.tla.wire.Remark;

/// Tests each repair of the bundled TLC on a spec whose verdict is wrong without it.
final class TlcRepairsTest {
  private static final String INVARIANT = "INVARIANT Claim";
  private static final String PROPERTY = "PROPERTY Claim";

  private static TlcJar unrepaired;

  @TempDir Path directory;

  enum Case {
    CACHED_ARGUMENT(
        Verdict.InvariantViolated.class,
        INVARIANT,
        """
        Move(new, rise) == new \\in 0..3 /\\ rise > 0
        Raise(old, new) == Move(new, new - old)
        Spec == x = 0 /\\ [][Raise(x, x')]_x
        Claim == x < 3
        """),
    FALSE_ALARM_BY_A_CACHED_ARGUMENT(
        Verdict.Holds.class,
        INVARIANT,
        """
        Move(new, rise) == new \\in 0..3 /\\ rise <= 0
        Lower(old, new) == Move(new, new - old)
        Spec == x = 1 /\\ [][Lower(x, x')]_x
        Claim == x < 3
        """),
    CACHED_PRODUCT(
        Verdict.InvariantViolated.class,
        INVARIANT,
        """
        Move(new, twice) == new \\in 0..3 /\\ twice > 0
        Spec == x = 0 /\\ [][x >= 0 /\\ Move(x', 2 * x')]_x
        Claim == x < 3
        """),
    CACHED_SUBSCRIPT(
        Verdict.InvariantViolated.class,
        INVARIANT,
        """
        VARIABLE y
        Early(v) == v = 0 /\\ <<x' = 1>>_v /\\ UNCHANGED y
        Late(v) == v = 1 /\\ UNCHANGED y /\\ <<x' = 2>>_v
        Spec == x = 0 /\\ y = 0 /\\ [][Early(x) \\/ Late(x)]_<<x, y>>
        Claim == x < 2
        """),
    LAZY_SEQUENCE(
        Verdict.InvariantViolated.class,
        INVARIANT,
        """
        Zeros(n) == LET f[i \\in 1..n] == IF i = 1 THEN 0 ELSE f[i - 1] IN f
        Spec == x = <<>> /\\ [][x = <<>> /\\ x' = Append([Zeros(2) EXCEPT ![2] = 9], 0)]_x
        Claim == \\A i \\in DOMAIN x : x[i] < 9
        """),
    LAZY_SEQUENCE_IN_A_RECORD(
        Verdict.InvariantViolated.class,
        INVARIANT,
        """
        Zeros(n) == LET f[i \\in 1..n] == IF i = 1 THEN 0 ELSE f[i - 1] IN f
        Message(n) == [entries |-> [Zeros(n) EXCEPT ![2] = 9]]
        Spec == x = <<>> /\\ [][x = <<>> /\\ x' = Append(Message(2).entries, 0)]_x
        Claim == \\A i \\in DOMAIN x : x[i] < 9
        """),
    SECOND_UPDATE(
        Verdict.InvariantViolated.class,
        INVARIANT,
        """
        VARIABLE y
        Init == /\\ x = [[g \\in SUBSET {"a"} |-> {}] EXCEPT ![{}] = ({} :> 1)]
                /\\ y = [x EXCEPT ![{"a"}] = {7}]
        Spec == Init /\\ [][UNCHANGED <<x, y>>]_<<x, y>>
        Claim == {"a"} \\in DOMAIN y => y[{"a"}] # {7}
        """),
    EQUAL_SETS_OF_FUNCTIONS(
        Verdict.InvariantViolated.class,
        INVARIANT,
        """
        Spec == x = {"a"} /\\ [][x' = {}]_x
        Claim == [x -> {"read"}] # [x -> {"write"}]
        """),
    STRINGS_WITH_THE_SAME_LOW_BYTES(
        Verdict.InvariantViolated.class,
        INVARIANT,
        """
        Spec == x = "é" /\\ [][x' = "ǩ"]_x
        Claim == x = "é"
        """),
    PRIMED_LAMBDA(
        Verdict.InvariantViolated.class,
        INVARIANT,
        """
        VARIABLE y
        ---- MODULE Filter ----
        VARIABLES a, b
        CanDrop == ENABLED (a' = 1 /\\ b' = 2 /\\ SelectSeq(<<1>>, LAMBDA n : n = a') = <<>>)
        ====
        F == INSTANCE Filter WITH a <- y, b <- x
        Spec == x = 0 /\\ y = 0 /\\ [][UNCHANGED <<x, y>>]_<<x, y>>
        Claim == x = 0 => F!CanDrop
        """),
    PRINTED_MERGE(
        Verdict.InvariantViolated.class,
        INVARIANT,
        """
        Init == x = [used |-> 0, free |-> 0]
        Spec == Init /\\ [][x' = [free |-> 9] @@ [used |-> 1] /\\ PrintT(x')]_x
        Claim == x.free < 5
        """),
    FORCED_UPDATE(
        Verdict.InvariantViolated.class,
        INVARIANT,
        """
        Spec == x = <<0, 0, 0>> /\\ [][x' = [TLCEval(x) EXCEPT ![1] = 1]]_x
        Claim == x[1] = 0
        """),
    CONSTANT_PREMISE(
        Verdict.Holds.class,
        PROPERTY + " CONSTANT Lossy = FALSE",
        """
        CONSTANT Lossy
        Spec == x = 0 /\\ [][x' = 1 - x]_x
        Claim == Lossy ~> x = 5
        """),
    UPDATED_GUARD(
        Verdict.InvariantViolated.class,
        INVARIANT,
        """
        Yes == [n \\in 1..2 |-> n \\in x]
        Spec == x = {2} /\\ [][(\\A n \\in 1..2 : [Yes EXCEPT ![1] = TRUE][n]) /\\ x' = {}]_x
        Claim == x # {}
        """),
    PRIMED_GUARD(
        Verdict.Holds.class,
        INVARIANT,
        """
        VARIABLE y
        Fits == [n \\in 1..2 |-> x <= 2]
        Spec == x = 0 /\\ y = 0 /\\ [][x' = x + 1 /\\ Fits'[1] /\\ UNCHANGED y]_<<x, y>>
        Claim == x <= 2
        """),
    UPDATED_GUARD_OF_AN_INITIAL_STATE(
        Verdict.InvariantViolated.class,
        INVARIANT,
        """
        Init == \\E v \\in 0..1 : [[n \\in Nat |-> n = 0] EXCEPT ![1] = TRUE][v] /\\ x = v
        Spec == Init /\\ [][UNCHANGED x]_x
        Claim == x = 0
        """),
    UPDATED_FUNCTION_IN_A_PROPERTY(
        Verdict.TemporalViolated.class,
        PROPERTY,
        """
        Spec == x = 0 /\\ [][UNCHANGED x]_x
        Claim == [[n \\in Nat |-> TRUE] EXCEPT ![1] = FALSE][1] \\/ <>(x = 1)
        """),
    NEGATED_PREMISE(
        Verdict.Holds.class,
        PROPERTY,
        """
        Next == x = "new" /\\ x' \\in {"done", "cancelled"}
        Spec == x = "new" /\\ [][Next]_x /\\ WF_x(Next)
        Claim == (x = "new" /\\ ~<>(x = "cancelled")) ~> x = "done"
        """),
    TEMPORAL_PREMISE_OF_AN_ASSUMPTION(
        Verdict.Holds.class,
        PROPERTY,
        """
        Spec == x = 0 /\\ [][x' = 1]_x /\\ ([](x < 2) ~> x = 1)
        Claim == <>(x = 1)
        """),
    RING_OF_96(
        Verdict.TemporalViolated.class,
        PROPERTY,
        """
        Next == x' = (x + 1) % 96
        Spec == x = 0 /\\ [][Next]_x /\\ WF_x(Next)
        Claim == \\E k \\in 0..9 : <>[](x # k)
        """),
    MANY_FAIRNESS_CONDITIONS(
        Verdict.Failed.class,
        PROPERTY,
        """
        Set(i) == x = 0 /\\ x' = i
        Spec == x = 0 /\\ [][\\E i \\in 1..32 : Set(i)]_x /\\ \\A i \\in 1..32 : SF_x(Set(i))
        Claim == <>(x = 99)
        """);

    private final Class<? extends Verdict> right;
    private final String config;
    private final String definitions;

    Case(Class<? extends Verdict> right, String config, String definitions) {
      this.right = right;
      this.config = config;
      this.definitions = definitions;
    }
  }

  @BeforeAll
  static void copyTheJar(@TempDir Path shared) throws IOException {
    unrepaired = Specs.unrepaired(shared);
  }

  private Verdict verdict(TlcJar jar, Case it) throws IOException {
    var spec = Specs.own(directory, it.definitions, it.config + " CHECK_DEADLOCK FALSE");
    return TlcRun.run(jar, spec, TlcOptions.workers(1)).verdict();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("exhaustive")
  void onlyTheRepairedTlcIsRight(Case it) throws IOException {
    var verdict = verdict(Specs.TLC, it);
    assertEquals(it.right, verdict.getClass(), verdict::toString);
    assertNotEquals(verdict, verdict(unrepaired, it));
  }

  @Test
  @Tag("exhaustive")
  void theDivisionOfNaturalsRoundsDown() throws IOException {
    var text =
        """
        ---- MODULE Floor ----
        EXTENDS Naturals
        VARIABLE x
        Spec == x = 0 /\\ [][x' = (x - 1) \\div 2]_x
        Claim == x >= 0
        ====
        """;
    var module = Files.writeString(directory.resolve("Floor.tla"), text);
    var spec = new TlcSpec(module, "SPECIFICATION Spec " + INVARIANT);
    var options = TlcOptions.workers(1);
    assertInstanceOf(
        Verdict.InvariantViolated.class, TlcRun.run(Specs.TLC, spec, options).verdict());
    assertInstanceOf(Verdict.Holds.class, TlcRun.run(unrepaired, spec, options).verdict());
  }

  /// The sets are so large that another worker would read one while it is being sorted.
  @Test
  @Tag("exhaustive")
  void workersShareOnlySortedSets() throws IOException {
    var definitions =
        """
        INSTANCE FiniteSets
        Down(n) == {n - i : i \\in 1..n}
        Whole(s, n) == x' = x /\\ Assert(Cardinality(s) = n /\\ 0..(n - 1) \\subseteq s, "lost")
        Next == \\/ \\E s \\in {Down(12000)} : x >= 0 /\\ Whole(s, 12000)
                \\/ Whole(Down(12001), 12001)
        Spec == x \\in 0..9 /\\ [][Next]_x
        """;
    var spec = Specs.own(directory, definitions, "");
    assertEquals(new Verdict.Holds(), TlcRun.run(Specs.TLC, spec, TlcOptions.workers(4)).verdict());
  }

  @Test
  @Tag("exhaustive")
  void moreModelValuesThanTlcCanStoreAreRefused() throws IOException {
    var names = IntStream.rangeClosed(0, 1 << 15).mapToObj(i -> "m" + i).collect(joining(", "));
    var spec =
        Specs.own(
            directory,
            "CONSTANT All\nSpec == x = 0 /\\ [][UNCHANGED x]_x",
            "CONSTANT All = {" + names + "}");
    var verdict = TlcRun.run(Specs.TLC, spec, TlcOptions.workers(1)).verdict();
    var message = assertInstanceOf(Verdict.Failed.class, verdict).fault().message();
    assertTrue(message.contains("more than 32,768 model values"), message);
  }

  @Test
  void aLoopThatEndsWithItsFirstStateIsNoStuttering() throws IOException {
    var spec =
        Specs.own(
            directory,
            """
            Turn == x' = (x + 1) % 3
            Spec == x = 0 /\\ [][Turn]_x /\\ WF_x(Turn)
            Claim == ~(x = 2 ~> x = 0)
            """,
            PROPERTY);
    var verdict = TlcRun.run(Specs.TLC, spec, TlcOptions.workers(1)).verdict();
    var lasso = assertInstanceOf(Verdict.TemporalViolated.class, verdict).behaviour();
    assertEquals(3, lasso.steps().size() - requireNonNull(lasso.loop()).backTo());
  }

  @Test
  void aCopyOfTheBundledJarIsRepairedToo() throws IOException {
    var copy = TlcJar.at(Files.copy(Specs.TLC.path(), directory.resolve("tla2tools.jar")));
    assertEquals("2.18 of 20 March 2023", copy.version());
    assertEquals(Case.CACHED_ARGUMENT.right, verdict(copy, Case.CACHED_ARGUMENT).getClass());
    assertTrue(SpecRemarks.of(copy).all().isEmpty());
  }

  @Test
  void aResultNamesAnotherJar() {
    assertFalse(unrepaired.isBundledVersion());
    assertEquals(
        List.of("TLC 2.18 of 20 March 2023 from other.jar ran as it is, without Tern's repairs"),
        SpecRemarks.of(unrepaired).texts(Remark.Kind.OTHER_TLC));
  }
}
