package tern.ceph.trace.format;

import java.util.Objects;
import java.util.stream.IntStream;
import tern.engine.text.Text;
import tern.support.UserError;
import tern.tla.trace.Trace;

/// Refuses a trace of Ceph's protocol that is longer than the browser page can open.
public final class PageLength {
  private PageLength() {}

  /// Throws a [UserError] if a trace has too many steps. Stuttering steps do not count.
  public static void require(Trace trace) {
    requireSteps(trace.hasStates() ? changesOfState(trace) : trace.steps().size());
  }

  /// Throws a [UserError] if `steps` exceeds [TraceFormat#MAX_PAGE_STEPS].
  public static void requireSteps(int steps) {
    if (steps > TraceFormat.MAX_PAGE_STEPS) {
      throw new UserError(
          Text.format(
              "the trace has %,d steps, but the page opens at most %,d; choose another format, or shorten the trace with tern explain --reduce",
              steps, TraceFormat.MAX_PAGE_STEPS));
    }
  }

  private static int changesOfState(Trace trace) {
    var steps = trace.steps();
    return (int)
        IntStream.range(1, steps.size())
            .filter(i -> !Objects.equals(steps.get(i - 1).state(), steps.get(i).state()))
            .count();
  }
}
