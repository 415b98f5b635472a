package tern.tools.bench;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.support.ClassOrigin;
import tern.support.Cleanup;
import tern.support.JavaLauncher;
import tern.support.UserError;
import tern.tla.child.patch.LoopbackSockets;
import tern.tla.tlc.TlcJar;

/// Runs TLC as its own users do, without Tern's repairs, and never checks for deadlocks.
///
/// @param module the file of the spec's root module
/// @param definitions further definitions, which the configuration may name
record PlainTlc(TlcJar tlc, Path module, String definitions, String config) {
  private static final Pattern COUNTS =
      Pattern.compile(
          "(?m)^(\\d+) states generated, (\\d+) distinct states found, (\\d+) states left");

  /// The result of a breadth-first search.
  ///
  /// @param expanded the number of states whose successors TLC has computed
  record Search(Sample sample, long expanded) {}

  /// Searches breadth-first, until the end or for about `limit`.
  Search search(int workers, Duration limit) {
    var ended =
        run(
            List.of("-Dtlc2.TLC.stopAfter=" + limit.toSeconds()),
            List.of("-workers", "" + workers));
    var counts = COUNTS.matcher(ended.output());
    if (!counts.find()) {
      throw new UserError("TLC has printed no counts: " + ended.output());
    }
    long distinct = Long.parseLong(counts.group(2));
    long steps = Long.parseLong(counts.group(1)) - 1; // TLC also counts the initial state
    var sample =
        Sample.withoutMemory(distinct, steps, ended.wall(), ended.wall(), ended.processor());
    return new Search(sample, distinct - Long.parseLong(counts.group(3)));
  }

  /// Takes random walks of `depth` steps with one worker.
  TimedProcess simulate(int walks, int depth) {
    return run(List.of(), List.of("-simulate", "num=" + walks, "-depth", "" + depth, "-seed", "1"));
  }

  private String classPath() {
    return Stream.of(
            tlc.path(), ClassOrigin.of(LoopbackTlc.class), ClassOrigin.of(LoopbackSockets.class))
        .map(Path::toString)
        .collect(joining(File.pathSeparator));
  }

  private TimedProcess run(List<String> javaOptions, List<String> tlcOptions) {
    var directory = Cleanup.temporaryDirectory();
    try {
      var name = String.valueOf(module.getFileName()).replace(".tla", "");
      Files.writeString(
          directory.resolve("MC.tla"),
          "---- MODULE MC ----\nEXTENDS %s, TLC\n%s\n====\n".formatted(name, definitions));
      Files.writeString(directory.resolve("MC.cfg"), config);
      var command = new ArrayList<>(List.of(JavaLauncher.PATH, "-XX:+UseParallelGC", "-Xss16m"));
      command.add(TlcJar.withoutStatistics(directory));
      command.add("-DTLA-Library=" + module.toAbsolutePath().getParent() + File.separator);
      command.addAll(javaOptions);
      command.addAll(List.of("-cp", classPath(), LoopbackTlc.class.getName(), "-deadlock"));
      command.addAll(tlcOptions);
      command.add("MC");
      var ended = TimedProcess.succeed(directory, command);
      if (ended.output().contains("Error")) {
        throw new UserError("TLC failed: " + ended.output());
      }
      return ended;
    } catch (IOException e) {
      throw new UserError("cannot write TLC's files: " + e, e);
    } finally {
      Cleanup.delete(directory);
    }
  }
}
