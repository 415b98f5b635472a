package tern.ceph.verify.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import tern.binding.report.PropertyReport;
import tern.ceph.model.file.SpecProperties.Named;
import tern.support.Excerpt;
import tern.support.UserError;
import tern.tla.tlc.Behaviour;
import tern.tla.tlc.Verdict;

/// The results for a model file's additional properties: those that the kernel does not define, so
/// that only TLC can check them.
///
/// @param complete false if TLC ran out of time
record TlcOnlyResults(
    List<PropertyReport> properties, List<Counterexample> violations, boolean complete) {
  /// The maximum length of a quoted TLC error, which may contain whole states.
  private static final int MAX_ERROR_LENGTH = 250;

  static final TlcOnlyResults NONE = new TlcOnlyResults(List.of(), List.of(), /* complete= */ true);

  TlcOnlyResults {
    properties = List.copyOf(properties);
    violations = List.copyOf(violations);
  }

  /// Checks the model file's additional properties with TLC. One run is enough if they all hold.
  ///
  /// TLC stops at the first violation, so after a violation it is run again on the remaining
  /// properties. TLC does not report which of several temporal properties is violated, so in that
  /// case each is checked alone. Throws a [UserError] with the position in the model file if TLC
  /// cannot evaluate a property.
  ///
  /// @param states the number of states of the model
  static TlcOnlyResults of(Case work, SpecJob spec, long states) {
    var reports = new ArrayList<PropertyReport>();
    var violations = new ArrayList<Counterexample>();
    var pendingRuns = new ArrayDeque<List<Named>>();
    addRun(pendingRuns, work.properties().all());
    while (!pendingRuns.isEmpty()) {
      var asked = pendingRuns.remove();
      var verdict = spec.check(asked, states).verdict();
      if (verdict instanceof Verdict.Cancelled) {
        pendingRuns.add(asked);
        pendingRuns.forEach(left -> left.forEach(named -> reports.add(undecided(named))));
        return new TlcOnlyResults(reports, violations, /* complete= */ false);
      }
      if (verdict instanceof Verdict.Holds) {
        asked.forEach(named -> reports.add(holds(named, states)));
        continue;
      }
      var suspects = asked.stream().filter(named -> isAbout(verdict, named, asked)).toList();
      if (suspects.size() != 1) {
        asked.forEach(named -> addRun(pendingRuns, List.of(named)));
        continue;
      }
      var named = suspects.getFirst();
      reports.add(violated(named));
      violations.add(Counterexample.ofTlc(named.name(), behaviour(verdict, named)));
      addRun(pendingRuns, asked.stream().filter(other -> !other.equals(named)).toList());
    }
    return new TlcOnlyResults(reports, violations, /* complete= */ true);
  }

  /// Returns results in which every additional property of the model file holds, without running
  /// TLC. Use this when an earlier run of TLC has already checked them.
  static TlcOnlyResults holding(Case work, long states) {
    var reports = work.properties().all().stream().map(named -> holds(named, states));
    return new TlcOnlyResults(reports.toList(), List.of(), /* complete= */ true);
  }

  /// Returns the results for a case that is checked without TLC: no property is decided.
  static TlcOnlyResults skipped(Case work) {
    var reports = work.properties().all().stream().map(TlcOnlyResults::undecided);
    return new TlcOnlyResults(reports.toList(), List.of(), /* complete= */ true);
  }

  private static void addRun(ArrayDeque<List<Named>> pendingRuns, List<Named> properties) {
    if (!properties.isEmpty()) {
      pendingRuns.add(properties);
    }
  }

  /// Whether TLC's verdict is known to be about the property `named`. That is so if the verdict
  /// names the property, or if no other property was checked.
  private static boolean isAbout(Verdict verdict, Named named, List<Named> asked) {
    return asked.size() == 1
        || switch (verdict) {
          case Verdict.InvariantViolated(var name, _) -> name.equals(named.name());
          case Verdict.StepPropertyViolated(var name, _) -> name.equals(named.name());
          default -> false;
        };
  }

  private static Behaviour behaviour(Verdict verdict, Named named) {
    return switch (verdict) {
      case Verdict.InvariantViolated(_, var behaviour) -> behaviour;
      case Verdict.StepPropertyViolated(_, var behaviour) -> behaviour;
      case Verdict.TemporalViolated(_, var behaviour) -> behaviour;
      case Verdict.Deadlock(var behaviour) -> behaviour;
      case Verdict.Failed(var fault, _) ->
          throw new UserError(
              "%s: TLC cannot check %s: %s"
                  .formatted(
                      named.place(), named.name(), Excerpt.of(fault.toString(), MAX_ERROR_LENGTH)));
      case Verdict.Holds _, Verdict.Cancelled _ -> Behaviour.NONE;
    };
  }

  private static PropertyReport holds(Named named, long states) {
    return new PropertyReport(named.name(), kind(named), /* holds= */ true, states);
  }

  private static PropertyReport violated(Named named) {
    return new PropertyReport(named.name(), kind(named), /* holds= */ false, /* states= */ 0);
  }

  private static PropertyReport undecided(Named named) {
    return new PropertyReport(
        named.name(), kind(named), /* holds= */ false, /* states= */ 0, /* decided= */ false);
  }

  private static String kind(Named named) {
    return named.invariant() ? PropertyReport.INVARIANT : PropertyReport.TEMPORAL;
  }
}
