package tern.cli.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tern.binding.Binding;
import tern.binding.Installation;
import tern.binding.report.Deadline;
import tern.binding.report.DiffReport;
import tern.binding.user.UserBinding;
import tern.ceph.CephBinding;
import tern.ceph.model.claims.Established;
import tern.ceph.model.claims.Summary;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.ceph.trace.format.EnabledRepairs;
import tern.cli.command.BindingCommand;
import tern.cli.command.FormatOptions;
import tern.cli.command.KnownModels;
import tern.cli.command.ModelOptions;
import tern.cli.command.SetOption;
import tern.cli.command.TimeOption;
import tern.engine.diff.GraphDiff;
import tern.engine.explore.Limits;
import tern.engine.explore.StateGraph;
import tern.harness.Verdict;
import tern.support.UserError;
import tern.tla.trace.TraceHeader;

/// The command `tern diff`, which compares the state graphs of two variants of a protocol.
@Command(
    name = "diff",
    description = {
      "Compares the state graphs of a model in two variants.",
      "A and B are variants of Ceph's migration protocol. Counts, by action, the states "
          + "and transitions that only A or only B has. Then shows where the graphs diverge, in"
          + " states that both A and B reach: prints a shortest trace for each kind of step "
          + "that differs there. Without MODEL, prints one line for each of Tern's small "
          + "built-in models.",
      "To compare your own protocols written in Java, give two class names. Or give one "
          + "record class and two lists of values for its components (NAME=VALUE,...).",
      "Exit code: 0 the graphs are equal; 1 they differ; 2 bad input, or a limit cut the search short.",
    },
    customSynopsis = "tern diff [MODEL] A B [OPTIONS]",
    footer = {
      "  tern diff seed sound                        one line for each small model",
      "  tern diff cancel seed sound                 one model, with traces",
      "  tern diff enclosing seed reef               Nautilus against Reef",
      "  tern diff cancel seed seed+MatchCancel      the effect of one repair",
      "  tern diff cancel sound-MatchCancel sound    its effect given all the others",
    })
public final class DiffCommand extends BindingCommand {
  @Parameters(
      arity = "0..*",
      hideParamSyntax = true,
      paramLabel = "[MODEL] A B",
      description =
          "MODEL is a model name or a .cfg file. A and B are the protocol variants to "
              + "compare, where 'seed' is Ceph Nautilus, 'sound' is Nautilus with all repairs, "
              + "and 'reef' is Ceph Reef. Each is "
              + NamedProtocol.GRAMMAR
              + ".")
  private List<String> words = List.of();

  private final ModelOptions models = new ModelOptions();

  /// The end of `--time`, which all explorations share.
  private Deadline deadline = Deadline.in(Limits.NONE.time());

  /// The verdict of each exploration of a model of Ceph so far.
  private final List<Established> established = new ArrayList<>();

  @Mixin private SetOption set = new SetOption();
  @Mixin private TimeOption time = new TimeOption();
  @Mixin private FormatOptions formats = new FormatOptions();

  @Override
  protected Verdict run() {
    formats.check();
    deadline = time.deadline();
    if (words.stream().anyMatch(this::isUserProtocol)) {
      return Verdict.of(compareClasses().diff().equal());
    }
    refuseClassOptions();
    if (words.size() < 2) {
      throw new UserError("expected two variants, such as seed sound (see tern diff --help)");
    }
    if (words.size() > 3) {
      throw new UserError("unexpected argument: " + words.get(3) + " (see tern diff --help)");
    }
    var labels = words.stream().skip(words.size() - 2L).map(Protocol::withoutAlias).toList();
    var heads = labels.stream().map(this::head).toList();
    if (words.size() == 2) {
      return Verdict.of(compareSmallModels(heads, labels));
    }
    var left = models.choose(words.getFirst(), heads.getFirst());
    var right = models.choose(words.getFirst(), heads.getLast());
    return Verdict.of(
        compareInDetail(left.name(), left, right, explored(labels, left, right)).diff().equal());
  }

  /// Returns the names of the two variants in force. They differ from the requested ones if the
  /// model or `--set` chooses a release or repairs.
  private static List<String> explored(List<String> labels, CephBinding left, CephBinding right) {
    return List.of(explored(labels.getFirst(), left), explored(labels.getLast(), right));
  }

  private static String explored(String label, CephBinding binding) {
    var requested = NamedProtocol.parse(label);
    var inForce = EnabledRepairs.of(binding.model());
    return inForce.equals(new EnabledRepairs(requested.repairs(), requested.reef()))
        ? label
        : inForce.word();
  }

  /// Compares two protocols on each small model, and prints a line for each. Returns whether all
  /// graphs are equal.
  private boolean compareSmallModels(List<TraceHeader> heads, List<String> labels) {
    var reports = new ArrayList<DiffReport<?, ?>>();
    try {
      for (var name : KnownModels.small()) {
        var left = models.choose(name, heads.getFirst());
        var right = models.choose(name, heads.getLast());
        refuseTraceFormats();
        var report = compare(left.name(), left, right, explored(labels, left, right));
        if (json) {
          printJson(report, left);
        }
        reports.add(report);
      }
    } finally { // a later model may run out of time
      if (!json && !reports.isEmpty()) {
        print(DiffReport.table(reports));
        printSummary();
      }
    }
    return reports.stream().allMatch(report -> report.diff().equal());
  }

  private TraceHeader head(String protocol) {
    if (ModelFile.isThere(Installation.models(), protocol)) {
      throw new UserError(
          "%s is a model, not a variant; put the model before the two variants, as in tern diff %1$s seed sound (see tern diff --help)"
              .formatted(protocol));
    }
    return NamedProtocol.parse(protocol).head(set.over(Map.of()));
  }

  private DiffReport<?, ?> compareClasses() {
    var first = words.getFirst();
    if (words.size() == 2 && words.stream().allMatch(this::isUserProtocol)) {
      var components = set.over(Map.of());
      return compareInDetail(
          "the protocol", load(first, components), load(words.getLast(), components), words);
    }
    var labels = words.subList(1, words.size());
    if (labels.size() == 2 && labels.stream().allMatch(word -> word.contains("="))) {
      return compareInDetail(first, variant(labels.getFirst()), variant(labels.getLast()), labels);
    }
    throw new UserError(
        "expected two classes, or one class and two lists of components, such as org.example.Commit managers=2 managers=3");
  }

  /// Creates one of the two protocol variants to compare, by instantiating the user's record class.
  /// The first command-line argument names that class. `changes` gives values for the record's
  /// components, as a comma-separated list of `NAME=VALUE`.
  private UserBinding variant(String changes) {
    var components = set.over(Map.of());
    Stream.of(changes.split(",", -1)).forEach(change -> TraceHeader.addChange(components, change));
    return load(words.getFirst(), components);
  }

  private <S, E> StateGraph<S, E> graph(Binding<S, ?, E> binding) {
    var limits = binding.limits();
    var timeLeft = isGiven("--time") ? deadline.left() : limits.time();
    var graph = binding.comparableGraph(new Limits(limits.states(), timeLeft, limits.heap()));
    if (binding instanceof CephBinding ceph) {
      established.add(ceph.searched(/* aborts= */ !graph.failures().isEmpty(), graph.complete()));
    }
    return graph;
  }

  /// Prints a report as JSON, with the verdicts of the last two explorations.
  private <S, E> void printJson(DiffReport<S, E> report, Binding<S, ?, E> left) {
    var object = report.json(left::behaviour);
    if (!established.isEmpty()) {
      established.get(established.size() - 2).addTo(object.withObjectProperty("left"));
      established.getLast().addTo(object.withObjectProperty("right"));
    }
    print(object.toString());
  }

  /// Prints the limits of a comparison of Ceph's protocols.
  private void printSummary() {
    if (established.isEmpty()) {
      return;
    }
    var protocol = established.getFirst().protocol();
    if (protocol.equals(established.getLast().protocol())) {
      print(
          "With this model's constants, both variants are %s: this compares a variant with itself."
              .formatted(protocol.word()));
    }
    print(Summary.ofSearch(established, formats.paper().width()));
  }

  private void refuseTraceFormats() {
    formats.checkTable("name a model, without --json");
  }

  private <S, N, E> DiffReport<S, E> compare(
      String name, Binding<S, N, E> left, Binding<S, N, E> right, List<String> labels) {
    var diff = GraphDiff.of(graph(left), graph(right));
    return new DiffReport<>(name, labels.getFirst(), labels.getLast(), diff);
  }

  /// Compares two variants of one protocol, and prints the report with a trace for each change.
  private <S, N, E> DiffReport<S, E> compareInDetail(
      String name, Binding<S, N, E> left, Binding<S, N, E> right, List<String> labels) {
    if (json) {
      refuseTraceFormats();
    }
    var report = compare(name, left, right, labels);
    var changes = report.diff().changes();
    if (json) {
      printJson(report, left);
    } else if (!formats.printsDiagram() && !changes.isEmpty()) {
      formats.print(
          left.explainChange(changes.getFirst(), right, labels, /* first= */ true), out());
    } else {
      print(report.lines());
      printSummary();
      for (int i = 0; i < changes.size(); i++) {
        print(List.of("", report.title(changes.get(i))));
        formats.print(
            left.explainChange(changes.get(i), right, labels, /* first= */ i == 0), out());
      }
    }
    return report;
  }
}
