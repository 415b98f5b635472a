package tern.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.Store;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Marks a slow parameterised test or property. With `-Dtests.sharded=true`, as in CI, it runs only
/// the shard of its cases that the [TestSeed] picks.
///
/// JUnit constructs the test class even for a skipped case, but runs no `@AfterEach` for it.
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Sharded.Condition.class)
@AddLifecycleHook(Sharded.Tries.class)
public @interface Sharded {
  /// The number of shards, which must not exceed the number of cases.
  int value();

  /// Skips the cases of the other shards.
  final class Condition implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      var id = context.getUniqueId();
      if (!Boolean.getBoolean("tests.sharded") || !id.matches(".*:#\\d+]")) {
        return ConditionEvaluationResult.enabled("not a case of a sharded run");
      }
      int index = Integer.parseInt(id.substring(id.lastIndexOf('#') + 1, id.length() - 1));
      int shards = context.getRequiredTestMethod().getAnnotation(Sharded.class).value();
      return index % shards == TestSeed.shard(shards)
          ? ConditionEvaluationResult.enabled("in this run's shard")
          : ConditionEvaluationResult.disabled("in another shard");
    }
  }

  /// Skips the tries of the other shards. After a failure it skips none, so that jqwik can shrink.
  /// jqwik has no skipped tries, so they are discarded: it counts them as tries, but not as checks.
  /// It fails a property that discards more than five tries for each check.
  final class Tries implements AroundTryHook {
    @Override
    public TryExecutionResult aroundTry(
        TryLifecycleContext context, TryExecutor attempt, List<Object> parameters) {
      var index =
          Store.getOrCreate("index of the try", Lifespan.PROPERTY, AtomicInteger::new).get();
      var failed = Store.getOrCreate("failed try", Lifespan.PROPERTY, AtomicBoolean::new).get();
      int shards = context.targetMethod().getAnnotation(Sharded.class).value();
      boolean isInShard = index.getAndIncrement() % shards == TestSeed.shard(shards);
      if (Boolean.getBoolean("tests.sharded") && !isInShard && !failed.get()) {
        return TryExecutionResult.invalid();
      }
      var result = attempt.execute(parameters);
      failed.compareAndSet(false, result.isFalsified());
      return result;
    }
  }
}
