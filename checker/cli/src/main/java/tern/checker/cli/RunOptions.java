package tern.checker.cli;

import static tern.checker.check.Units.within;

import io.vavr.collection.TreeSet;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tern.checker.run.Plan;
import tern.kernel.Repair;
import tern.kernel.cluster.Shape;
import tern.runtime.daemon.Fault;
import tern.runtime.daemon.Setup;
import tern.tla.UserError;

/// The cluster, the load and the failures of `tern run`.
final class RunOptions {
  private static final int MOST_ROUNDS = 10_000;

  @Option(names = "--ranks", paramLabel = "N", description = "Ranks: 2 to 8, by default 3.")
  private int ranks = 3;

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "Clients with sessions and capabilities: up to 8, by default 1.")
  private int clients = 1;

  @Option(
      names = "--dirfrags",
      paramLabel = "N",
      description = "Dirfrags in the tree /a: up to 20,000, by default 1.")
  private int dirfrags = 1;

  @Option(
      names = "--files",
      paramLabel = "N",
      description = "Files in /a: up to 1,000,000, by default 10,000.")
  private int files = 10_000;

  @Option(
      names = "--handovers",
      paramLabel = "N",
      description = "Handovers of /a before the first failure, which are timed; by default 100.")
  private int handovers = 100;

  @Option(
      names = "--kill",
      paramLabel = "N",
      description = "Kill a rank so often (kill -9); by default 3.")
  private int kills = 3;

  @Option(
      names = "--pause",
      paramLabel = "N",
      description = "Pause a rank so often, until the monitor gives it up.")
  private int pauses;

  @Option(
      names = "--stop",
      paramLabel = "N",
      description = "Stop the last rank and start it again so often.")
  private int stops;

  @Option(names = "--kill-monitor", paramLabel = "N", description = "Kill the monitor so often.")
  private int monitorKills;

  @Option(
      names = "--mkdir",
      paramLabel = "N",
      description = "Make, rename and remove a directory so often.")
  private int mkdirs;

  @Option(
      names = "--slow-disk",
      paramLabel = "MS",
      description = "Each sync of a journal takes so many milliseconds longer: up to 500.")
  private int slowDisk;

  @Option(
      names = "--fault",
      paramLabel = "NAME",
      description = "Break an obligation of the host: ${COMPLETION-CANDIDATES}.")
  private @Nullable Fault fault;

  @Option(
      names = "--port",
      paramLabel = "N",
      description = "Listen on loopback from this port up; by default on any that are free.")
  private int port;

  @Option(
      names = "--random-seed",
      paramLabel = "N",
      description = "Repeat the choices of a run; its timing does not repeat.")
  private @Nullable Long seed;

  Shape shape() {
    return Plan.shape(
        within("--ranks", ranks, 2, 8),
        within("--dirfrags", dirfrags, 1, 20_000),
        within("--clients", clients, 0, 8));
  }

  Plan plan(Shape shape, TreeSet<Repair> repairs) {
    var setup =
        new Setup(
            shape,
            TreeSet.empty(),
            repairs,
            false,
            within("--slow-disk", slowDisk, 0, 500),
            within("--port", port, 0, 65_500),
            io.vavr.control.Option.ofOptional(Optional.ofNullable(fault)));
    if (setup.names().distinct().size() < setup.names().size()
        || !setup.names().forAll(name -> name.matches("[\\w-]{1,64}"))) {
      throw new UserError(
          "each process needs a name of its own, of letters and digits: "
              + setup.names().mkString(", "));
    }
    return new Plan(
        setup,
        within("--files", files, 1, 1_000_000),
        rounds("--handovers", handovers),
        rounds("--kill", kills),
        rounds("--pause", pauses),
        rounds("--stop", stops),
        rounds("--kill-monitor", monitorKills),
        rounds("--mkdir", mkdirs),
        seed == null ? new Random().nextInt(1_000_000) : seed);
  }

  private static int rounds(String option, int value) {
    return within(option, value, 0, MOST_ROUNDS);
  }
}
