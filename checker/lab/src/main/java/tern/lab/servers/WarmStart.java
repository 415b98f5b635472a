package tern.lab.servers;

import io.vavr.collection.TreeSet;
import io.vavr.control.Option;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.function.Consumer;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.zip.Deflater;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.runtime.Names;
import tern.runtime.daemon.Setup;
import tern.support.Cleanup;
import tern.support.UserError;

/// Speeds up process starts with the JDK's ahead-of-time cache. Training the cache in a short run
/// takes some seconds, so it is only done if many processes will start.
public final class WarmStart {
  private static final int MIN_STARTS = 30;

  private static final int TRAINING_FILES = 100;

  private WarmStart() {}

  /// Returns the JVM settings `plain`, extended with a newly trained ahead-of-time cache. Returns
  /// `plain` unchanged if too few processes will start for the training to be worthwhile.
  ///
  /// @param starts the expected number of process starts
  public static Jvm of(Jvm plain, int starts) throws IOException {
    if (starts < MIN_STARTS) {
      return plain;
    }
    var directory = Cleanup.temporaryDirectory();
    var jars = new ArrayList<Path>();
    for (var part : plain.classPath()) {
      jars.add(Files.isDirectory(part) ? jar(part, directory.resolve(jars.size() + ".jar")) : part);
    }
    var jvm = new Jvm(jars, plain.options());
    var cache = directory.resolve("cache.aot");
    train(jvm, directory.resolve("run"), cache);
    return Files.exists(cache) ? jvm.with("-XX:AOTCache=" + cache) : plain;
  }

  private static void train(Jvm jvm, Path home, Path cache) throws IOException {
    var setup =
        new Setup(
            RunSettings.shape(/* ranks= */ 3, /* dirfrags= */ 1, /* clients= */ 1),
            /* kills= */ TreeSet.empty(),
            TreeSet.of(Repair.values()),
            /* led= */ false,
            /* slowDisk= */ 0,
            /* port= */ 0,
            /* fault= */ Option.none());
    var settings = RunSettings.loadOnly(setup, TRAINING_FILES);
    Consumer<String> noLog = _ -> {};
    Consumer<ClusterSnapshot> noView = _ -> {};
    // The process of rank 0 writes the cache when it shuts down.
    var trainee = Names.of(Rank.ROOT);
    try (var processes =
        new ProcessGroup(
            setup,
            home,
            name -> name.equals(trainee) ? jvm.with("-XX:AOTCacheOutput=" + cache) : jvm)) {
      try {
        new ClusterRun(settings, home, processes, noLog, noView).runScript(Chaos::warmUp);
      } catch (RunFailure _) {
        // Training only affects speed, so a run that ends early is not an error.
      }
      processes.shutDown(trainee);
    } catch (StallTimeout.TooSlow e) {
      throw new UserError(String.valueOf(e.getMessage()), e);
    }
  }

  /// Packs a class directory into a jar, because the cache only accepts classes from jars.
  private static Path jar(Path classes, Path jar) throws IOException {
    try (var out = new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)));
        var files = Files.walk(classes)) {
      out.setLevel(Deflater.NO_COMPRESSION);
      for (var file : files.filter(Files::isRegularFile).toList()) {
        out.putNextEntry(new JarEntry(classes.relativize(file).toString()));
        Files.copy(file, out);
      }
    }
    return jar;
  }
}
