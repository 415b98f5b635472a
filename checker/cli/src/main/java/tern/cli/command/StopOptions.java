package tern.cli.command;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tern.cli.command.Topic.Heading;
import tern.engine.explore.EarlyStop;
import tern.support.UserError;

/// The options that stop a search at its first violation, or at a depth.
public final class StopOptions {
  /// The values of `--until`.
  public enum Until {
    FIRST,
    ALL
  }

  @Topic(Heading.LIMITS)
  @NotOnSpark
  @Option(
      names = "--until",
      paramLabel = "first|all",
      description =
          "'first' stops at the first violation; 'all' goes on to decide every property "
              + "(default: all).")
  private Until until = Until.ALL;

  @Topic(Heading.LIMITS)
  @NotOnSpark
  @Option(
      names = "--max-depth",
      paramLabel = "NUMBER",
      description =
          "Stop after checking all states up to depth NUMBER, where an initial state has depth 1 "
              + "(default: no limit).")
  private @Nullable Integer depth;

  public boolean untilFirst() {
    return until == Until.FIRST;
  }

  public EarlyStop earlyStop() {
    if (depth != null && depth < 1) {
      throw new UserError("--max-depth must be at least 1, but is " + depth);
    }
    return new EarlyStop(
        depth == null ? EarlyStop.NEVER.depth() : depth,
        untilFirst() ? 0 : EarlyStop.NEVER.afterViolation());
  }
}
