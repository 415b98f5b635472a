package tern.ceph.explain.waiting;

import java.util.List;
import tern.ceph.trace.describe.Participant;
import tern.checker.engine.Path;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;

/// The waits of all ranks in one state of a trace, each with a verdict on whether it can end.
///
/// @param step the number of steps that led to the state
/// @param after a reference to the last of these steps, such as `step 3 (ExportDir)`
/// @param died the ranks and clients that have failed an assertion; the rest of the report treats
///   them as crashed
/// @param ranks one entry for each rank, in ascending order
public record WaitingReport(int step, String after, List<Death> died, List<OfRank> ranks) {

  /// A rank or client that has failed an assertion.
  public record Death(Participant who, Assertion assertion) {}

  /// The unfinished activities of one rank.
  ///
  /// @param rank the rank's number
  /// @param standing the rank's state in a few words, such as `active, map 3`
  public record OfRank(int rank, String standing, List<OfActivity> activities) {}

  /// An unfinished activity of a rank, with its waits.
  ///
  /// @param kind the kind of activity, such as `export`
  /// @param label a description, such as `export of /a to r1 (t1)`
  /// @param dir the root of the subtree concerned, or empty
  /// @param peer the number of the other rank involved, or a negative number
  /// @param attempt the number of the export attempt, or 0
  /// @param phase the current phase, or empty
  /// @param since the step in which the activity entered that phase
  public record OfActivity(
      String kind,
      String label,
      String dir,
      int peer,
      int attempt,
      String phase,
      Since since,
      List<OfWait> waits) {}

  /// The step in which a phase or a wait began.
  ///
  /// @param step the step's number, or 0 for the initial state
  /// @param cited a reference to the step, such as `step 3 (ExportDir)`
  public record Since(int step, String cited) {}

  /// The report's entry for one thing that an activity waits for.
  ///
  /// @param what the missing thing, phrased so that it can follow the words "waits for"
  /// @param chain lines that explain the wait, from its direct cause to the underlying one
  /// @param others further steps that would end the wait immediately, and are of a different kind
  ///   from the step in `ending`
  public record OfWait(
      String what, Since since, List<String> chain, Ending ending, List<Ending> others) {}

  /// The verdict on whether a wait can end. If it can, this record also names the next step toward
  /// its end.
  ///
  /// @param kind the category of that step, such as `message` for a delivery; empty if there is no
  ///   step
  /// @param event the step as a trace names it; empty if there is no step
  /// @param text the step or the verdict in plain words
  /// @param cycle the ranks of a deadlock, in order: each waits for the next, and the last waits
  ///   for the first. The list is empty for other verdicts
  public record Ending(
      Verdict verdict, String kind, String event, String text, List<String> cycle) {

    /// Returns a verdict with its text, but without a next step or a deadlock cycle.
    static Ending withoutStep(Verdict verdict, String text) {
      return new Ending(verdict, /* kind= */ "", /* event= */ "", text, List.of());
    }

    /// Returns the verdict that the ranks of `cycle` wait for each other.
    static Ending deadlock(String text, List<String> cycle) {
      return new Ending(Verdict.DEADLOCK, /* kind= */ "", /* event= */ "", text, cycle);
    }
  }

  /// The possible answers to whether a wait can end. Only steps that must eventually happen are
  /// taken into account.
  public enum Verdict {
    /// The wait can end, and a step toward its end is enabled.
    CAN_END("somebody"),
    /// The wait cannot end, and the cause is not a deadlock.
    STUCK("nobody"),
    /// The wait cannot end, because it depends on waits that form a cycle.
    DEADLOCK("deadlock"),
    /// The wait cannot end, and the steps that must eventually happen lead to a failed assertion.
    ABORT("abort"),
    /// The search reached its state limit before it found an answer.
    UNDECIDED("undecided");

    private final String json;

    Verdict(String json) {
      this.json = json;
    }

    /// Returns the value of the JSON field `verdict`.
    String json() {
      return json;
    }
  }

  /// Returns the report on the state after the first `steps` steps of a trace.
  public static WaitingReport of(Model model, Path<Cluster, Event> path, int steps) {
    return new Reporter(
            model, TracePrefix.of(path, steps), new WaitSearch(model, WaitSearch.MAX_STATES))
        .report();
  }
}
