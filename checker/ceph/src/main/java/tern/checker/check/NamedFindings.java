package tern.checker.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import tern.checker.model.SpecProperties.Named;
import tern.checker.tlc.Behaviour;
import tern.checker.tlc.Verdict;
import tern.checker.tlc.wire.Fault;
import tern.tla.UserError;
import tern.tla.config.Excerpt;

/// What became of the properties that a model names and only TLC can check.
///
/// @param complete whether each has a verdict
record NamedFindings(
    List<PropertyReport> properties, List<Violation> violations, boolean complete) {
  /// TLC repeats whole states in what it says.
  private static final int LONGEST = 250;

  static final NamedFindings NONE = new NamedFindings(List.of(), List.of(), true);

  NamedFindings {
    properties = List.copyOf(properties);
    violations = List.copyOf(violations);
  }

  /// Has TLC check all of them at once. It ends with the first violation, and of several temporal
  /// properties it does not tell which is violated: then it is asked again about the others, or
  /// about each alone. A [UserError] says where one is named that has no value.
  ///
  /// @param states how many the model has
  static NamedFindings of(Case work, SpecJob spec, long states) {
    var reports = new ArrayList<PropertyReport>();
    var violations = new ArrayList<Violation>();
    var open = new ArrayDeque<List<Named>>();
    add(open, work.properties().all());
    while (!open.isEmpty()) {
      var asked = open.remove();
      var verdict = spec.check(asked, states).verdict();
      if (verdict instanceof Verdict.Cancelled) {
        open.add(asked);
        open.forEach(left -> left.forEach(named -> reports.add(report(named, false, 0))));
        return new NamedFindings(reports, violations, false);
      }
      if (verdict instanceof Verdict.Holds) {
        asked.forEach(named -> reports.add(report(named, true, states)));
        continue;
      }
      var violated = asked.stream().filter(named -> isAbout(verdict, named, asked)).toList();
      if (violated.size() != 1) {
        asked.forEach(named -> add(open, List.of(named)));
        continue;
      }
      var named = violated.getFirst();
      reports.add(report(named, false, 0));
      violations.add(new Violation(named.name(), Judge.trace(behaviour(verdict, named))));
      add(open, asked.stream().filter(other -> !other.equals(named)).toList());
    }
    return new NamedFindings(reports, violations, true);
  }

  /// The findings for a case whose properties all held in an earlier run of TLC.
  static NamedFindings holding(Case work, long states) {
    var reports = work.properties().all().stream().map(named -> report(named, true, states));
    return new NamedFindings(reports.toList(), List.of(), true);
  }

  /// The findings for a case that is checked without TLC: no property is decided.
  static NamedFindings skipped(Case work) {
    var reports =
        work.properties().all().stream()
            .map(named -> new PropertyReport(named.name(), kind(named), false, 0, false));
    return new NamedFindings(reports.toList(), List.of(), true);
  }

  private static void add(ArrayDeque<List<Named>> open, List<Named> properties) {
    if (!properties.isEmpty()) {
      open.add(properties);
    }
  }

  /// Whether a violation is known to be that of a property; alone it has to be.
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
      case Verdict.Failed(var fault, _) -> throw refused(named, fault);
      case Verdict.Holds _, Verdict.Cancelled _ -> Behaviour.NONE;
    };
  }

  private static UserError refused(Named named, Fault fault) {
    return new UserError(
        "%s: TLC cannot check %s: %s"
            .formatted(named.place(), named.name(), Excerpt.of(fault.toString(), LONGEST)));
  }

  private static PropertyReport report(Named named, boolean holds, long states) {
    return new PropertyReport(named.name(), kind(named), holds, states);
  }

  private static String kind(Named named) {
    return named.invariant() ? "invariant" : "temporal";
  }
}
