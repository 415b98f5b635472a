package tern.checker.ceph.fuzz;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.ceph.describe.KernelMachine;
import tern.checker.ceph.format.TraceFile;
import tern.checker.ceph.model.ModelFile;
import tern.checker.ceph.reduce.KernelViolation;
import tern.kernel.Repair;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Guarantee;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.TraceReplay;

/// Pins the violations that the repaired protocol still has at larger bounds. Repairing one makes
/// this test fail; the violation then becomes a finding.
final class OpenViolationsTest {
  private static final Path HOME = Path.of(System.getProperty("tern.home", ".."));
  private static final Path TRACES = Path.of("src/test/resources/traces");
  private static final List<Guarantee> NEVER_OPEN =
      List.of(Guarantee.ONE_OWNER, Guarantee.NO_LOST_UPDATE);
  private static final int WALKS = Integer.getInteger("walks", 20);

  @Test
  @Tag("exhaustive")
  void eachTraceShowsItsViolationAndIsInTheManual() throws IOException {
    var manual = Files.readString(HOME.resolve("docs/findings.md"));
    try (var files = Files.list(HOME.resolve("spec/open"))) {
      for (var path : files.toList()) {
        assertTrue(violates(path), path.toString());
        assertTrue(manual.contains("spec/open/" + path.getFileName()), path.toString());
      }
    }
  }

  @Test
  void noOpenViolationConcernsOwnershipOrUpdates() throws IOException {
    try (var files = Files.list(HOME.resolve("spec/open"))) {
      for (var path : files.toList()) {
        var violated = String.valueOf(TraceFile.read(path).head().violates());
        assertFalse(Guarantee.of(violated).exists(NEVER_OPEN::contains), path.toString());
      }
    }
  }

  static List<Path> repaired() throws IOException {
    var lostOwner = Stream.of("two-candidates", "stale-owner", "no-owner-late-start");
    try (var files = Files.list(TRACES.resolve("repaired"))) {
      return Stream.concat(files, lostOwner.map(it -> TRACES.resolve(it + ".ndjson"))).toList();
    }
  }

  /// Follows a trace that once violated the repaired protocol for as long as its steps are allowed,
  /// and continues with random walks.
  @ParameterizedTest
  @MethodSource("repaired")
  @Tag("exhaustive")
  void aRepairedTraceKeepsItsPropertyAndTheGuarantees(Path path) {
    var trace = TraceFile.read(path);
    var model = model(trace.head());
    var allowed =
        switch (TraceReplay.run(trace, new KernelMachine(model))) {
          case TraceReplay.Agreement it -> it.behaviour();
          case TraceReplay.Divergence it -> it.behaviour();
        };
    var last = KernelMachine.path(allowed).last();
    var breach = KernelViolation.named(String.valueOf(trace.head().violates()));
    assertFalse(breach.isPresent() && breach.get().isIn(model, last, last));
    var guarantees = Invariants.mustHold().filter(it -> Guarantee.of(it.name()).isDefined());
    var random = new SplittableRandom(1);
    for (int walk = 0; walk < WALKS; walk++) {
      var state = last;
      for (int left = 200; left > 0; left--) {
        var steps = state.steps(model);
        if (steps.isEmpty()) {
          break;
        }
        var next = steps.get(random.nextInt(steps.size())).next();
        for (var it : guarantees) {
          boolean isStep = it.kind() == Property.Kind.PROP;
          assertTrue(isStep ? it.allows(model, state, next) : it.holds(model, next), it.name());
        }
        state = next;
      }
    }
  }

  /// Two reversed imports share a session: the first opened it, and the second will close it. The
  /// repair `AwaitReversal` forbids this order.
  @Test
  void aSessionThatAnImportIsStillLoggingIsNoViolation() {
    assertFalse(
        violates(Path.of("src/test/resources/traces/twice-reversed.ndjson"), Repair.AwaitReversal));
  }

  /// A cap that was only reconnected travels with the import message. A restarted rank may stay in
  /// a replica map although it has sent a rejoin to a third rank.
  @ParameterizedTest
  @ValueSource(strings = {"equal-caps", "restarted-holder"})
  void beyondTheBoundsOfTheModelsTheseAreNoViolations(String name) {
    assertFalse(violates(Path.of("src/test/resources/traces", name + ".ndjson")));
  }

  /// Returns the model of a trace, with all repairs except `without`.
  private static Model model(TraceHeader head, Repair... without) {
    var repairs =
        Stream.of(Repair.values())
            .filter(it -> !List.of(without).contains(it))
            .map(Repair::toString)
            .toList();
    var file = ModelFile.find(HOME.resolve("spec/models"), String.valueOf(head.model()));
    return file.model(
        file.changed(head.set().entrySet().stream().map(Object::toString).toList(), repairs));
  }

  /// Whether a trace of the repaired protocol ends in the violation that its header names.
  private static boolean violates(Path path, Repair... without) {
    var trace = TraceFile.read(path);
    var head = trace.head();
    var model = model(head, without);
    var replay =
        assertInstanceOf(
            TraceReplay.Agreement.class,
            TraceReplay.run(trace, new KernelMachine(model)),
            path.toString());
    var last = KernelMachine.path(replay.behaviour()).last();
    var breach = KernelViolation.named(String.valueOf(head.violates())).orElseThrow();
    return breach.isIn(model, last, last);
  }
}
