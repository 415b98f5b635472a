package tern.checker.ceph.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.Tag;
import tern.checker.ceph.model.ModelFile;
import tern.jqwik.Behaviours;
import tern.spec.Behaviour;
import tern.spec.Spec;

/// Tests that the replay properties find, shrink and print a mismatch. The kernel is given one
/// repair that the spec lacks, so they differ in one handler.
final class ReplayShrinkingTest implements AutoCloseable {
  private static final ModelFile FILE = Specs.model("cancel");

  private final ReplayModel cancel =
      new ReplayModel(
          "cancel",
          FILE.config(),
          FILE.model(FILE.changed(List.of(), List.of("IgnoreUnknownCancel"))));

  @Override
  public void close() {
    cancel.close();
  }

  @Example
  void aBehaviourOfTheSpecShrinksAndPrintsAsADiagram() {
    assertShrinks(
        cancel.spec,
        cancel::onKernel,
        "mds[1].assertion: \"HandleExportCancelUnknown\" in the spec, \"\" in the code");
  }

  @Example
  @Tag("exhaustive")
  void aBehaviourOfTheKernelShrinksAndPrintsAsADiagram() {
    assertShrinks(
        cancel.kernel,
        cancel::onSpec,
        "mds[1].assertion: \"\" in the spec, \"HandleExportCancelUnknown\" in the code");
  }

  private static void assertShrinks(Spec spec, Consumer<Behaviour> replay, String difference) {
    var longOnes =
        Behaviours.of(spec, 100).generator(1).stream(new Random(1))
            .limit(5_000)
            .filter(it -> it.value().size() > 9);
    var sample = firstFailing(longOnes, replay).orElseThrow();
    for (var next = Optional.of(sample); next.isPresent(); ) {
      sample = next.get();
      next = firstFailing(sample.shrink(), replay);
    }
    var shrunk = sample.value();
    assertEquals(7, shrunk.size(), shrunk.toString());
    var message = assertThrows(AssertionError.class, () -> replay.accept(shrunk)).toString();
    for (var part :
        List.of("Model cancel", "●", "ExportDir(r0, /a, r1)", "In step 7:", difference)) {
      assertTrue(message.contains(part), message);
    }
  }

  private static Optional<Shrinkable<Behaviour>> firstFailing(
      Stream<Shrinkable<Behaviour>> samples, Consumer<Behaviour> replay) {
    return samples.filter(sample -> fails(sample.value(), replay)).findFirst();
  }

  private static boolean fails(Behaviour behaviour, Consumer<Behaviour> replay) {
    try {
      replay.accept(behaviour);
      return false;
    } catch (AssertionError _) {
      return true;
    }
  }
}
