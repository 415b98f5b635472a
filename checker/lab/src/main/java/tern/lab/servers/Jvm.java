package tern.lab.servers;

import static java.util.stream.Collectors.joining;

import io.vavr.collection.Vector;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tern.kernel.Mds;
import tern.runtime.daemon.Daemon;
import tern.support.ClassOrigin;
import tern.support.JavaLauncher;

/// The JVM settings for the processes of a run.
public record Jvm(List<Path> classPath, List<String> options) {
  /// Returns JVM settings that suit the size of the run's directory tree. For a small tree, the C2
  /// compiler is switched off, because processes that live for seconds gain nothing from it. A
  /// large tree needs C2. It also gets a large young generation, so that few migrations coincide
  /// with a garbage collection.
  public static Jvm of(boolean small) {
    var jvm =
        new Jvm(
            Stream.of(Daemon.class, Mds.class, Vector.class)
                .map(ClassOrigin::of)
                .distinct()
                .toList(),
            List.of("-XX:+UseSerialGC", "-Xmx2g", "-XX:-UsePerfData"));
    return small
        ? jvm.with("-Xmn32m", "-Xms64m", "-XX:TieredStopAtLevel=1")
        : jvm.with(
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-Xmn256m",
            "-Xms320m",
            "-XX:+AlwaysPreTouch",
            "-XX:+UseTransparentHugePages");
  }

  Jvm with(String... more) {
    return new Jvm(classPath, Stream.concat(options.stream(), Stream.of(more)).toList());
  }

  ProcessBuilder command(Class<?> main, String... arguments) {
    var words = new ArrayList<>(List.of(JavaLauncher.PATH));
    words.addAll(options);
    words.addAll(
        List.of(
            "-cp",
            classPath.stream().map(Path::toString).collect(joining(File.pathSeparator)),
            main.getName()));
    words.addAll(List.of(arguments));
    return new ProcessBuilder(words);
  }
}
