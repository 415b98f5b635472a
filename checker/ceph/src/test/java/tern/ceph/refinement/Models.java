package tern.ceph.refinement;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import tern.ceph.fuzz.RandomModel;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.kernel.cluster.Model;

/// The models on which the refinement is tested, with all repairs.
final class Models {
  static final Path SPEC = Path.of(System.getProperty("tern.home"), "spec");
  private static final Path DIRECTORY = SPEC.resolve("models");

  private Models() {}

  static Model named(String name) {
    return ModelFile.find(DIRECTORY, name).model(Protocol.SOUND);
  }

  /// Returns a model as `tern fuzz --swarm` draws them.
  static Model random(long seed, boolean reef) {
    var base = ModelFile.find(DIRECTORY, RandomModel.BASE);
    var drawn = seed % 2 == 0 ? RandomModel.wide(seed) : RandomModel.deep(seed);
    var constants = drawn.constants().entrySet().stream().map(String::valueOf);
    return base.model(base.changed(constants.toList(), Protocol.SOUND, List.of())).withReef(reef);
  }

  /// Returns the names of the manifest's models that have fewer states than this.
  static List<String> smallerThan(int states) {
    return Manifest.read(DIRECTORY.resolve("manifest.json")).models().stream()
        .filter(
            it -> Objects.requireNonNull(it.protocols().get(Protocol.SOUND)).distinct() < states)
        .map(Manifest.Entry::name)
        .toList();
  }
}
