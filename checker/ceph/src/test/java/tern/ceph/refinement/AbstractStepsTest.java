package tern.ceph.refinement;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.ceph.refinement.AbstractSteps.Step;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcOptions;
import tern.tla.tlc.TlcRun;
import tern.tla.tlc.TlcSpec;
import tern.tla.tlc.Verdict;

/// Has TLC confirm that the steps which the Java code allows are steps of the TLA+ text, and that
/// the kernel's states satisfy the inductive invariant.
@Tag("exhaustive")
final class AbstractStepsTest {
  private static final int SAMPLES_PER_ACTION = 40;

  /// The actions of `Next`, without `Update`.
  private static final int ACTIONS = 17;

  /// Takes each pair as a behaviour of one step. A pair of equal states claims that this is
  /// initial.
  private static final String MODULE =
      """
      ---- MODULE Confirm ----
      EXTENDS ManyMigrationsProof, TLC
      VARIABLES pair, done
      Pairs == <<PAIRS>>
      Has(s) == /\\ log = s.log /\\ todo = s.todo /\\ phase = s.phase /\\ peer = s.peer
                /\\ inc = s.inc /\\ knows = s.knows /\\ ready = s.ready /\\ msgs = s.msgs
                /\\ missing = s.missing /\\ unheard = s.unheard
                /\\ copy = [r \\in Ranks |-> 0] /\\ version = 0
      First == pair \\in DOMAIN Pairs /\\ done = FALSE /\\ Has(Pairs[pair][1])
      Second == LET s == Pairs[pair][2] IN
                /\\ ~done /\\ done' = TRUE /\\ UNCHANGED <<pair, data>>
                /\\ log' = s.log /\\ todo' = s.todo /\\ phase' = s.phase /\\ peer' = s.peer
                /\\ inc' = s.inc /\\ knows' = s.knows /\\ ready' = s.ready /\\ msgs' = s.msgs
                /\\ missing' = s.missing /\\ unheard' = s.unheard
      IsStep == [][Next]_vars
      IsStart == Pairs[pair][1] = Pairs[pair][2] => Init
      ====
      """;

  private static final String CONFIG =
      """
      INIT First NEXT Second CHECK_DEADLOCK FALSE
      CONSTANT Ranks = {"r0", "r1", "r2"}
      INVARIANTS IsStart TypeOK Inv
      PROPERTY IsStep
      """;

  @TempDir Path directory;

  @Test
  void tlcConfirmsSamplesOfEachAction() throws IOException {
    var offered = new ArrayList<Step>();
    var starts = new ArrayList<Step>();
    for (var name : List.of("attempts-recover", "exporter-dies-all")) {
      var refinement = new Refinement(name, Models.named(name));
      refinement.checkWalks(1, 6_000);
      refinement.explanations().flatMap(AbstractStepsTest::alternatives).forEach(offered::add);
      refinement.starts().forEach(it -> starts.add(new Step("Init", it, it)));
    }
    Collections.shuffle(offered, new Random(1));
    var byAction =
        offered.stream()
            .filter(it -> !it.to().equals(it.from()))
            .distinct()
            .collect(groupingBy(Step::action));
    var samples = byAction.values().stream().flatMap(it -> it.stream().limit(SAMPLES_PER_ACTION));

    assertEquals(ACTIONS, byAction.size(), byAction.keySet()::toString);
    assertEquals(new Verdict.Holds(), confirm(Stream.concat(starts.stream(), samples)));
  }

  @Test
  void tlcRefusesAStepThatTheAbstractSpecLacks() throws IOException {
    var start = new Refinement("", Models.named("attempts-recover")).starts().getFirst();
    var skipped = start.with(0, start.rank(0).in("exporting", 1));

    var verdict = confirm(Stream.of(new Step("SendData", start, skipped)));

    assertInstanceOf(Verdict.StepPropertyViolated.class, verdict);
  }

  /// Returns a step, and all others that the Java code allows in its place.
  private static Stream<Step> alternatives(Step step) {
    var others =
        IntStream.range(0, step.from().ranks().size())
            .boxed()
            .flatMap(r -> AbstractSteps.of(step.from(), r).stream());
    return Stream.concat(Stream.of(step), others);
  }

  private Verdict confirm(Stream<Step> steps) throws IOException {
    var pairs = steps.map(it -> "<<%s, %s>>".formatted(it.from().value(), it.to().value()));
    var module = directory.resolve("Confirm.tla");
    Files.writeString(module, MODULE.replace("PAIRS", pairs.collect(joining(",\n"))));
    var spec = new TlcSpec(module, CONFIG, List.of(Models.SPEC));
    return TlcRun.run(TlcJar.bundled(), spec, TlcOptions.workers(1)).verdict();
  }
}
