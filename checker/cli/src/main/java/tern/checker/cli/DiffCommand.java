package tern.checker.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tern.checker.ceph.CephBinding;
import tern.checker.ceph.CephTrace;
import tern.checker.diff.DiffReport;
import tern.checker.diff.DiffStory;
import tern.checker.engine.Explorer;
import tern.checker.engine.Limits;
import tern.checker.engine.StateGraph;
import tern.checker.engine.diff.Change;
import tern.checker.engine.diff.GraphDiff;
import tern.checker.explore.ClusterSystem;
import tern.checker.model.ModelFile;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.tla.Progress;
import tern.tla.UserError;
import tern.words.story.KernelMachine;

/// `tern diff`: what a repair changes.
@Command(
    name = "diff",
    description = {
      "Compares the state graphs of a model under two protocols.",
      "Counts the states and steps that only one of them has, by action, and shows where they begin: the steps "
          + "that differ in a state that both have, each kind with a shortest trace. Without MODEL, the small "
          + "ones of the manifest, a line each.",
      "Exit code: 0 they are equal, 1 they differ, 2 bad input.",
    },
    customSynopsis = "tern diff [MODEL] A B [OPTIONS]",
    footerHeading = "%nExamples:%n",
    footer = {
      "  tern diff seed sound                        every small model, a line each",
      "  tern diff cancel seed sound                 one of them, with traces",
      "  tern diff cancel seed seed+MatchCancel      what one repair changes",
      "  tern diff cancel sound-MatchCancel sound    what it changes among the others",
    })
final class DiffCommand extends Subcommand {
  @Parameters(
      arity = "0..*",
      hideParamSyntax = true,
      paramLabel = "[MODEL] A B",
      description =
          "A model, by name or as a .cfg file, and two protocols: " + NamedProtocol.GRAMMAR + ".")
  private List<String> words = List.of();

  @Option(names = "--json", description = "Print one JSON object a line for each model.")
  private boolean json;

  private final ModelOptions models = new ModelOptions();

  @Mixin private SetOption set = new SetOption();
  @Mixin private FormatOptions formats = new FormatOptions();

  @Override
  boolean run() {
    formats.check();
    if (words.size() < 2) {
      throw new UserError("expected two protocols, such as seed sound (see tern diff --help)");
    }
    if (words.size() > 3) {
      throw new UserError("one argument too many: " + words.get(3) + " (see tern diff --help)");
    }
    boolean one = words.size() == 3;
    if (!one || json) {
      formats.checkTable("name a model, without --json");
    }
    var left = protocol(words.get(words.size() - 2));
    var right = protocol(words.getLast());
    var names = one ? words.subList(0, 1) : ModelOptions.smallModels();
    var reports = new ArrayList<DiffReport<Cluster, Event>>();
    for (var name : names) {
      reports.add(compare(choose(name, left), choose(name, right), left, right));
    }
    if (!one && !json) {
      print(DiffReport.table(reports));
    }
    return reports.stream().allMatch(report -> report.diff().equal());
  }

  private static NamedProtocol protocol(String word) {
    if (ModelFile.isThere(ModelOptions.directory(), word)) {
      throw new UserError(
          "%s is a model: it comes first, before two protocols, as in tern diff %1$s seed sound (see tern diff --help)"
              .formatted(word));
    }
    return NamedProtocol.parse(word);
  }

  private CephBinding choose(String name, NamedProtocol protocol) {
    return models.choose(name, protocol.head(set.over(Map.of())));
  }

  private DiffReport<Cluster, Event> compare(
      CephBinding before, CephBinding after, NamedProtocol left, NamedProtocol right) {
    var name = before.file().name();
    var diff = GraphDiff.of(explore(before), explore(after));
    var report = new DiffReport<>(name, left.text(), right.text(), diff);
    if (json) {
      print(report.json(new KernelMachine(before.model())::behaviour));
    } else if (words.size() == 3) {
      tell(report, before, after);
    }
    return report;
  }

  private static StateGraph<Cluster, Event> explore(CephBinding chosen) {
    try (var progress = new Progress()) {
      return new Explorer(CORES)
          .explore(
              new ClusterSystem(chosen.model()),
              List.of(),
              Limits.NONE,
              (states, waiting, _, depth) ->
                  progress.show(() ->
                      "%s: %,d states, %,d to go, depth %d"
                          .formatted(chosen.file().name(), states, waiting, depth)));
    }
  }

  /// Every change for a reader, only the first in a format for tools.
  private void tell(DiffReport<Cluster, Event> report, CephBinding before, CephBinding after) {
    var changes = report.diff().changes();
    if (formats.forReader() || changes.isEmpty()) {
      print(report.lines());
    }
    var story = new DiffStory(before.model(), after.model(), report.left(), report.right());
    var out = out();
    int told = formats.forReader() ? changes.size() : Math.min(1, changes.size());
    for (int i = 0; i < told; i++) {
      var change = changes.get(i);
      var under = change.kind() == Change.Kind.NEW ? after : before;
      var account = under.view(story.behaviour(change), story.ending(change)).account();
      if (formats.forReader()) {
        print(List.of("", report.title(change)));
      }
      formats.print(new CephTrace(i == 0 ? account : account.withoutLegend()), out);
    }
  }
}
