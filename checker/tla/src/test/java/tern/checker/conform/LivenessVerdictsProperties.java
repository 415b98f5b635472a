package tern.checker.conform;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;
import tern.checker.engine.Step;
import tern.harness.Check;
import tern.harness.Result;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcOptions;
import tern.tla.tlc.TlcResult;
import tern.tla.tlc.TlcRun;
import tern.tla.tlc.TlcSpec;
import tern.tla.tlc.Verdict;

/// Tests on random small specs that [Check] and TLC give the same verdicts.
///
/// One run of TLC decides many cases, because a variable selects the case. The first run checks all
/// cases that hold according to Tern, and must count the same states. The second run follows each
/// of Tern's counterexamples, and checks that it is a fair behaviour that violates the property.
/// Some violated cases also get a run of their own, in which TLC must find the violation.
///
/// The system properties `cases` and `alone` set the two numbers, and `tlc` names another jar.
@Tag("seeded")
class LivenessVerdictsProperties {
  private static final int CASES = Integer.getInteger("cases", 150);
  private static final int ALONE = Integer.getInteger("alone", 1);

  @SuppressWarnings("InlineFormatString") // too long to read inside a method
  private static final String MODULE =
      """
      ---- MODULE Cases ----
      EXTENDS Naturals, Sequences
      VARIABLES c, x, i
      Cases == <<%s>>
      Case == Cases[c]
      Is(kind) == Case.kind = kind
      P == x \\in Case.p
      Q == x \\in Case.q
      Inside == x \\in Case.inside

      Take(labels) == \\E e \\in Case.edges : e[1] = x /\\ e[2] \\in labels /\\ x' = e[3]
      Step == Take(0..5)
      Fair == /\\ \\A k \\in 1..%s : WF_x(Take(Case.weak[k]) /\\ UNCHANGED <<c, i>>)
              /\\ \\A k \\in 1..%s : SF_x(Take(Case.strong[k]) /\\ UNCHANGED <<c, i>>)

      Init == c \\in DOMAIN Cases /\\ x \\in Case.init /\\ i = 0
      MayStop == (~Is("NO_DEADLOCK") \\/ Q) /\\ UNCHANGED x
      Next == (Step \\/ MayStop) /\\ UNCHANGED <<c, i>>
      Spec == Init /\\ [][Next]_<<c, x, i>> /\\ Fair
      Safe == Is("ALWAYS") => Q
      Live == /\\ []<>(Is("EVENTUALLY") => Q)
              /\\ (Is("LEADS_TO") /\\ P) ~> Q
              /\\ <>(Is("INEVITABLY") => Q)
              /\\ <>[](Is("EVENTUALLY_ALWAYS") => Q)
      Steps == [][Is("EVERY_STEP") /\\ P => Q']_x

      \\* The behaviour that visits the states of the counterexample, and then repeats from "back".
      AtEnd == i = Len(Case.trace)
      Follow == /\\ i' = IF AtEnd THEN Case.back ELSE i + 1
                /\\ x' = Case.trace[i'] /\\ UNCHANGED c
      Lasso == /\\ c \\in DOMAIN Cases /\\ i = 1 /\\ x = Case.trace[1]
               /\\ [][Follow]_<<c, x, i>> /\\ WF_<<c, x, i>>(Follow)
      Unsafe == /\\ i = 1 => x \\in Case.init
                /\\ Inside \\/ (AtEnd /\\ (Is("ALWAYS") \\/ Is("EVERY_STEP")))
                /\\ AtEnd /\\ Is("ALWAYS") => ~Q
                /\\ AtEnd /\\ Is("NO_DEADLOCK") => ~Q /\\ ~ENABLED Step
                /\\ Is("INEVITABLY") => ~Q
                /\\ AtEnd /\\ Is("EVERY_STEP") => ~Q /\\ Case.trace[i - 1] \\in Case.p \\ {x}
      Legal == [][Step]_x
      FairLasso == /\\ \\A k \\in 1..%2$s : WF_x(Take(Case.weak[k]))
                   /\\ \\A k \\in 1..%3$s : SF_x(Take(Case.strong[k]))
      NotLive == /\\ <>[](Is("EVENTUALLY") => ~Q)
                 /\\ <>((Is("LEADS_TO") => P) /\\ [](Is("LEADS_TO") => ~Q))
                 /\\ []<>(Is("EVENTUALLY_ALWAYS") => ~Q)
      ====
      """;

  private static final String CHECK =
      "SPECIFICATION Spec CONSTRAINT Inside INVARIANT Safe PROPERTY Live Steps";
  private static final String FOLLOW =
      "SPECIFICATION Lasso INVARIANT Unsafe PROPERTY Legal FairLasso NotLive";

  private record Checked(RandomCase spec, Result<Integer, RandomCase.Label> result) {
    String tla() {
      if (result.violations().isEmpty()) {
        return "[" + spec.tla() + "]";
      }
      var violation = result.violations().getFirst();
      var steps = Stream.concat(violation.path().steps().stream(), violation.cycle().stream());
      var trace = Stream.concat(Stream.of(violation.path().initial()), steps.map(Step::next));
      int back = violation.path().length() + (violation.cycle().isEmpty() ? 1 : 2);
      return "[%s, trace |-> %s, back |-> %s]"
          .formatted(spec.tla(), RandomCase.tuple(trace.toList()), back);
    }
  }

  @Property(tries = 1, edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.OFF)
  @Tag("exhaustive")
  void theVerdictsAreThoseOfTlc(@ForAll long seed) throws IOException {
    var random = new Random(seed);
    var all =
        Stream.generate(() -> RandomCase.draw(random))
            .limit(CASES)
            .map(it -> new Checked(it, Check.of(it).threads(1).run()))
            .toList();
    var holding = all.stream().filter(it -> it.result().violations().isEmpty()).toList();
    var violated = all.stream().filter(it -> !it.result().violations().isEmpty()).toList();
    all.forEach(it -> Statistics.collect(it.spec().kind(), it.result().violations().isEmpty()));
    assertTrue(Math.min(holding.size(), violated.size()) > CASES / 5, "both verdicts are frequent");

    var together = tlc(holding, CHECK);
    assertEquals(new Verdict.Holds(), together.verdict());
    assertEquals(holding.stream().mapToLong(it -> it.result().states()).sum(), together.distinct());
    assertEquals(new Verdict.Holds(), tlc(violated, FOLLOW).verdict());
    for (var it : violated.subList(0, ALONE)) {
      var expected =
          switch (it.spec().kind()) {
            case ALWAYS -> Verdict.InvariantViolated.class;
            case EVERY_STEP -> Verdict.StepPropertyViolated.class;
            case NO_DEADLOCK -> Verdict.Deadlock.class;
            default -> Verdict.TemporalViolated.class;
          };
      assertEquals(expected, tlc(List.of(it), CHECK).verdict().getClass(), it.tla());
    }
  }

  private static TlcResult tlc(List<Checked> cases, String config) throws IOException {
    var directory = Files.createTempDirectory("cases");
    var module = directory.resolve("Cases.tla");
    try {
      var records = cases.stream().map(Checked::tla).collect(joining(",\n  "));
      Files.writeString(
          module, MODULE.formatted(records, RandomCase.MAX_WEAK, RandomCase.MAX_STRONG));
      var jar = System.getProperty("tlc");
      return TlcRun.run(
          jar == null ? TlcJar.bundled() : TlcJar.at(Path.of(jar)),
          new TlcSpec(module, config),
          new TlcOptions(1, true, 0));
    } finally {
      Files.deleteIfExists(module);
      Files.delete(directory);
    }
  }
}
