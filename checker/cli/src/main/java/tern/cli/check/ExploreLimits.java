package tern.cli.check;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tern.cli.command.Converters;
import tern.cli.command.NotOnSpark;
import tern.cli.command.StopOptions;
import tern.cli.command.TimeOption;
import tern.cli.command.Topic;
import tern.cli.command.Topic.Heading;
import tern.engine.explore.EarlyStop;
import tern.engine.explore.Limits;
import tern.engine.explore.Stop;
import tern.engine.text.Text;
import tern.support.UserError;

/// The options of `tern explore` that limit the states, the depth, the time and the memory.
final class ExploreLimits {
  private static final long MIN_MEMORY = 256L << 20;

  @Topic(Heading.LIMITS)
  @Option(
      names = "--max-states",
      paramLabel = "NUMBER",
      description =
          "Stop after finding more than NUMBER states (default: 2,000,000,000, the explorer's "
              + "limit, for a model; 10,000,000 for your own Java class).")
  private @Nullable Integer maxStates;

  @Mixin private StopOptions stop = new StopOptions();
  @Mixin private TimeOption time = new TimeOption();

  @Topic(Heading.LIMITS)
  @NotOnSpark
  @Option(
      names = "--max-memory",
      paramLabel = "SIZE",
      converter = Converters.Size.class,
      description =
          "Stop before the process uses more than SIZE of memory, such as 512m or 8g "
              + "(default: stop before the Java heap is full; the heap is 70%% of the machine's "
              + "memory).")
  private @Nullable Long maxMemory;

  /// Returns the limits that the user gave. A missing limit on states or time is taken from
  /// `defaults`.
  Limits limits(Limits defaults) {
    int states = maxStates == null ? defaults.states() : maxStates;
    if (states < 1) {
      throw new UserError("--max-states must be at least 1, but is " + states);
    }
    if (maxMemory != null && maxMemory < MIN_MEMORY) {
      throw new UserError("--max-memory must be at least 256m");
    }
    return new Limits(
        states, time.limits(defaults).time(), maxMemory == null ? memory() : heap(maxMemory));
  }

  boolean untilFirst() {
    return stop.untilFirst();
  }

  EarlyStop earlyStop() {
    return stop.earlyStop();
  }

  /// Returns the number of bytes available to the heap if the whole process may use `memory` bytes.
  /// The launcher `checker/tern` uses the same formula to set the JVM's maximum heap size.
  private static long heap(long memory) {
    return memory - memory / 16 - (160L << 20);
  }

  /// Returns a command-line option that doubles the limit that stopped the exploration.
  String raisedOption(Stop why, Limits reached) {
    return switch (why) {
      case STATES -> "--max-states " + Math.min(2L * reached.states(), Limits.MAX_STATES);
      case TIME -> "--time " + 2 * Math.max(1, reached.time().toSeconds()) + "s";
      case MEMORY -> "--max-memory " + (Math.max(2 * memory(), MIN_MEMORY) >> 20) + "m";
      case DEPTH -> "--max-depth " + 2 * earlyStop().depth();
      case VIOLATION -> "--until all";
    };
  }

  private long memory() {
    return maxMemory == null ? Runtime.getRuntime().maxMemory() : maxMemory;
  }

  /// Whether the exploration stopped at the explorer's own limit, which no option raises.
  static boolean isFinal(Stop why, Limits reached) {
    return why == Stop.STATES && reached.states() >= Limits.MAX_STATES;
  }

  /// Returns the name of the limit that stopped the exploration, for use in a message.
  String limitName(Stop why, Limits reached) {
    if (isFinal(why, reached)) {
      return Text.format("the explorer's limit of %,d states", Limits.MAX_STATES);
    }
    return switch (why) {
      case STATES -> "--max-states";
      case TIME -> "--time";
      case MEMORY -> maxMemory == null ? "a full heap" : "--max-memory";
      case DEPTH -> "--max-depth";
      case VIOLATION -> "--until first";
    };
  }
}
