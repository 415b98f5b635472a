package tern.ceph.verify.validate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.binding.Installation;
import tern.ceph.model.file.ModelFile;
import tern.ceph.model.file.Repairs;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.format.TraceFile;
import tern.ceph.trace.shrink.KernelViolation;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.testing.Sharded;
import tern.tla.log.LoggedViolation;
import tern.tla.trace.NdjsonTrace;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;

/// Compares the validator with a plain replay, on the traces of all findings.
final class ValidatorTest {
  static List<Path> findings() throws IOException {
    try (var files = Files.list(Installation.spec().resolve("findings"))) {
      return files.filter(it -> it.toString().endsWith(".ndjson")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("findings")
  @Tag("exhaustive")
  @Sharded(4)
  void completeStatesMatchAndEveryViolationIsFoundAtItsFirstStep(Path path) {
    var trace = TraceFile.read(path);
    var head = trace.head();
    var file = ModelFile.find(Installation.models(), String.valueOf(head.model()));
    var model =
        file.model(
            file.changed(
                head.set().entrySet().stream().map(Object::toString).toList(),
                "sound".equals(head.protocol()) ? Repairs.NAMES : head.repairs()));
    var behaviour = TraceReplay.run(trace, new KernelMachine(model)).behaviour();
    var text = NdjsonTrace.write(head, behaviour, true).getBytes(UTF_8);
    var log = TraceFile.log("log", new ByteArrayInputStream(text), Set.of());
    var validator = new Validator(model, List.of(), log, Validator.Mode.KERNEL);
    assertEquals(Optional.empty(), validator.run(_ -> {}));
    assertEquals(trace.steps().size(), validator.steps());
    assertEquals(violations(model, behaviour), Set.copyOf(validator.violations()));
  }

  /// Checks every property on the whole cluster after every step.
  private static Set<LoggedViolation<Cluster>> violations(Model model, ValuePath behaviour) {
    var first = new LinkedHashMap<String, LoggedViolation<Cluster>>();
    var states = KernelMachine.states(behaviour);
    for (int step = 1; step < states.size(); step++) {
      for (var breach : KernelViolation.in(model, states.get(step - 1), states.get(step))) {
        if (!(breach instanceof KernelViolation.Death)) {
          first.putIfAbsent(
              breach.name(),
              new LoggedViolation<>(breach.name(), step + 2, step, states.get(step)));
        }
      }
    }
    return Set.copyOf(first.values());
  }
}
