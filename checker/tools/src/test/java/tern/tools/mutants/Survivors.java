package tern.tools.mutants;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tern.tools.coverage.AllModels;
import tern.tools.mutants.Outcome.Result;
import tools.jackson.databind.json.JsonMapper;

/// The surviving mutants: the mutants known to change a state graph without violating a property.
record Survivors(List<Reason> reasons) {
  static final Path FILE =
      AllModels.HOME.resolve("checker/tools/src/test/resources/surviving-mutants.json");

  /// A group of surviving mutants, and the reason why they survive.
  record Reason(Map<String, Result> mutants, String why) {}

  static Survivors read() {
    return new JsonMapper().readValue(FILE, Survivors.class);
  }

  /// Returns the expected result of each surviving mutant, by name. Throws if a mutant is listed
  /// twice.
  Map<String, Result> results() {
    return reasons.stream()
        .flatMap(reason -> reason.mutants().entrySet().stream())
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /// Returns the differences between a run's outcomes and this list. A listed mutant that the run
  /// lacks is reported only if its name starts with `prefix`.
  List<String> differences(Map<Mutant, Outcome> outcomes, String prefix) {
    var listed = new TreeMap<>(results());
    var differences = new ArrayList<String>();
    outcomes.forEach((mutant, outcome) -> {
      var expected = listed.remove(mutant.name());
      var found = outcome.altersGraph() && !outcome.isCaught() ? outcome.result() : null;
      if (found != expected) {
        differences.add(
            "%s is %s, but %s"
                .formatted(
                    mutant.name(),
                    outcome.result(),
                    expected == null ? "is not listed" : "is listed as " + expected));
      }
    });
    listed.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .forEach(name -> differences.add(name + " is listed, but is not in the sample"));
    return differences;
  }
}
