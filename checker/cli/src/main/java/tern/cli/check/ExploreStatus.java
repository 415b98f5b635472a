package tern.cli.check;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import tern.binding.report.RateMeter;
import tern.binding.report.ResidentSet;
import tern.binding.report.Units;
import tern.engine.explore.ExploreProgress;
import tern.engine.text.Text;
import tern.support.StatusLine;

/// The terminal line that shows the progress of an exploration.
final class ExploreStatus implements ExploreProgress {
  private final StatusLine progress;
  private final String name;
  private final OptionalLong expectedStates;
  private @Nullable RateMeter meter;

  /// The round of a search that drops stale messages, or 0 for any other search.
  private int round;

  private int lastStates;
  private long statesOfEarlierRounds;

  /// Creates the progress line for the model `name`.
  ///
  /// @param expectedStates the total number of states, if known
  ExploreStatus(StatusLine progress, String name, OptionalLong expectedStates) {
    this.progress = progress;
    this.name = name;
    this.expectedStates = expectedStates;
  }

  @Override
  public void at(int states, int waiting, long transitions, int depth) {
    lastStates = states;
    progress.show(() -> line(states, waiting, depth, System.nanoTime()));
  }

  @Override
  public void beginRound(int number) {
    round = number;
    statesOfEarlierRounds += lastStates;
    lastStates = 0;
  }

  String line(int states, int waiting, int depth, long now) {
    long allStates = statesOfEarlierRounds + states;
    if (meter == null) {
      meter = new RateMeter(allStates, now);
    }
    var line = new StringBuilder();
    line.append(
        Text.format("%s: %s%,d states", name, round == 0 ? "" : "round " + round + ", ", states));
    expectedStates.ifPresent(total -> line.append(" (%s%%)".formatted(100L * states / total)));
    line.append(Text.format(", %,.0f per second", meter.rate(allStates, now)));
    line.append(Text.format(", %,d queued, depth %d", waiting, depth));
    ResidentSet.now().ifPresent(bytes -> line.append(", ").append(Units.bytes(bytes)));
    return line.append(", ").append(Units.time(meter.seconds(now))).toString();
  }
}
