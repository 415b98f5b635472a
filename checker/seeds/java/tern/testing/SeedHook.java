package tern.testing;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/// Gives the [TestSeed] to every jqwik property that has no seed of its own.
public final class SeedHook implements AroundPropertyHook {
  @Override
  public PropagationMode propagateTo() {
    return PropagationMode.ALL_DESCENDANTS;
  }

  @Override
  public PropertyExecutionResult aroundProperty(
      PropertyLifecycleContext context, PropertyExecutor property) {
    if (context.attributes().seed().isEmpty()) {
      context.attributes().setSeed(Long.toString(TestSeed.VALUE));
    }
    var result = property.execute();
    if (result.status() == PropertyExecutionResult.Status.FAILED) {
      result.throwable().ifPresent(it -> TestSeed.explain(context.extendedLabel(), it));
    }
    return result;
  }

  /// Runs outside the hooks of a test, which may replace its failure.
  @Override
  public int aroundPropertyProximity() {
    return -50;
  }
}
