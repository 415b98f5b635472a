package tern.tools.mutants;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import tern.ceph.model.file.Manifest;
import tern.support.JavaLauncher;
import tern.tools.coverage.AllModels;

/// Runs kernel mutants on models, in a child JVM that has the instrumented classes first on its
/// class path.
final class Campaign {
  static final Path MODELS = AllModels.HOME.resolve("spec/models");

  private static final Manifest MANIFEST = Manifest.read(MODELS.resolve("manifest.json"));

  private Campaign() {}

  static Manifest.Expected pinned(Manifest.Entry entry) {
    return Objects.requireNonNull(entry.protocols().get(Manifest.Protocol.SOUND));
  }

  /// Returns the names of the models that, with all repairs, have at most `states` states and no
  /// known violation, smallest first.
  static List<String> models(int states) {
    return MANIFEST.models().stream()
        .filter(it -> pinned(it).distinct() <= states && pinned(it).violations().isEmpty())
        .sorted(Comparator.comparingLong(it -> pinned(it).distinct()))
        .map(Manifest.Entry::name)
        .toList();
  }

  /// Runs the mutants on the models and returns the outcome of each. Progress is written to
  /// `progress.log` in `directory`.
  static Map<Mutant, Outcome> run(
      List<Mutant> mutants, List<String> models, Path directory, Duration limit)
      throws IOException, InterruptedException, TimeoutException {
    var classes = Files.createTempDirectory(Files.createDirectories(directory), "classes");
    Sources.compile(mutants, classes);
    var results = classes.resolve("outcomes");
    var log = directory.resolve("progress.log");
    var command =
        new ArrayList<>(
            List.of(
                JavaLauncher.PATH,
                "-Xms1g",
                "-Xmx3g",
                "-XX:+UseSerialGC",
                "-XX:InlineSmallCode=1000",
                "-Dtern.home=" + AllModels.HOME,
                "-cp",
                classes + File.pathSeparator + Sources.CLASS_PATH,
                Campaign.class.getName(),
                results.toString(),
                String.valueOf(mutants.size())));
    command.addAll(models);
    var process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      if (!process.waitFor(limit)) {
        throw new TimeoutException("not done after " + limit.toSeconds() + " s; see " + log);
      }
    } finally {
      process.destroyForcibly().waitFor();
    }
    if (process.exitValue() != 0) {
      throw new IllegalStateException(Files.readString(log));
    }
    var lines = Files.readAllLines(results).iterator();
    var outcomes = new LinkedHashMap<Mutant, Outcome>();
    mutants.forEach(mutant -> outcomes.put(mutant, Outcome.parse(lines.next())));
    return outcomes;
  }

  /// Runs the child JVM. The arguments are the file to write the outcomes to, the number of
  /// mutants, and the names of the models.
  static void main(String[] arguments) throws IOException {
    ProcessHandle.current()
        .parent()
        .ifPresent(it -> {
          var _ = it.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
        });
    long begin = System.nanoTime();
    var outcomes =
        new ArrayList<>(Collections.nCopies(Integer.parseInt(arguments[1]), Outcome.UNREACHED));
    for (var model : List.of(arguments).subList(2, arguments.length)) {
      if (outcomes.stream().allMatch(Outcome::isCaught)) {
        break;
      }
      var trial = new Trial(MANIFEST.entry(model).orElseThrow());
      for (int mutant = 0; mutant < outcomes.size(); mutant++) {
        outcomes.set(mutant, trial.judge(mutant, outcomes.get(mutant)));
      }
      Files.write(Path.of(arguments[0]), outcomes.stream().map(Outcome::line).toList());
      System.out.printf(
          "%d s, %s: %d of %d caught%n",
          Duration.ofNanos(System.nanoTime() - begin).toSeconds(),
          model,
          outcomes.stream().filter(Outcome::isCaught).count(),
          outcomes.stream().filter(Outcome::altersGraph).count());
    }
  }
}
