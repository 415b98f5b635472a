package tern.spark;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.spark.SparkFiles;
import org.apache.spark.api.java.JavaSparkContext;
import tern.binding.Binding;
import tern.binding.load.ClassPath;
import tern.binding.load.SourceFile;
import tern.binding.user.ClassBinding;
import tern.ceph.CephBinding;
import tern.ceph.model.file.ModelFile;
import tern.ceph.model.file.SpecProperties;
import tern.checker.value.Value;
import tern.spark.ShippedBinding.Recipe;
import tern.support.Cleanup;
import tern.support.UserError;
import tern.tla.config.Config;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.ValueReader;

/// Makes the recipe for each kind of binding. A recipe is a lambda, which is serialised with all
/// that it captures, so it must capture only plain values, and never the binding.
final class BindingRecipes {
  private BindingRecipes() {}

  static Recipe of(Binding<?, ?, ?> binding, JavaSparkContext context) {
    return switch (binding) {
      case ClassBinding own -> ofClass(own, context);
      case CephBinding ceph -> ofModel(ceph);
      default -> throw new IllegalArgumentException("cannot ship " + binding.name());
    };
  }

  /// Returns a recipe that carries a model's constants as text.
  private static Recipe ofModel(CephBinding ceph) {
    var name = ceph.name();
    var texts = new LinkedHashMap<String, String>();
    ceph.config().constants().forEach((key, value) -> texts.put(key, value.toString()));
    texts.keySet().removeAll(ceph.file().properties().constants()); // the kernel lacks them
    var model = ceph.head().model();
    var protocol = ceph.head().protocol();
    var repairs = ceph.head().repairs();
    var set = new TreeMap<>(ceph.head().set());
    return () -> {
      var constants = new LinkedHashMap<String, Value>();
      texts.forEach((key, text) -> constants.put(key, ValueReader.parse(text)));
      var none = SpecProperties.NONE;
      var config = new Config(none.behaviours(), constants, List.of(), List.of(), false);
      var file = new ModelFile(name, Path.of(name), config, none, Map.of(), "", List.of());
      var head = new TraceHeader(model, protocol, repairs, set, null);
      return new CephBinding(file, config, file.model(config), head);
    };
  }

  /// Sends a user's class path to the executors, and returns a recipe that loads the class there.
  private static Recipe ofClass(ClassBinding own, JavaSparkContext context) {
    var name = SourceFile.className(own.name());
    var set = new TreeMap<>(own.set());
    boolean symmetry = own.symmetry();
    var jars = new ArrayList<String>();
    boolean builtIn =
        Binding.class.getClassLoader().equals(own.system().getClass().getClassLoader());
    for (var entry : builtIn ? List.<Path>of() : own.classPath().entries()) {
      if (Files.exists(entry)) {
        var jar = pack(entry);
        context.addFile(jar.toString());
        jars.add(String.valueOf(jar.getFileName()));
      }
    }
    return () -> {
      var entries = jars.stream().map(jar -> Path.of(SparkFiles.get(jar))).toList();
      try {
        var loaded = ClassBinding.load(name, new ClassPath("the shipped files", entries), set);
        return symmetry ? loaded.withSymmetry() : loaded;
      } catch (UserError e) {
        throw new UserError("an executor cannot load %s: %s".formatted(name, e.getMessage()));
      }
    };
  }

  /// Copies an entry of a class path to a jar with a unique name. Of the working directory, which
  /// is the default class path and may hold anything, it takes only the class files.
  private static Path pack(Path entry) {
    var jar = Cleanup.temporaryDirectory().resolve(UUID.randomUUID() + ".jar");
    try {
      if (!Files.isDirectory(entry)) {
        return Files.copy(entry, jar);
      }
      var suffix = Files.isSameFile(entry, Path.of("")) ? ".class" : "";
      try (var zip = new ZipOutputStream(Files.newOutputStream(jar));
          var files = Files.walk(entry, FileVisitOption.FOLLOW_LINKS)) {
        for (var file : files.filter(it -> it.toString().endsWith(suffix)).toList()) {
          if (Files.isRegularFile(file) && !Files.isSameFile(file, jar)) {
            var path = entry.relativize(file).toString();
            zip.putNextEntry(new ZipEntry(path.replace(File.separatorChar, '/')));
            Files.copy(file, zip);
          }
        }
      }
      return jar;
    } catch (IOException | UncheckedIOException e) {
      throw new UserError("cannot pack %s for the executors: %s".formatted(entry, e), e);
    }
  }
}
