package tern.checker.ceph.spec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tern.checker.ceph.model.Manifest;
import tern.checker.ceph.model.Manifest.Protocol;
import tern.checker.ceph.model.Manifest.Size;
import tern.checker.ceph.model.ModelFile;
import tern.checker.tlc.TlcSpec;
import tern.kernel.Repair;
import tern.tla.config.Config;
import tern.tla.support.Cleanup;

/// Loads the spec and its models, for tests that run TLC.
final class Specs {
  private static final Path HOME = Path.of(System.getProperty("tern.home"), "spec");
  private static final Manifest MANIFEST = Manifest.read(HOME.resolve("models/manifest.json"));

  private Specs() {}

  /// Returns a few models that together reach all the given actions, according to the manifest.
  /// Models of the default set are preferred.
  static List<ModelFile> reaching(Set<String> actions) {
    var left = new TreeSet<>(actions);
    var chosen = new ArrayList<ModelFile>();
    for (var size : List.of(Size.DEFAULT, Size.ALL)) {
      var models = ModelFile.upTo(HOME.resolve("models"), size);
      while (true) {
        var most = Collections.max(models, Comparator.comparingInt(it -> common(it, left).size()));
        if (!left.removeAll(common(most, left))) {
          break;
        }
        chosen.add(most);
      }
    }
    return chosen;
  }

  /// Returns the subset of `actions` that a model reaches.
  private static Set<String> common(ModelFile model, Set<String> actions) {
    var common = new TreeSet<>(actions);
    common.retainAll(MANIFEST.entry(model.name()).orElseThrow().reaches());
    return common;
  }

  static ModelFile model(String name) {
    return ModelFile.find(HOME.resolve("models"), name);
  }

  /// Returns a small model that has the actions of Reef, which Nautilus lacks.
  static ModelFile ofReef() {
    var file = model("client-blacklisted");
    var config = file.changed(List.of("MaxUnmounts=1"), Protocol.REEF, List.of());
    return new ModelFile(
        "client-blacklisted-reef",
        file.path(),
        config,
        file.properties(),
        file.lines(),
        file.purpose(),
        file.dependencies());
  }

  static TlcSpec spec(String module, Config config) {
    return new TlcSpec(HOME.resolve(module + ".tla"), config.text());
  }

  /// Returns `Migration.tla`, extended with any constants that a `.cfg` file cannot express. The
  /// root module of `tern check` also holds the properties, and takes far longer to load.
  static TlcSpec migration(Config config) {
    if (config.definitions().isEmpty()) {
      return spec("Migration", config);
    }
    var module = Cleanup.temporaryDirectory().resolve("Extended.tla");
    try {
      Files.writeString(
          module,
          "---- MODULE Extended ----\nEXTENDS Migration\n" + config.definitions() + "====\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new TlcSpec(module, config.text(), List.of(HOME));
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
