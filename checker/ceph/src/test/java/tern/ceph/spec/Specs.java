package tern.ceph.spec;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import tern.ceph.model.file.ModelFile;
import tern.kernel.Repair;
import tern.tla.config.Config;
import tern.tla.tlc.TlcSpec;

/// Loads the spec and its models, for tests that run TLC.
final class Specs {
  private static final Path HOME = Path.of(System.getProperty("tern.home"), "spec");

  private Specs() {}

  static ModelFile model(String name) {
    return ModelFile.find(HOME.resolve("models"), name);
  }

  static TlcSpec spec(String module, Config config) {
    return new TlcSpec(HOME.resolve(module + ".tla"), config.text());
  }

  /// Returns the configuration of a model with all repairs enabled.
  static Config sound(ModelFile model) {
    return model.config().set("Repairs = " + allRepairs());
  }

  private static String allRepairs() {
    return Arrays.stream(Repair.values())
        .map(repair -> "\"" + repair + "\"")
        .collect(Collectors.joining(", ", "{", "}"));
  }
}
