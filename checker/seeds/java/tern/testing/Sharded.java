package tern.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Marks a slow parameterised test. With `-Dtests.sharded=true`, as in CI, it runs only the shard
/// of its cases that the [TestSeed] picks.
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Sharded.Condition.class)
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
}
