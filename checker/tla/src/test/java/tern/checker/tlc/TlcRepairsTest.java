package tern.checker.tlc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
