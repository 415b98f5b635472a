package tern.cli.lab;

import static tern.binding.report.Units.within;

import io.vavr.collection.TreeSet;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.kernel.Repair;
import tern.kernel.cluster.Shape;
import tern.lab.servers.RunSettings;
import tern.runtime.daemon.InjectedBug;
import tern.runtime.daemon.Setup;
import tern.support.UserError;

/// The options of `tern run` that describe the cluster, the load and the failures.
final class RunOptions {
  private static final int MAX_ROUNDS = 10_000;

  @Topic(Heading.CLUSTER)
  @Option(
      names = "--ranks",
      paramLabel = "N",
      description = "Run N ranks, from 2 to 8 (default: 3).")
  private int ranks = 3;

  @Topic(Heading.CLUSTER)
  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "Run N clients with sessions and caps, at most 8 (default: 1).")
  private int clients = 1;

  @Topic(Heading.CLUSTER)
  @Option(
      names = "--dirfrags",
      paramLabel = "N",
      description = "Create N dirfrags in the subtree /a, at most 20,000 (default: 1).")
  private int dirfrags = 1;

  @Topic(Heading.CLUSTER)
  @Option(
      names = "--files",
      paramLabel = "N",
      description = "Create N files in the subtree /a, at most 1,000,000 (default: 10,000).")
  private int files = 10_000;

  @Topic(Heading.CLUSTER)
  @Option(
      names = "--handovers",
      paramLabel = "N",
      description =
          "Migrate the subtree /a N times before the first failure is injected, and measure "
              + "how long the migrations take (default: 100).")
  private int handovers = 100;

  @Topic(Heading.FAULTS)
  @Option(
      names = "--kill",
      paramLabel = "N",
      description = "Kill a rank N times, with kill -9 (default: 3).")
  private int kills = 3;

  @Topic(Heading.FAULTS)
  @Option(
      names = "--pause",
      paramLabel = "N",
      description =
          "Pause a rank N times, each time until the monitor declares it failed (default: 0).")
  private int pauses;

  @Topic(Heading.FAULTS)
  @Option(
      names = "--stop",
      paramLabel = "N",
      description = "Cleanly stop and restart the highest-numbered rank N times (default: 0).")
  private int stops;

  @Topic(Heading.FAULTS)
  @Option(
      names = "--kill-monitor",
      paramLabel = "N",
      description = "Kill the monitor N times (default: 0).")
  private int monitorKills;

  @Topic(Heading.CLUSTER)
  @Option(
      names = "--mkdir",
      paramLabel = "N",
      description = "Create, rename and remove a directory N times (default: 0).")
  private int mkdirs;

  @Topic(Heading.FAULTS)
  @Option(
      names = "--slow-disk",
      paramLabel = "MS",
      description = "Delay each journal sync by MS milliseconds, at most 500 (default: 0).")
  private int slowDisk;

  @Topic(Heading.FAULTS)
  @Option(
      names = "--fault",
      paramLabel = "NAME",
      description =
          "Inject the bug NAME into the server code around the kernel, to test that the checks "
              + "detect it; valid names: ${COMPLETION-CANDIDATES} (default: none).")
  private @Nullable InjectedBug fault;

  @Topic(Heading.CLUSTER)
  @Option(
      names = "--port",
      paramLabel = "N",
      description = "Listen on loopback ports from N upwards (default: any free ports).")
  private int port;

  @Topic(Heading.SEARCH)
  @Option(
      names = "--random-seed",
      paramLabel = "N",
      description =
          "Use N as the random seed; the timing still varies from run to run (default: a new random seed).")
  private @Nullable Long seed;

  Shape shape() {
    return RunSettings.shape(
        within("--ranks", ranks, 2, 8),
        within("--dirfrags", dirfrags, 1, 20_000),
        within("--clients", clients, 0, 8));
  }

  RunSettings settings(Shape shape, TreeSet<Repair> repairs, boolean reef) {
    var setup =
        new Setup(
            shape,
            /* kills= */ TreeSet.empty(),
            repairs,
            /* led= */ false,
            within("--slow-disk", slowDisk, 0, 500),
            within("--port", port, 0, 65_500),
            io.vavr.control.Option.ofOptional(Optional.ofNullable(fault)),
            /* unmounts= */ false,
            reef);
    if (setup.names().distinct().size() < setup.names().size()
        || !setup.names().forAll(name -> name.matches("[\\w-]{1,64}"))) {
      throw new UserError(
          "process names must be unique and have 1 to 64 letters, digits, _ or -; rename the model's ranks or clients: "
              + setup.names().mkString(", "));
    }
    return new RunSettings(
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
    return within(option, value, 0, MAX_ROUNDS);
  }
}
