package tern.ceph.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Protocol;
import tern.testing.TestSeed;
import tern.tla.config.Config;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcOptions;
import tern.tla.tlc.TlcRun;
import tern.tla.tlc.TlcSpec;
import tern.tla.tlc.Verdict;

/// Checks the modules `MigrationTypes` and `Guarantees` with TLC. A run checks the types on a
/// random shard of the small models; `-Dtypes.shards=1` takes all.
@Tag("exhaustive")
final class TypesAndGuaranteesTest {
  private static final Path SPEC = Path.of(System.getProperty("tern.home"), "spec");
  private static final int SHARDS = Integer.getInteger("types.shards", 40);
  private static final int SMALL = 3_000;
  private static final List<String> GUARANTEES =
      List.of("OneOwner", "NoLostUpdate", "NoAbort", "NoHang");

  static Stream<String> shard() {
    var small =
        Manifest.read(SPEC.resolve("models/manifest.json")).models().stream()
            .filter(
                it -> Objects.requireNonNull(it.protocols().get(Protocol.SOUND)).distinct() < SMALL)
            .map(Manifest.Entry::name)
            .toList();
    return IntStream.iterate(TestSeed.shard(SHARDS), i -> i < small.size(), i -> i + SHARDS)
        .mapToObj(small::get);
  }

  @ParameterizedTest
  @MethodSource("shard")
  void everyStateOfASmallModelHasTheDeclaredTypes(String model) {
    var config = Specs.sound(Specs.model(model)).checking(List.of("TypeOK"), List.of());
    assertEquals(new Verdict.Holds(), run("MigrationTypes", config.text()), model);
  }

  @Test
  void aFieldOfAnotherTypeViolatesTheTypeInvariant() {
    var config = Specs.model("handover").config().checking(List.of("TypeOK"), List.of());
    assertInstanceOf(
        Verdict.InvariantViolated.class,
        run("MigrationTypes", config.text() + "CONSTANT Inherit <- Empty\n"));
  }

  @Test
  void theGuaranteesHoldOnlyWithTheRepairs() {
    var model = Specs.model("restarts-twice");
    assertEquals(new Verdict.Holds(), guarantees(Specs.sound(model)));
    assertInstanceOf(Verdict.InvariantViolated.class, guarantees(model.config()));
  }

  private static Verdict guarantees(Config model) {
    return run("Guarantees", model.checking(List.of(), GUARANTEES).text());
  }

  private static Verdict run(String module, String config) {
    var spec = new TlcSpec(SPEC.resolve(module + ".tla"), config);
    return TlcRun.run(TlcJar.bundled(), spec, TlcOptions.workers(1)).verdict();
  }
}
