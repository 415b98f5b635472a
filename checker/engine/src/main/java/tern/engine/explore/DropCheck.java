package tern.engine.explore;

import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.engine.moves.Round;
import tern.engine.moves.StaleMessages;
import tern.engine.moves.ViewGraph;
import tern.engine.store.VectorTree;
import tern.engine.usercode.Watchdog;

/// One check of the drops of a [Round], on several threads and within the limits on time and
/// memory.
final class DropCheck {
  private final LimitMonitor monitor;
  private final Watchdog watchdog;
  private final int threads;
  private volatile boolean refuted;
  private volatile @Nullable Stop interruption;

  DropCheck(Limits limits, VectorTree tree, int threads) {
    this.monitor = new LimitMonitor(limits, tree);
    this.watchdog = new Watchdog(limits.time());
    this.threads = threads;
  }

  /// [Closes][ViewGraph#closeUnderSymmetry] a graph, and returns false if a limit interrupts that.
  boolean closes(ViewGraph views) {
    return watchdog.call(() -> !isAtLimit() && views.closeUnderSymmetry(this::isAtLimit));
  }

  /// Tests the drops against an inference that knows the round's own steps, until one is refuted.
  void run(Round round, StaleMessages later) {
    var parts = IntStream.range(0, threads);
    watchdog.runAll(parts.<Runnable>mapToObj(part -> () -> runPart(round, later, part)).toList());
  }

  private void runPart(Round round, StaleMessages later, int part) {
    long count = round.dropCount();
    int end = (int) (count * (part + 1) / threads);
    for (int i = (int) (count * part / threads); !isAtLimit() && !refuted && i < end; i++) {
      if (round.isRefuted(i, later)) {
        refuted = true;
      }
    }
  }

  private boolean isAtLimit() {
    Watchdog.at("unknown"); // a handler may be called for a state that no steps lead to
    monitor.check().ifPresent(why -> interruption = why);
    return interruption != null;
  }

  boolean isRefuted() {
    return refuted;
  }

  /// Returns the limit that has interrupted the check, or null.
  @Nullable Stop interruption() {
    return interruption;
  }
}
