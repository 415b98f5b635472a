package tern.page.build;

import static java.util.Comparator.comparingDouble;
import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.averagingInt;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tern.checker.ceph.findings.Finding;
import tern.checker.ceph.findings.Findings;
import tern.checker.ceph.findings.ReplayedFinding;
import tern.checker.ceph.model.Manifest.Protocol;
import tern.checker.ceph.model.ModelFile;
import tern.checker.ceph.play.HintSearch;
import tern.checker.ceph.play.PlayRules;
import tern.checker.ceph.play.PlaySession;
import tern.checker.cli.lesson.Course;
import tern.checker.cli.lesson.MarkdownTree;
import tern.checker.cli.lesson.Task;
import tern.checker.engine.Text;
import tern.tla.UserError;
import tern.tla.support.TextFiles;
import tools.jackson.databind.json.JsonMapper;

/// An exercise in which the page's user reproduces a finding: a protocol defect that Tern has
/// found. The exercise starts near the end of the defect's counterexample, and the user must find
/// the remaining steps.
///
/// @param id the name of the repair that fixes the defect
/// @param title a short title, from `exercises.json`, which also gives the `group`
/// @param consequence a description of the failure
/// @param level the difficulty, from 1 to 3
/// @param seen the symptoms that an operator would see
/// @param evidence the evidence on real Ceph, in a few words
/// @param name the name of the finding, as the commands take it
/// @param aliases the names of findings that open this exercise, each with a notice for the user,
///   which may be empty
public record Exercise(
    String id,
    String title,
    String consequence,
    String group,
    int level,
    String seen,
    String evidence,
    String name,
    Map<String, String> aliases,
    Task task) {
  /// The maximum number of a counterexample's final steps that an exercise leaves to the user.
  private static final int LEFT = 5;

  /// The numbers of states below which an exercise has the level 1 and the level 2.
  private static final int EASY = 30;

  private static final int MODERATE = 100;

  /// An exercise with its difficulty: the number of states that a search meets before the goal.
  private record Rated(Exercise exercise, int states) {}

  /// Returns one exercise for each repair. The groups are sorted by their mean level, and their
  /// exercises by difficulty. If a repair fixes several findings, the exercise uses the first.
  public static List<Exercise> all(Path home) {
    var spec = home.resolve("spec");
    var findings = Findings.of(spec);
    var witnesses = new HashMap<String, ReplayedFinding>();
    ReplayedFinding.all(spec, findings)
        .forEach(it -> witnesses.putIfAbsent(it.finding().repair().toString(), it));
    var file = home.resolve(PageData.LESSONS).resolve("exercises.json");
    var groups = new ArrayList<List<Exercise>>();
    for (var group : JsonMapper.shared().readTree(TextFiles.read(file)).properties()) {
      var rated = new ArrayList<Rated>();
      for (var title : group.getValue().properties()) {
        var witness = witnesses.remove(title.getKey());
        if (witness == null) {
          throw new UserError(file + ": " + title.getKey() + " is no repair, or is listed twice");
        }
        rated.add(of(spec, witness, findings, group.getKey(), title.getValue().asString()));
      }
      groups.add(rated.stream().sorted(comparingInt(Rated::states)).map(Rated::exercise).toList());
    }
    if (!witnesses.isEmpty()) {
      throw new UserError(file + ": add a title for " + String.join(", ", witnesses.keySet()));
    }
    groups.sort(comparingDouble(it -> it.stream().collect(averagingInt(Exercise::level))));
    return groups.stream().flatMap(List::stream).toList();
  }

  /// Returns the description of a finding (a known defect). The page does not list the names of
  /// findings, so a reference to another finding is replaced by that finding's description.
  private static String consequence(Finding finding, Findings findings) {
    var text = finding.consequence();
    for (var other : findings.all()) {
      text =
          text.replace(
              "As " + other.name() + ",", other.consequence() + " This finding is the same,");
    }
    return text;
  }

  /// Returns the names of all findings, withdrawn ones included, that have the same repair.
  private static Map<String, String> aliases(Finding shown, Findings findings) {
    var aliases = new TreeMap<String, String>();
    for (var it : findings.all()) {
      if (it.repair() == shown.repair()) {
        var notice =
            "%s has no exercise of its own. This is %s, which has the same repair."
                .formatted(it.name(), shown.name());
        aliases.put(it.name(), it.equals(shown) ? "" : notice);
      }
    }
    for (var it : findings.withdrawn()) {
      var notice = aliases.get(it.successor());
      if (notice != null) {
        aliases.put(it.name(), (it.notice() + " " + notice).strip());
      }
    }
    return aliases;
  }

  private static Rated of(
      Path spec, ReplayedFinding witness, Findings findings, String group, String title) {
    var finding = witness.finding();
    var begin =
        witness.behaviour().moves().stream()
            .limit(Math.max(0, witness.length() - LEFT))
            .map(move -> String.valueOf(move.call()))
            .toList();
    var set = String.join("\n", finding.changes());
    var repairs = finding.protocol() == Protocol.SEED ? "" : "all -" + finding.repair();
    var constants = Course.constants(ModelFile.find(spec.resolve("models"), finding.model()));
    var setting = PlayRules.of(constants + "\n" + set, repairs, "");
    var run = new PlaySession(setting);
    boolean begun = begin.stream().allMatch(run::take);
    var goal = setting.situation(finding.situation());
    var result = HintSearch.find(setting, run.last(), goal, HintSearch.LIMIT, (_, _) -> {});
    int steps = result.path().size();
    if (!begun || steps == 0) {
      throw new UserError("the page cannot solve the exercise for " + finding.name());
    }
    var task =
        new Task(
            finding.model(),
            set,
            repairs,
            "",
            List.of(),
            begin,
            finding.situation(),
            steps,
            MarkdownTree.of(
                "%s. The shortest way has %s.".formatted(aim(finding), Text.count(steps, "step"))),
            MarkdownTree.of(
                "The repair `" + finding.repair() + "`: " + finding.repair().sentence()));
    var exercise =
        new Exercise(
            finding.repair().toString(),
            title,
            consequence(finding, findings),
            group,
            result.states() < EASY ? 1 : result.states() < MODERATE ? 2 : 3,
            finding.seen(),
            finding.evidence().summary(),
            finding.name(),
            aliases(finding, findings),
            task);
    return new Rated(exercise, result.states());
  }

  /// Returns the goal of a finding's exercise as an instruction.
  private static String aim(Finding finding) {
    var goal = finding.situation();
    if (goal.contains("aborted")) {
      return "Make a server crash in the way that this finding describes";
    }
    return goal.equals("RestInv fails")
        ? "Get the servers stuck forever"
        : "Reach a state in which `" + goal + "`";
  }
}
