package tern.jqwik;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import tern.checker.engine.Internal;
import tern.checker.engine.InvalidProtocolException;
import tern.harness.JqwikSummary;

/// Fails a property that has passed although one of its [Schedules] has a violation that it never
/// read, or although a doubt leaves it not decided. jqwik finds this hook as a service.
@Internal
public final class UnreadViolations implements AroundPropertyHook {
  /// Further out than the methods with `@AfterProperty`, which may still read a schedule.
  private static final int PROXIMITY = -15;

  /// Creates the hook.
  public UnreadViolations() {}

  @Override
  public PropertyExecutionResult aroundProperty(
      PropertyLifecycleContext context, PropertyExecutor property) {
    var result = property.execute();
    try {
      if (result.status() == PropertyExecutionResult.Status.SUCCESSFUL) {
        Schedules.currentRun().ifPresent(JqwikSummary::requirePass);
      }
      return result;
    } catch (AssertionError | InvalidProtocolException e) {
      return result.mapToFailed(e);
    }
  }

  @Override
  public int aroundPropertyProximity() {
    return PROXIMITY;
  }

  @Override
  public PropagationMode propagateTo() {
    return PropagationMode.ALL_DESCENDANTS;
  }
}
