package tern.ceph.trace.format;

import java.util.List;
import tern.binding.report.TraceConclusion;
import tern.kernel.Assertion;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.tla.trace.ValuePath;

/// The violation that TLC must report when it replays a trace.
///
/// @param extended the spec module that defines the checked property
/// @param continuation the steps that are allowed after the last step of the trace
/// @param definitions additional TLA+ definitions that the check needs
/// @param invariants the names of the invariants to check
/// @param properties the names of the temporal properties to check
/// @param options additional command-line options for TLC
/// @param report a description of TLC's expected output, and of what any other output means
record TraceGoal(
    String extended,
    Continuation continuation,
    String definitions,
    List<String> invariants,
    List<String> properties,
    String options,
    String report) {
  private static final String NOT_ALLOWED =
      "if it reports no error, the spec does not allow the trace.";
  private static final String TEMPORAL = "\"Temporal properties were violated\"";
  private static final String NO_ASSERTION = "NoAssertionInv";
  private static final String UNFINISHED = "TraceUnfinished";

  private static final String NO_DEFINITIONS = "";
  private static final String NO_OPTIONS = "";

  /// The steps that are allowed after the last step of a trace.
  enum Continuation {
    /// TLC may take no step after the last step of the trace.
    ENDS,
    /// TLC may only repeat the loop at the end of the trace, if the trace has one.
    REPEATS,
    /// TLC may continue after the trace with any steps that the spec allows.
    FREELY
  }

  /// Returns the check with which TLC confirms the violation at the end of a trace. If the trace
  /// has no violation, TLC only confirms that the end of the trace is reachable.
  static TraceGoal of(ExplainedTrace trace) {
    TraceConclusion conclusion = trace.ending();
    if (conclusion.violated().isEmpty()) {
      return reachesEnd(trace.behaviour());
    }
    String first = conclusion.violated().getFirst();
    String ownModule = trace.ownInvariants().get(first);
    if (ownModule != null) {
      return safety(ownModule, first, /* ofSteps= */ false);
    }
    boolean aborts = List.of(Assertion.values()).stream().anyMatch(a -> a.toString().equals(first));
    String name = aborts ? NO_ASSERTION : first;
    for (Property property : Invariants.all()) {
      if (property.name().equals(name)) {
        return safety("Reachability", name, property.kind() == Property.Kind.PROP);
      }
    }
    return trace.behaviour().repeated().isPresent()
        ? lasso(trace.behaviour(), name, conclusion.fair())
        : neverAtRest(trace.behaviour());
  }

  /// Returns the check with which TLC confirms the violation of an invariant or an action property.
  ///
  /// @param module a module that defines the property
  private static TraceGoal safety(String module, String property, boolean ofSteps) {
    List<String> name = List.of(property);
    return new TraceGoal(
        module,
        Continuation.ENDS,
        NO_DEFINITIONS,
        ofSteps ? List.of() : name,
        ofSteps ? name : List.of(),
        NO_OPTIONS,
        "TLC must report \"%s %s is violated\";\n%s"
            .formatted(ofSteps ? "Action property" : "Invariant", property, NOT_ALLOWED));
  }

  /// Returns the check with which TLC confirms that it can follow a trace to its end.
  private static TraceGoal reachesEnd(ValuePath behaviour) {
    return new TraceGoal(
        "Reachability",
        Continuation.ENDS,
        """
        (* False at the end of the trace. *)
        %s == traceStep < %s
        """
            .formatted(UNFINISHED, behaviour.moves().size()),
        List.of(UNFINISHED),
        /* properties= */ List.of(),
        NO_OPTIONS,
        "TLC must report \"Invariant %s is violated\";\n%s".formatted(UNFINISHED, NOT_ALLOWED));
  }

  /// Returns the check with which TLC confirms that the loop of a trace violates a liveness
  /// property.
  private static TraceGoal lasso(ValuePath behaviour, String property, List<String> fair) {
    int steps = behaviour.moves().size();
    boolean stutters = behaviour.stem() == steps; // the loop is empty
    String taken =
        stutters
            ? "<>(traceStep = %s)".formatted(steps)
            : "[]<>(traceStep = %s) /\\ []<>(traceStep = %s)"
                .formatted(behaviour.stem(), steps - 1);
    return new TraceGoal(
        "Liveness",
        Continuation.REPEATS,
        """
        (* The trace is followed to its end, and %s. *)
        TraceTaken == %s

        (* The fairness conditions that are assumed. *)
        TraceFair == %s

        TraceEnds == TraceTaken /\\ TraceFair => %s
        """
            .formatted(
                stutters
                    ? "nothing more happens"
                    : "its last %s steps repeat forever".formatted(steps - behaviour.stem()),
                taken,
                fair.isEmpty() ? "TRUE" : String.join(" /\\ ", fair),
                property),
        /* invariants= */ List.of(),
        List.of("TraceEnds"),
        NO_OPTIONS,
        """
        TLC must report %s: the trace
        is fair and violates %s. If it reports no error, the spec does
        not allow the trace, or the trace is not fair.\
        """
            .formatted(TEMPORAL, property));
  }

  /// Returns the check with which TLC confirms that the system can never become quiescent after the
  /// trace.
  private static TraceGoal neverAtRest(ValuePath behaviour) {
    int steps = behaviour.moves().size();
    return new TraceGoal(
        "Reachability",
        Continuation.FREELY,
        """
        (* After the trace, no rank aborts and the system never comes to rest. *)
        TraceRestless == traceStep = %s => Alive /\\ ~Quiet /\\ (Owes \\/ ~RestInv)

        (* False if the trace can be followed to its end. *)
        %s == <>[](traceStep < %s)
        """
            .formatted(steps, UNFINISHED, steps),
        List.of("TraceRestless"),
        List.of(UNFINISHED),
        "-lncheck final ",
        """
        TLC must report %s: the trace
        can be followed to its end, and no later state is at rest. "Invariant
        TraceRestless is violated" would mean that the system can come to rest. If TLC
        reports no error, the spec does not allow the trace.\
        """
            .formatted(TEMPORAL));
  }
}
