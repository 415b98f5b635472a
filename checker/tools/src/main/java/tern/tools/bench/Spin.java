package tern.tools.bench;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tern.support.Cleanup;
import tern.support.UserError;
import tern.tools.bench.Workload.Timing;

/// Runs the model checker SPIN on two-phase commit, with the states and steps of [Workload#ACTORS].
final class Spin {
  private static final Pattern STATES = Pattern.compile("(\\d+) states, stored");

  private Spin() {}

  static boolean isInstalled() {
    var path = System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1);
    return Stream.of("spin", "gcc")
        .allMatch(name -> Stream.of(path).anyMatch(it -> Files.isExecutable(Path.of(it, name))));
  }

  /// Compiles a verifier for the Promela file `model`, and measures its run.
  static Timing measure(Path model) {
    var directory = Cleanup.temporaryDirectory();
    try {
      Files.copy(model, directory.resolve("model.pml"));
      var _ = run(directory, "spin -DMANAGERS=9 -a model.pml");
      var _ =
          run(directory, "gcc -O3 -march=native -DNOREDUCE -DSAFETY -DNOBOUNDCHECK -o pan pan.c");
      // The verifier gets huge pages, as Tern's JVM does.
      var ended = run(directory, "env GLIBC_TUNABLES=glibc.malloc.hugetlb=1 ./pan -w25 -m1000 -n");
      var states = STATES.matcher(ended.output());
      if (!states.find() || !ended.output().contains("errors: 0")) {
        throw new UserError("SPIN failed: " + ended.output());
      }
      var what = "two-phase commit in SPIN, 9 managers";
      return new Timing(what, Long.parseLong(states.group(1)), ended.wall(), ended.processor());
    } catch (IOException e) {
      throw new UserError("cannot copy " + model + ": " + e, e);
    } finally {
      Cleanup.delete(directory);
    }
  }

  private static TimedProcess run(Path directory, String command) {
    return TimedProcess.succeed(directory, List.of(command.split(" ", -1)));
  }
}
