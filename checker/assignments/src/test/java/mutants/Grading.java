package mutants;

import static java.util.Comparator.comparingInt;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import tern.testing.TestSeed;

/// Runs the tests of an assignment on a mutant.
public final class Grading {
  private Grading() {}

  /// Returns the failure of the first test that fails, if any. Each test gets a new instance.
  public static <T> Optional<Throwable> firstFailure(Class<T> tests, Supplier<T> instances) {
    return Stream.of(tests.getDeclaredMethods())
        .filter(test -> test.isAnnotationPresent(Order.class))
        .sorted(comparingInt(test -> test.getAnnotation(Order.class).value()))
        .flatMap(test -> failureOf(test, instances.get()).stream())
        .findFirst();
  }

  private static Optional<Throwable> failureOf(Method test, Object instance) {
    try {
      test.setAccessible(true);
      test.invoke(instance);
      return Optional.empty();
    } catch (InvocationTargetException e) {
      return Optional.of(e.getCause());
    } catch (IllegalAccessException e) {
      throw new LinkageError(test.getName(), e);
    }
  }

  /// Whether a search fails.
  public static boolean fails(Runnable search) {
    try {
      search.run();
      return false;
    } catch (AssertionError e) {
      return true;
    }
  }

  /// Returns the indexes of about `size` mutants, which the seed of the tests picks, or those of
  /// all with `-Dmutants=all`. A mutant that only flips a switch of the solution is left out.
  public static IntStream shard(List<Mutant> mutants, int size) {
    var indexes =
        IntStream.range(0, mutants.size())
            .filter(it -> !mutants.get(it).original().matches("!?(mistake .= \\S+|style\\S+)"))
            .toArray();
    int shards = "all".equals(System.getProperty("mutants")) ? 1 : indexes.length / size;
    return IntStream.range(0, indexes.length)
        .filter(it -> it % shards == TestSeed.shard(shards))
        .map(it -> indexes[it]);
  }
}
