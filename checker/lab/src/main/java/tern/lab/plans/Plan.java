package tern.lab.plans;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tern.lab.cluster.LabCluster;
import tern.lab.cluster.PlanBlockedException;
import tern.lab.relay.Relay;

/// A way to make a finding happen on real Ceph. A plan does not replay the finding's trace: it
/// holds the few messages that must be late, and lets all others flow.
///
/// @param order a sentence about the order of events that causes the symptom
/// @param control a sentence about the change that the control run makes to that order
/// @param delays the steps of the finding's trace that the plan's holds delay
/// @param otherMeans how the plan departs from the trace's roles or events; empty if it does not
public record Plan(
    String finding,
    String order,
    String control,
    List<Delay> delays,
    String otherMeans,
    Script script) {
  /// The steps of a plan and of its control.
  @FunctionalInterface
  public interface Script {
    /// Starts the cluster and drives it. Returns the symptom if Ceph shows it.
    Optional<String> run(LabCluster cluster);
  }

  static Plan of(String finding, Script script) {
    return new Plan(
        finding,
        /* order= */ "",
        /* control= */ "",
        /* delays= */ List.of(),
        /* otherMeans= */ "",
        script);
  }

  Plan order(String text) {
    return new Plan(finding, text, control, delays, otherMeans, script);
  }

  Plan control(String text) {
    return new Plan(finding, order, text, delays, otherMeans, script);
  }

  Plan delays(Delay... steps) {
    return new Plan(finding, order, control, List.of(steps), otherMeans, script);
  }

  Plan otherMeans(String text) {
    return new Plan(finding, order, control, delays, text, script);
  }

  /// Returns the order of events, and its relation to the trace.
  public List<String> description() {
    var lines = new ArrayList<>(List.of("Plan for " + finding + ": " + order));
    if (!delays.isEmpty()) {
      lines.add(
          delays.stream()
              .map(Delay::toString)
              .collect(Collectors.joining("; ", "Delayed steps of the trace: ", ".")));
    }
    if (!otherMeans.isEmpty()) {
      lines.add("Other means: " + otherMeans);
    }
    return lines;
  }

  /// Throws [PlanBlockedException] unless a run has delayed every step that this plan names.
  ///
  /// @param delayed the held messages, with each metadata server named by its rank
  public void requireDelays(Set<Relay.Traffic> delayed) {
    for (var delay : delays) {
      if (delayed.stream().noneMatch(delay::isCausedBy)) {
        throw new PlanBlockedException("the symptom appeared, but no hold delayed " + delay);
      }
    }
  }
}
