package tern.jqwik;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.Store;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.Internal;
import tern.engine.run.JqwikSummary;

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
        finalChecks().forEach(Runnable::run);
      }
      return result;
    } catch (AssertionError | InvalidProtocolException e) {
      return result.mapToFailed(e);
    }
  }

  /// Returns the further checks that run once all tries of the current property have passed.
  static List<Runnable> finalChecks() {
    return Store.<List<Runnable>>getOrCreate(
            UnreadViolations.class, Lifespan.PROPERTY, ArrayList::new)
        .get();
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
