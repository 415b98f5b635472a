package tern.page.build;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import tern.checker.findings.Findings;
import tern.checker.findings.Witness;
import tern.checker.model.Manifest.Protocol;
import tern.kernel.Repair;

/// A finding as an exercise: the reader takes the last steps of its trace.
///
/// @param id the name of its repair
/// @param title what goes wrong
/// @param seen what an operator sees
/// @param today whether today's Ceph has it
public record Exercise(String id, String title, String seen, String today, Task task) {
  /// How many steps are left to the reader.
  private static final int LEFT = 5;

  /// One for each repair, from its shortest finding; the short ones come first.
  public static List<Exercise> all(Path home) {
    var spec = home.resolve("spec");
    var exercises = new LinkedHashMap<Repair, Exercise>();
    Witness.all(spec, Findings.of(spec)).stream()
        .sorted(Comparator.comparingInt(Witness::length))
        .forEachOrdered(it -> exercises.putIfAbsent(it.finding().repair(), of(it)));
    return List.copyOf(exercises.values());
  }

  private static Exercise of(Witness witness) {
    var finding = witness.finding();
    int left = Math.min(LEFT, witness.length());
    var begin =
        witness.behaviour().moves().stream()
            .limit(witness.length() - left)
            .map(move -> String.valueOf(move.call()))
            .toList();
    var task =
        new Task(
            finding.model(),
            String.join("\n", finding.changes()),
            finding.protocol() == Protocol.SEED ? "" : "all -" + finding.repair(),
            "",
            "",
            begin,
            finding.situation(),
            left,
            "Make this error happen. It is at most " + left + " steps away.",
            "The repair `" + finding.repair() + "`: " + finding.repair().sentence());
    return new Exercise(
        finding.repair().toString(), finding.consequence(), finding.seen(), finding.today(), task);
  }
}
