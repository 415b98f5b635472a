package tern.checker.ceph.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jqwik.api.Shrinkable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.ceph.model.ModelFile;

/// Tests that the replay properties find, shrink and print a mismatch. The kernel is given one
/// repair that the spec lacks, so they differ in one handler.
final class ReplayShrinkingTest {
  private static final ModelFile CANCEL = Specs.model("cancel");
  private static final Replays REPLAYS =
      new Replays(CANCEL, CANCEL.model(CANCEL.changed(List.of(), List.of("IgnoreUnknownCancel"))));

  @AfterAll
  static void close() {
    REPLAYS.close();
  }

  @Test
  void aTraceOfTlcShrinksAndPrintsAsADiagram() {
    assertShrinks(REPLAYS::tlcTrace, REPLAYS::onKernel);
  }

  @Test
  @Tag("exhaustive")
  void aTraceOfTheKernelShrinksAndPrintsAsADiagram() {
    assertShrinks(REPLAYS::kernelTrace, REPLAYS::onSpec);
  }

  private static void assertShrinks(
      Function<Random, Shrinkable<Trace>> draw, Consumer<Trace> replay) {
    var random = new Random(1);
    var longFailures =
        Stream.generate(() -> draw.apply(random))
            .limit(5_000)
            .filter(it -> it.value().actions().size() > 9);
    var sample = firstFailing(longFailures, replay).orElseThrow();
    for (var next = Optional.of(sample); next.isPresent(); ) {
      sample = next.get();
      next = firstFailing(sample.shrink(), replay);
    }
    var trace = sample.value();
    assertEquals(7, trace.actions().size(), trace.toString());
    var message = assertThrows(AssertionError.class, () -> replay.accept(trace)).toString();
    for (var part :
        List.of(
            "Model cancel",
            "●",
            "ExportDir(r0, /a, r1)",
            "✗ Step 7, HandleExportCancel(r1, r0), gives different states",
            "mds[1].assertion: \"HandleExportCancelUnknown\" vs \"\"")) {
      assertTrue(message.contains(part), message);
    }
  }

  private static Optional<Shrinkable<Trace>> firstFailing(
      Stream<Shrinkable<Trace>> samples, Consumer<Trace> replay) {
    return samples.filter(sample -> fails(sample.value(), replay)).findFirst();
  }

  private static boolean fails(Trace trace, Consumer<Trace> replay) {
    try {
      replay.accept(trace);
      return false;
    } catch (AssertionError _) {
      return true;
    }
  }
}
