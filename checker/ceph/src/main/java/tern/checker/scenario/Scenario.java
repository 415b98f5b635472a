package tern.checker.scenario;

import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.ceph.trace.correction.Corrections;
import tern.ceph.trace.describe.Actions;
import tern.ceph.trace.shrink.KernelViolation;
import tern.kernel.Assertion;
import tern.kernel.Event;
import tern.kernel.KillPoint;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.cluster.Budget;
import tern.kernel.cluster.Budget.Kind;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Cluster.Outcome;
import tern.kernel.cluster.Model;
import tern.kernel.cluster.Shapes;
import tern.kernel.session.Client;

/// A test that applies a fixed sequence of events to the kernel, and checks the resulting state.
///
/// Start with [#given(String)], configure the model with [#allowing], [#repairedBy], [#onReef] and
/// [#killingAt], apply events with [#when], and check the result with the `then` methods. A
/// scenario is immutable, so chain the calls. An event that is not enabled, or a failed check,
/// throws an [AssertionError].
///
/// A scenario is deterministic. It names everything that it depends on: the shape, the budgets, the
/// repairs, the kill points, and each event with its parameters.
///
/// @param model the model in which the events are applied
/// @param before the state before the last event
/// @param cluster the state after the last event
/// @param happened the events applied so far
public record Scenario(Model model, Cluster before, Cluster cluster, Vector<Event> happened) {

  /// Starts a scenario in the initial state of a named cluster topology. No repairs are switched
  /// on, and no optional events are allowed until [#allowing] is called.
  ///
  /// @param shape the name of a topology of ranks, directories and clients in [Shapes], such as
  ///   `"one"`
  public static Scenario given(String shape) {
    return start(Model.of(Shapes.named(shape), Budget.NONE, TreeSet.empty()));
  }

  private static Scenario start(Model model) {
    var initial = Cluster.initial(model);
    return new Scenario(model, initial, initial, Vector.empty());
  }

  /// Returns a scenario that allows up to `times` optional events of a kind, such as exports or
  /// crashes.
  ///
  /// @throws IllegalStateException if an event has already been applied
  public Scenario allowing(Kind kind, int times) {
    return restartWith(model.within(model.bounds().with(kind, times)));
  }

  /// Returns a scenario in which this repair is also enabled.
  ///
  /// @throws IllegalStateException if an event has already been applied
  public Scenario repairedBy(Repair repair) {
    return restartWith(model.repairedBy(model.repairs().add(repair)));
  }

  /// Returns a scenario that runs the protocol of Ceph Reef instead of Nautilus.
  ///
  /// @throws IllegalStateException if an event has already been applied
  public Scenario onReef() {
    return restartWith(model.withReef(true));
  }

  /// Returns a scenario in which a rank also crashes when it reaches this kill point.
  ///
  /// @throws IllegalStateException if an event has already been applied
  public Scenario killingAt(KillPoint point) {
    return restartWith(model.killingAt(model.kills().add(point)));
  }

  private Scenario restartWith(Model other) {
    if (!happened.isEmpty()) {
      throw new IllegalStateException(
          "call allowing, repairedBy, onReef and killingAt before the first call of when");
    }
    return start(other);
  }

  /// Applies an event, and returns the resulting scenario.
  ///
  /// @throws AssertionError if the event is not enabled; the message lists the enabled events
  public Scenario when(Event event) {
    return switch (cluster.apply(model, event)) {
      case Outcome.Happened(var next) -> new Scenario(model, cluster, next, happened.append(event));
      case Outcome.Disabled(var guard) ->
          throw new AssertionError(
              "step %s, %s, is not enabled, because it requires %s; enabled: %s%s"
                  .formatted(
                      happened.size() + 1,
                      event,
                      guard,
                      cluster.enabled(model).mkString(", "),
                      hint(event)));
    };
  }

  /// Names the corrections of the model that may have disabled an event. A test does not record
  /// which version of Tern wrote it.
  private String hint(Event event) {
    return Corrections.all(model)
        .after(happened)
        .explain(Actions.call(event) + " is not enabled")
        .map(it -> "\nIf this test was written for an earlier version of Tern: " + it)
        .orElse("");
  }

  /// Asserts that the rank has aborted on this assertion, and returns this scenario.
  public Scenario thenDies(Rank rank, Assertion assertion) {
    return requireAbort("r" + rank, cluster.mds().get(rank).get().assertion(), assertion);
  }

  /// Asserts that the client has aborted on this assertion, and returns this scenario.
  public Scenario thenDies(Client client, Assertion assertion) {
    return requireAbort(
        client.toString(), cluster.clients().get(client).get().assertion(), assertion);
  }

  private Scenario requireAbort(String who, @Nullable Assertion found, Assertion assertion) {
    if (found != assertion) {
      throw new AssertionError(
          "%s should have aborted on %s; found: %s".formatted(who, assertion, violations()));
    }
    return this;
  }

  /// Asserts that the current state or the last step violates the named property, and returns this
  /// scenario.
  public Scenario thenViolates(String property) {
    if (!violations().contains(property)) {
      throw new AssertionError(property + " should be violated; found: " + violations());
    }
    return this;
  }

  /// Asserts that no rank or client has aborted, and that neither the current state nor the last
  /// step violates a property. Returns this scenario.
  public Scenario thenNothingIsWrong() {
    if (!violations().isEmpty()) {
      throw new AssertionError(
          "no assertion should fail and no property should be violated; found: " + violations());
    }
    return this;
  }

  private List<String> violations() {
    return KernelViolation.in(model, before, cluster).stream().map(KernelViolation::name).toList();
  }
}
