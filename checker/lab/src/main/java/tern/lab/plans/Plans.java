package tern.lab.plans;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tern.kernel.Repair;

/// All plans by finding, and the reasons why the other findings have none.
public final class Plans {
  private static final List<Plan> ALL =
      Stream.of(
              OwnerPlans.all(),
              BoundsPlans.all(),
              NestedPlans.all(),
              CancelPlans.all(),
              StopPlans.all(),
              MapPlans.all(),
              ResolvePlans.all(),
              RejoinPlans.all(),
              CachePlans.all(),
              ReplicaPlans.all(),
              WaitPlans.all(),
              SessionPlans.all(),
              CapPlans.all())
          .flatMap(List::stream)
          .toList();

  private static final String UNWRITTEN = "None has been written.";

  private static final Map<String, String> REASONS =
      Map.ofEntries(
          entry(
              "lost-flush",
              "It needs a reset of the messenger's session. The relay can only cut a connection,"
                  + " after which libcephfs resumes the session and the flush is sent again."),
          entry("nested-expire-abort", needsRepair(Repair.DropStoppedReplicas)),
          entry("closing-gather", needsRepair(Repair.FlushUnconnected)),
          entry("released-cap", needsRepair(Repair.FlushUnconnected)),
          entry("unasked-ack", needsRepair(Repair.OpenRejoinSessions)),
          entry("released-export", needsRepair(Repair.FlushUnconnected)),
          entry("old-flush-ack", needsRepair(Repair.FlushUnconnected)),
          entry("gathered-cap", needsRepair(Repair.MatchCapExport)),
          entry("unmount-flush", needsRepair(Repair.DeferClose)),
          entry("closed-open", needsRepair(Repair.CloseForcedSessions)),
          entry("renewed-lookup", UNWRITTEN),
          entry("forgotten-holder", UNWRITTEN),
          entry("restarted-bystander", UNWRITTEN),
          entry("merged-cap", UNWRITTEN),
          entry("reused-cap-id", UNWRITTEN));

  private Plans() {}

  private static String needsRepair(Repair repair) {
    return "Its trace needs Tern's repair %s, so Ceph's own protocol cannot follow it."
        .formatted(repair);
  }

  public static List<Plan> all() {
    return ALL;
  }

  public static Optional<Plan> of(String finding) {
    return ALL.stream().filter(plan -> plan.finding().equals(finding)).findFirst();
  }

  /// Returns the finding that a plan shows. Most plans have their finding's name.
  public static String findingOf(String plan) {
    return switch (plan) {
      case "stale-owner" -> "no-owner";
      case "late-notify-stop" -> "late-notify";
      default -> plan;
    };
  }

  /// Returns all plans that show a finding.
  public static List<Plan> allOf(String finding) {
    return ALL.stream().filter(plan -> findingOf(plan.finding()).equals(finding)).toList();
  }

  /// Returns the sentences that say how a finding's plan departs from its trace, if it does.
  public static Optional<String> otherMeans(String finding) {
    return of(finding).map(Plan::otherMeans).filter(text -> !text.isEmpty());
  }

  /// Returns the sentences that say why a finding has no plan, if it has none.
  public static Optional<String> whyNoPlan(String finding) {
    return Optional.ofNullable(REASONS.get(finding));
  }
}
