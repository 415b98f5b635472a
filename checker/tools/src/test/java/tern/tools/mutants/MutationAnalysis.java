package tern.tools.mutants;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tern.tools.coverage.AllModels;
import tern.tools.mutants.Outcome.Result;

/// The full mutation analysis of the kernel. Only the Maven profile `mutants` runs it.
final class MutationAnalysis {
  private static final int MUTANTS = 500;
  private static final long SEED = 878_229;
  private static final int MAX_STATES = 60_000;
  private static final Path OUTPUT = AllModels.HOME.resolve("checker/target/mutants");

  @Test
  void theSurvivorsAreThoseListed() throws Exception {
    var prefix = System.getProperty("mutants.only", "");
    var limit = Duration.ofMinutes(Long.parseLong(System.getProperty("mutants.minutes", "20")));
    var candidates = Sources.mutants(Sources.protocol());
    var mutants =
        Mutant.draw(candidates, MUTANTS, SEED).stream()
            .filter(it -> it.name().startsWith(prefix))
            .toList();
    assertFalse(mutants.isEmpty(), "no mutant's name starts with " + prefix);
    var models = Campaign.models(MAX_STATES);
    System.out.printf(
        "%d of %d mutants on %d models; output in %s%n",
        mutants.size(), candidates.size(), models.size(), OUTPUT);

    var outcomes = Campaign.run(mutants, models, OUTPUT, limit);

    report(outcomes);
    var differences = Survivors.read().differences(outcomes, prefix);
    assertTrue(differences.isEmpty(), Survivors.FILE + ":\n" + String.join("\n", differences));
  }

  private static void report(Map<Mutant, Outcome> outcomes) throws IOException {
    Files.write(
        OUTPUT.resolve("outcomes.tsv"),
        outcomes.entrySet().stream()
            .map(it -> it.getKey().name() + "\t" + it.getValue().line())
            .toList());
    for (var result : Result.values()) {
      System.out.printf(
          "%-10s %3d%n",
          result, outcomes.values().stream().filter(it -> it.result() == result).count());
    }
    for (var operator : Mutant.Operator.values()) {
      share(
          operator.name(),
          outcomes.entrySet().stream()
              .filter(it -> it.getKey().operator() == operator)
              .map(Map.Entry::getValue)
              .toList());
    }
    share("all", List.copyOf(outcomes.values()));
  }

  private static void share(String title, List<Outcome> outcomes) {
    System.out.printf(
        "%-10s %3d drawn, %3d alter a graph, %3d caught%n",
        title,
        outcomes.size(),
        outcomes.stream().filter(Outcome::altersGraph).count(),
        outcomes.stream().filter(Outcome::isCaught).count());
  }
}
