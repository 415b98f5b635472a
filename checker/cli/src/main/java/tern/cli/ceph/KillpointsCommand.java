package tern.cli.ceph;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tern.binding.Installation;
import tern.binding.report.Units;
import tern.ceph.CephBinding;
import tern.ceph.verify.killpoints.ExpectedKillResults;
import tern.ceph.verify.killpoints.KillMatrix;
import tern.ceph.verify.killpoints.KillPointPair;
import tern.ceph.verify.killpoints.MatrixText;
import tern.cli.command.ModelOptions;
import tern.cli.command.Subcommand;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.engine.text.Text;
import tern.harness.Verdict;
import tern.kernel.cluster.Model;
import tern.support.StatusLine;
import tern.support.UserError;

/// The command `tern killpoints`, which shows which server owns a subtree after crashes during its
/// migration. A kill point is a place in Ceph's migration code where a test can crash the exporting
/// or the importing server.
@Command(
    name = "killpoints",
    description = {
      "Shows who owns a subtree after crashes at any two kill points.",
      "A kill point is a place in Ceph's migration code where a test can crash the rank. "
          + "In the model, this command crashes the exporter at each of its 13 kill points, the"
          + " importer at each of its 10, and both ranks at every combination of those points. "
          + "It explores every order of the recovery steps, journal writes and messages that "
          + "follow. It prints the actual and the expected owner once every rank is active and "
          + "no message is in flight, and marks the combinations that cannot occur.",
      "Exit code: 0 after each crash, the expected rank owns the subtree, and the results "
          + "match spec/killpoints.json; 1 otherwise; 2 bad input.",
    },
    footer = {
      "  tern killpoints                               every pair of kill points",
      "  tern killpoints --exporter 10 --importer 8    one pair",
      "  tern killpoints --exporter 0                  crash only the importer",
    })
public final class KillpointsCommand extends Subcommand {
  private static final String MODEL = "killpoints";

  @Topic(Heading.FAULTS)
  @Option(
      names = "--exporter",
      paramLabel = "NUMBER",
      description =
          "Crash the exporter only at kill point NUMBER; 0 means no crash (default: every kill point).")
  private @Nullable Integer exporter;

  @Topic(Heading.FAULTS)
  @Option(
      names = "--importer",
      paramLabel = "NUMBER",
      description =
          "Crash the importer only at kill point NUMBER; 0 means no crash (default: every kill point).")
  private @Nullable Integer importer;

  @Topic(Heading.MODEL)
  @Option(
      names = "--model",
      paramLabel = "MODEL",
      description =
          "Use MODEL, a model name or a .cfg file, which must request exactly one export "
              + "(default: the model 'killpoints').")
  private String name = MODEL;

  @Topic(Heading.OUTPUT)
  @Option(names = "--json", description = "Print the result as one JSON object (default: text).")
  private boolean json;

  @Mixin private ModelOptions models = new ModelOptions();

  @Override
  protected Verdict run() {
    var pairs = pairs();
    var chosen = models.choose(name);
    requireSuitableModel(chosen);
    var matrix = explore(chosen, pairs);
    var expected = expectedResults(chosen);
    var text = new MatrixText(name, chosen.established(), chosen.model(), matrix, expected);
    (json ? List.of(text.json()) : text.lines()).forEach(out()::println);
    return Verdict.of(text.isAsExpected());
  }

  private List<KillPointPair> pairs() {
    Units.within("--exporter", exporter == null ? 0 : exporter, 0, KillPointPair.EXPORTER_POINTS);
    Units.within("--importer", importer == null ? 0 : importer, 0, KillPointPair.IMPORTER_POINTS);
    var pairs =
        KillPointPair.all().stream()
            .filter(pair -> exporter == null || pair.exporter() == exporter)
            .filter(pair -> importer == null || pair.importer() == importer)
            .toList();
    if (pairs.isEmpty()) {
      throw new UserError(
          "--exporter 0 with --importer 0 crashes no rank; give a kill point for at least one of them");
    }
    return pairs;
  }

  /// Throws a `UserError` if the model is unsuitable for `tern killpoints`. The model must request
  /// exactly one export (subtree migration), so that it is clear which subtree to report on. It
  /// must not let servers fail or stop at arbitrary moments, because every crash must happen at a
  /// kill point.
  private static void requireSuitableModel(CephBinding chosen) {
    Model model = chosen.model();
    var bounds = model.bounds();
    if (model.rules().exports().size() != 1 || bounds.exports() != 1) {
      throw new UserError(
          chosen.file().name()
              + ": killpoints needs a Shape with one requested export, and MaxExports = 1");
    }
    if (bounds.failures() > 0 || bounds.stops() > 0) {
      throw new UserError(
          chosen.file().name() + ": killpoints needs MaxFailures = 0 and MaxStops = 0");
    }
    if (chosen.head().set().keySet().stream().anyMatch(changed -> changed.startsWith("Kill"))) {
      throw new UserError(
          "killpoints does not accept --set Kill...; choose kill points with --exporter and --importer");
    }
  }

  private static KillMatrix explore(CephBinding chosen, List<KillPointPair> pairs) {
    try (var progress = new StatusLine()) {
      return KillMatrix.of(
          chosen.model(),
          pairs,
          CORES,
          (pair, done, states) ->
              progress.show(() ->
                  Text.format("%d of %d: %s, %,d states", done + 1, pairs.size(), pair, states)));
    }
  }

  /// Reads the results that this command is expected to produce from `spec/killpoints.json`. That
  /// file covers only the unmodified default model, with no repairs (`seed`) or all repairs
  /// (`sound`). For any other model, returns [ExpectedKillResults#NONE].
  private ExpectedKillResults expectedResults(CephBinding chosen) {
    boolean changed = !chosen.head().set().isEmpty() || !chosen.head().repairs().isEmpty();
    return changed || !name.equals(MODEL)
        ? ExpectedKillResults.NONE
        : ExpectedKillResults.read(
            Installation.spec().resolve("killpoints.json"),
            String.valueOf(chosen.head().protocol()));
  }
}
