package tern.lab.plans;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.binding.Installation;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.findings.ReplayedFinding;
import tern.ceph.trace.describe.Actions;
import tern.kernel.Event;
import tern.kernel.cluster.Enabled;
import tern.lab.cluster.PlanBlockedException;
import tern.lab.relay.MessageType;
import tern.lab.relay.Relay;
import tern.lab.relay.RelayLink;
import tern.support.TextFiles;
import tools.jackson.databind.json.JsonMapper;

final class PlansTest {
  private static final Findings FINDINGS = Findings.of(Installation.spec());

  @Test
  void eachPlanHasANameOfItsOwnAndShowsOneBug() {
    var names = Plans.all().stream().map(Plan::finding).sorted().toList();
    assertEquals(names.stream().distinct().toList(), names);
    var ofBugs = FINDINGS.bugs().stream().flatMap(bug -> Plans.allOf(bug.name()).stream());
    assertEquals(names, ofBugs.map(Plan::finding).sorted().toList());
  }

  @Test
  void eachFindingHasEitherAPlanOrAReasonWhyNot() {
    for (var finding : FINDINGS.all()) {
      var name = finding.name();
      assertEquals(Plans.of(name).isEmpty(), Plans.whyNoPlan(name).isPresent(), name);
    }
  }

  @Test
  void eachPlanNamesDelayedStepsOrItsOtherMeans() {
    for (var plan : Plans.all()) {
      assertFalse(plan.delays().isEmpty() && plan.otherMeans().isEmpty(), plan.finding());
      assertTrue(plan.order().endsWith(".") && plan.control().endsWith("."), plan.finding());
    }
  }

  @Test
  @Tag("exhaustive")
  void eachDelayedStepIsInTheTraceAtTheSameRoles() {
    var missing = new ArrayList<String>();
    for (var plan : Plans.all()) {
      plan.delays().stream()
          .filter(delay -> !isInTrace(plan.finding(), delay))
          .forEach(delay -> missing.add(plan.finding() + ": " + delay));
    }
    assertEquals(List.of(), missing);
  }

  @Test
  @Tag("exhaustive")
  void aStepAtOtherRolesOrWronglyCalledPendingIsNotInTheTrace() {
    var ack = Delay.delivery(MessageType.EXPORT_ACK, 0, 1);
    assertTrue(isInTrace("alone-in-doubt", ack));
    assertFalse(isInTrace("alone-in-doubt", ack.leftPending()));
    assertFalse(isInTrace("alone-in-doubt", Delay.delivery(MessageType.EXPORT_ACK, 1, 0)));
  }

  @Test
  void aRunMustHoldTheMessagesOfTheDelayedSteps() {
    var plan = Plans.of("alone-in-doubt").orElseThrow();
    plan.requireDelays(Set.of(new Relay.Traffic(new RelayLink("0", "1"), MessageType.EXPORT_ACK)));
    var reversed = Set.of(new Relay.Traffic(new RelayLink("1", "0"), MessageType.EXPORT_ACK));
    assertEquals(
        "the symptom appeared, but no hold delayed HandleExportAck(1, 0)",
        assertThrows(PlanBlockedException.class, () -> plan.requireDelays(reversed)).getMessage());
  }

  private static boolean isInTrace(String name, Delay delay) {
    var finding = FINDINGS.named(Plans.findingOf(name));
    var steps =
        TextFiles.read(ReplayedFinding.trace(Installation.spec().resolve("findings"), finding))
            .lines()
            .skip(1)
            .map(JsonMapper.shared()::readTree)
            .map(step ->
                delay.action().equals(step.path("action").asString())
                    && step.path("params")
                        .valueStream()
                        .limit(delay.roles().size())
                        .map(it -> it.asString())
                        .toList()
                        .equals(delay.roles()))
            .toList();
    return delay.pending()
        ? isPendingAfter(finding, steps.lastIndexOf(true), delay)
        : steps.contains(true);
  }

  /// Whether the step is enabled, or its message is in flight, in a state after step `last`.
  private static boolean isPendingAfter(Finding finding, int last, Delay delay) {
    var model = ReplayedFinding.model(Installation.spec(), finding);
    var steps =
        ReplayedFinding.read(Installation.spec().resolve("findings"), finding, model).steps();
    var events = new ArrayList<Event>();
    for (var step : steps.subList(Math.max(last, 0), steps.size())) {
      step.next().enabled(model).forEach(events::add);
      step.next().mds().values().forEach(mds -> Enabled.protocol(mds).forEach(events::add));
      step.next()
          .net()
          .forEach((from, channels) ->
              channels.forEach((to, messages) ->
                  messages.forEach(
                      message -> Enabled.deliveries(to, from, message).forEach(events::add))));
    }
    return events.stream()
        .filter(event -> event.getClass().getSimpleName().equals(delay.action()))
        .anyMatch(event -> roles(event).equals(delay.roles()));
  }

  private static List<String> roles(Event event) {
    return Actions.call(event).parameters().values().stream().map(Object::toString).toList();
  }
}
