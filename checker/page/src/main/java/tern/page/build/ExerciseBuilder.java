package tern.page.build;

import static java.util.Comparator.comparingDouble;
import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.averagingInt;
import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.findings.ReplayedFinding;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.ceph.play.HintSearch;
import tern.ceph.play.PlayRules;
import tern.ceph.play.PlaySession;
import tern.ceph.trace.format.TraceFile;
import tern.cli.teach.lesson.Course;
import tern.cli.teach.lesson.MarkdownTree;
import tern.cli.teach.lesson.Task;
import tern.engine.text.Text;
import tern.kernel.Assertion;
import tern.kernel.invariant.Invariants;
import tern.support.TextFiles;
import tern.support.UserError;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Builds the [Exercise]s from the findings' counterexamples and from `exercises.json`. That file
/// maps the name of each group to the titles of its exercises, by repair.
record ExerciseBuilder(Path spec, Findings findings) {
  /// The maximum number of a counterexample's final steps that an exercise leaves to the user.
  private static final int STEPS_LEFT = 5;

  /// The numbers of states below which an exercise has the level 1 and the level 2.
  private static final int EASY = 30;

  private static final int MODERATE = 100;

  /// A task with its difficulty: the number of states that a search meets before the goal.
  private record RatedTask(Finding finding, Task task, int states) {
    int level() {
      if (states < EASY) {
        return 1;
      }
      return states < MODERATE ? 2 : 3;
    }
  }

  /// Returns one exercise for each repair. The groups are sorted by their mean level, and their
  /// exercises by difficulty. If a repair fixes several findings, the exercise uses the first.
  List<Exercise> build(Path file) {
    var unlisted = new HashMap<String, Finding>();
    findings.all().forEach(it -> unlisted.putIfAbsent(it.repair().toString(), it));
    var groups = new ArrayList<List<Exercise>>();
    for (var group : JsonMapper.shared().readTree(TextFiles.read(file)).properties()) {
      var tasks = new ArrayList<RatedTask>();
      for (var repair : group.getValue().propertyNames()) {
        var finding = unlisted.remove(repair);
        if (finding == null) {
          throw new UserError(file + ": " + repair + " is no repair, or is listed twice");
        }
        tasks.add(task(finding));
      }
      tasks.sort(comparingInt(RatedTask::states));
      groups.add(tasks.stream().map(it -> exercise(it, group.getKey(), group.getValue())).toList());
    }
    if (!unlisted.isEmpty()) {
      throw new UserError(file + ": add a title for " + String.join(", ", unlisted.keySet()));
    }
    groups.sort(comparingDouble(it -> it.stream().collect(averagingInt(Exercise::level))));
    return groups.stream().flatMap(List::stream).toList();
  }

  /// Returns the task of finding the last steps of a counterexample, solved by the page's search.
  private RatedTask task(Finding finding) {
    var trace = TraceFile.read(ReplayedFinding.trace(spec.resolve("findings"), finding));
    var begin =
        trace.steps().stream()
            .limit(Math.max(0, trace.steps().size() - STEPS_LEFT))
            .map(step -> String.valueOf(step.call()))
            .toList();
    var set = String.join("\n", finding.changes());
    var alsoOff = finding.without().stream().map(it -> " -" + it).collect(joining());
    var repairs = finding.protocol() == Protocol.SEED ? "" : "all -" + finding.repair() + alsoOff;
    var constants = Course.constants(ModelFile.find(spec.resolve("models"), finding.model()));
    var rules = PlayRules.of(constants + "\n" + set, repairs, "");

    var run = new PlaySession(rules);
    boolean begun = begin.stream().allMatch(run::take);
    var goal = finding.situation();
    var search =
        HintSearch.find(rules, run.last(), rules.situation(goal), HintSearch.LIMIT, (_, _) -> {});
    int steps = search.path().size();
    if (!begun || steps == 0) {
      throw new UserError("the page cannot solve the exercise for " + finding.name());
    }

    var setup = new Task.Setup(finding.model(), set, repairs, "");
    var text = "%s. The shortest way has %s.".formatted(aim(finding), Text.count(steps, "step"));
    var done = "The repair `" + finding.repair() + "`: " + finding.repairSentence();
    var task =
        new Task(
            setup, List.of(), begin, goal, steps, MarkdownTree.of(text), MarkdownTree.of(done));
    return new RatedTask(finding, task, search.states());
  }

  /// Returns the goal of a finding's exercise as an instruction.
  private static String aim(Finding finding) {
    if (Stream.of(Assertion.values()).anyMatch(it -> it.toString().equals(finding.property()))) {
      return "Make a server crash in the way that this finding describes";
    }
    if (finding.property().equals("RestInv")) {
      return "Get the servers stuck forever";
    }
    var property = Invariants.mustHold().find(it -> it.name().equals(finding.property())).get();
    return "Break the rule `%s`: %s"
        .formatted(property.name(), property.sentence().replaceFirst("\\.$", ""));
  }

  private Exercise exercise(RatedTask rated, String group, JsonNode titles) {
    var finding = rated.finding();
    var repair = finding.repair().toString();
    return new Exercise(
        repair,
        titles.path(repair).asString(),
        consequence(finding),
        group,
        rated.level(),
        finding.seen(),
        finding.evidence().summary(),
        finding.name(),
        aliases(finding),
        rated.task());
  }

  /// Returns the description of a finding (a known defect). The page does not list the names of
  /// findings, so a reference to another finding is replaced by that finding's description.
  private String consequence(Finding finding) {
    var text = finding.consequence();
    for (var other : findings.all()) {
      text =
          text.replace(
              "As " + other.name() + ",", other.consequence() + " This finding is the same,");
    }
    return text;
  }

  /// Returns the names of all findings, withdrawn ones included, that have the same repair.
  private Map<String, String> aliases(Finding shown) {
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
}
