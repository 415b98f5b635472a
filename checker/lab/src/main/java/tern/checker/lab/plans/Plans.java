package tern.checker.lab.plans;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// All plans, by finding.
public final class Plans {
  private static final List<Plan> ALL =
      Stream.of(
              CancelPlans.all(),
              StopPlans.all(),
              MapPlans.all(),
              ResolvePlans.all(),
              RejoinPlans.all(),
              CachePlans.all(),
              WaitPlans.all(),
              SessionPlans.all(),
              CapPlans.all())
          .flatMap(List::stream)
          .toList();

  private Plans() {}

  public static List<Plan> all() {
    return ALL;
  }

  public static Optional<Plan> of(String finding) {
    return ALL.stream().filter(plan -> plan.finding().equals(finding)).findFirst();
  }
}
