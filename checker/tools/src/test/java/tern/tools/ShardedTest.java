package tern.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AfterProperty;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.BeforeProperty;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import tern.testing.Sharded;
import tern.testing.TestSeed;

/// Tests [Sharded] in a sharded run. jqwik runs one test at a time, so the class may set the system
/// property.
class ShardedTest {
  private static final String SHARDED = "tests.sharded";

  private final String before = System.getProperty(SHARDED, "false");

  @BeforeProperty
  void shard() {
    System.setProperty(SHARDED, "true");
  }

  @AfterProperty
  void restore() {
    System.setProperty(SHARDED, before);
  }

  @Property(generation = GenerationMode.EXHAUSTIVE)
  @Sharded(3)
  @AddLifecycleHook(FourChecksInTwelveTries.class)
  void onlyOneShardIsChecked(@ForAll @IntRange(max = 11) int index) {
    assertEquals(TestSeed.shard(3), index % 3);
  }

  static final class FourChecksInTwelveTries implements AroundPropertyHook {
    @Override
    public PropertyExecutionResult aroundProperty(
        PropertyLifecycleContext context, PropertyExecutor property) {
      var result = property.execute();
      assertEquals(List.of(4, 12), List.of(result.countChecks(), result.countTries()));
      return result;
    }
  }

  @Property(generation = GenerationMode.RANDOMIZED)
  @Sharded(3)
  @AddLifecycleHook(ShrinksTo37.class)
  boolean aFailureIsShrunkWithAllShards(@ForAll @IntRange(max = 10_000) int number) {
    return number < 37;
  }

  static final class ShrinksTo37 implements AroundPropertyHook {
    @Override
    public PropertyExecutionResult aroundProperty(
        PropertyLifecycleContext context, PropertyExecutor property) {
      var result = property.execute();
      assertEquals(List.of(37), result.falsifiedParameters().orElseThrow());
      return result.mapToSuccessful();
    }
  }

  @Example
  void junitRunsTheCasesOfOneShardOrElseAll() throws NoSuchMethodException {
    assertTrue(runs("[test-template:some(int)]"));
    for (int index = 1; index <= 12; index++) {
      var id = "[test-template-invocation:#" + index + "]";
      shard();
      assertEquals(index % 3 == TestSeed.shard(3), runs(id));
      System.clearProperty(SHARDED);
      assertTrue(runs(id));
    }
  }

  private static boolean runs(String id) throws NoSuchMethodException {
    var test = ShardedTest.class.getDeclaredMethod("onlyOneShardIsChecked", int.class);
    InvocationHandler answers =
        (_, method, _) -> method.getName().equals("getUniqueId") ? id : test;
    var context =
        Proxy.newProxyInstance(
            ShardedTest.class.getClassLoader(), new Class<?>[] {ExtensionContext.class}, answers);
    return !new Sharded.Condition()
        .evaluateExecutionCondition((ExtensionContext) context)
        .isDisabled();
  }
}
