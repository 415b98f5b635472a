package tern.ceph.fuzz;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import tern.ceph.codec.SmallModel;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.ceph.trace.format.TraceFile;
import tern.kernel.Repair;
import tern.kernel.cluster.Model;
import tern.tla.trace.TraceHeader;

/// The stored counterexamples: findings, open violations, and violations that have been repaired.
public final class StoredTraces {
  static final Path MODELS = SmallModel.SPEC.resolve("models");
  static final Path TESTS = Path.of("src/test/resources/traces");

  private StoredTraces() {}

  public static List<Path> findings() {
    return in(SmallModel.SPEC.resolve("findings"));
  }

  public static List<Path> open() {
    return in(SmallModel.SPEC.resolve("open"));
  }

  public static List<Path> repaired() {
    var lostOwner = Stream.of("two-candidates", "stale-owner", "no-owner-late-start");
    return Stream.concat(
            in(TESTS.resolve("repaired")).stream(),
            lostOwner.map(it -> TESTS.resolve(it + ".ndjson")))
        .toList();
  }

  /// Returns the property or assertion that a trace violates.
  static String violated(Path trace) {
    return String.valueOf(TraceFile.read(trace).head().violates());
  }

  /// Returns the model of a trace, with all repairs except `without`.
  static Model model(TraceHeader head, Repair... without) {
    var file = ModelFile.find(MODELS, String.valueOf(head.model()));
    var changes = head.set().entrySet().stream().map(Object::toString).toList();
    var sound = file.model(file.changed(changes, Protocol.SOUND, List.of()));
    return sound
        .repairedBy(sound.repairs().removeAll(List.of(without)))
        .withReef(sound.reef() || Protocol.REEF.toString().equals(head.protocol()));
  }

  /// Lists a directory's traces. Git keeps no empty directory, so it may be missing.
  private static List<Path> in(Path directory) {
    try (var files = Files.exists(directory) ? Files.list(directory) : Stream.<Path>empty()) {
      return files.filter(it -> it.toString().endsWith(".ndjson")).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
