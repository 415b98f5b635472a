package tern.ceph.replay;

import java.util.List;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;

/// The new steps among [#STEPS] random steps of the kernel, on one model.
record Walks(List<NewStep> newSteps) {
  static final int STEPS = 500;

  /// A step that the spec has to confirm.
  ///
  /// @param earlier the steps that lead to the state `before`
  /// @param inspected whether to compare the successors and properties after the step
  record NewStep(ReplayPath earlier, Cluster before, Event event, boolean inspected) {
    NewStep toInspect() {
      return new NewStep(earlier, before, event, /* inspected= */ true);
    }
  }

  /// Gives a property as many tries as `-Dreplay.steps=COUNT` or its tier asks for.
  static final class Tries implements AroundPropertyHook {
    static final boolean EXHAUSTIVE = System.getProperty("excludedGroups", "").isEmpty();

    @Override
    public PropertyExecutionResult aroundProperty(
        PropertyLifecycleContext context, PropertyExecutor property) {
      long steps = Long.getLong("replay.steps", EXHAUSTIVE ? 1_000_000 : 10_000);
      context.attributes().setTries(Math.toIntExact(Math.ceilDiv(steps, STEPS)));
      return property.execute();
    }
  }
}
