package tern.cli.command;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tern.binding.report.Deadline;
import tern.cli.command.Topic.Heading;
import tern.engine.explore.Limits;

/// The option `--time`, which limits the total running time of a command.
public final class TimeOption {
  @Topic(Heading.LIMITS)
  @Option(
      names = "--time",
      paramLabel = "TIME",
      description =
          "Stop after TIME in total, such as 90s, 10m or 2h (default: no limit for a model; "
              + "10m to explore your own Java class).")
  private @Nullable Duration time;

  /// Returns the deadline at which the time limit expires, counted from this call.
  public Deadline deadline() {
    return Deadline.in(limits(Limits.NONE).time());
  }

  /// Returns `defaults`, with its time limit replaced by `--time` if that option was given.
  public Limits limits(Limits defaults) {
    return time == null ? defaults : new Limits(defaults.states(), time, defaults.heap());
  }
}
