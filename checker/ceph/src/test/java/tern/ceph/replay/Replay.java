package tern.ceph.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Reporter;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PerProperty;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.codec.EventCodec;
import tern.ceph.replay.SplicedCase.Result;
import tern.checker.explore.ClusterSystem;
import tern.engine.explore.ExploreProgress;
import tern.engine.explore.Explorer;
import tern.engine.explore.Limits;
import tern.engine.text.Text;
import tern.testing.TestSeed;

/// Connects the replay to jqwik, which runs one property at a time. As a hook, it prints what a
/// property has covered, and replaces jqwik's report of a failure.
final class Replay implements AroundPropertyHook {
  static final Set<String> ACTIONS = new EventCodec().names().keySet();

  /// The number of walked steps between two lines of a long run.
  private static final long PROGRESS_INTERVAL = 10_000_000;

  private static Run run = new Run();

  /// The progress of one property.
  private static final class Run {
    final Set<String> actions = new TreeSet<>();
    final Map<Result, Long> spliced = new EnumMap<>(Result.class);
    long traces;
    long steps;
    long walked;
    long inspected;
  }

  /// Drops jqwik's own report, which would repeat a failure before and after shrinking.
  private static final class SilentReporter implements Reporter {
    @Override
    public void publishValue(String key, String value) {}

    @Override
    public void publishReport(String key, Object report) {}

    @Override
    public void publishReports(String key, Map<String, Object> reports) {}
  }

  /// Fails a property unless it has compared a step of every action.
  static final class EveryActionRuns implements PerProperty.Lifecycle {
    @Override
    public void onSuccess() {
      var missing = new TreeSet<>(ACTIONS);
      missing.removeAll(run.actions);
      assertEquals(Set.of(), missing, "Add a path for each action that never ran.");
    }
  }

  /// Prints the counts of the spliced cases, and fails unless enough were compared.
  static final class MostCasesAreCompared implements PerProperty.Lifecycle {
    @Override
    public void onSuccess() {
      long compared = run.spliced.getOrDefault(Result.COMPARED, 0L);
      long excluded = run.spliced.getOrDefault(Result.EXCLUDED, 0L);
      long failed = run.spliced.getOrDefault(Result.NOT_EVALUABLE, 0L);
      var line =
          Text.format(
              "Spec and kernel agree in %,d spliced states; %,d more were excluded, and %,d were not evaluable.",
              compared, excluded, failed);
      assertTrue(
          compared >= 0.8 * (compared + excluded + failed), "Under 80 % were compared. " + line);
      System.out.println(line);
    }
  }

  /// Compares spec and kernel in some spliced states.
  static void compare(SplicedCases.Batch batch) {
    var codec = ClusterCodec.remembering();
    batch.cases().forEach(it -> run.spliced.merge(it.compare(codec), 1L, Long::sum));
  }

  /// Compares spec and kernel on a path.
  static void compare(ReplayPath path) {
    var sides = SideBySide.replay(path);
    run.traces++;
    run.steps += sides.steps();
    run.actions.addAll(sides.actions());
  }

  /// Compares spec and kernel on the new steps of some walks.
  static void compare(Walks walks) {
    var codec = ClusterCodec.remembering();
    var requested = new ArrayDeque<SideBySide>();
    for (var step : walks.newSteps()) {
      var sides = new SideBySide(step.earlier(), step.before(), codec);
      sides.request(step.event());
      requested.add(sides);
    }
    for (var step : walks.newSteps()) {
      var sides = requested.remove();
      sides.take(step.event());
      if (step.inspected()) {
        sides.inspect();
        run.inspected++;
      }
      run.steps++;
      run.actions.addAll(sides.actions());
    }
    run.walked += Walks.STEPS;
    if (run.walked % PROGRESS_INTERVAL == 0) {
      System.out.println("So far: " + summaryOfWalks());
    }
  }

  /// Compares every state of a model, of which the explorer gives the number.
  static void compareAll(ReplayModel model) {
    var system = new ClusterSystem(model.kernel());
    var graph = new Explorer(1).explore(system, List.of(), Limits.NONE, ExploreProgress.NONE);
    assertEquals(graph.size(), model.withSpec().replay(Integer.MAX_VALUE, TestSeed.VALUE).states());
    System.out.println(
        Text.format("Spec and kernel agree on all %,d steps of one model.", graph.transitions()));
  }

  @Override
  public PropertyExecutionResult aroundProperty(
      PropertyLifecycleContext context, PropertyExecutor property) {
    run = new Run();
    context.wrapReporter(_ -> new SilentReporter());
    var result = property.execute();
    var failure = result.throwable();
    if (failure.isPresent()) {
      return result.mapToFailed(report(failure.get(), context));
    }
    if (run.traces > 0) {
      System.out.println(summary(run.traces, run.steps, run.actions.size()));
    } else if (run.walked > 0) {
      System.out.println(summaryOfWalks());
    }
    return result;
  }

  static String summary(long traces, long steps, int actions) {
    return Text.format(
        "Spec and kernel agree on %,d traces with %,d steps. With their next steps, they cover %d of %d actions.",
        traces, steps, actions, ACTIONS.size());
  }

  private static String summaryOfWalks() {
    return Text.format(
        "Spec and kernel agree on the %,d new steps among %,d walked, and on all successors and"
            + " properties after %,d of them.",
        run.steps, run.walked, run.inspected);
  }

  /// Runs outside [EveryActionRuns].
  @Override
  public int aroundPropertyProximity() {
    return -20;
  }

  /// Prints the whole report of a failure, and returns an error with its beginning and its end.
  private static AssertionError report(Throwable failure, PropertyLifecycleContext context) {
    var method = context.targetMethod().getName();
    var test = context.containerClass().getSimpleName() + "#" + method;
    var sizes =
        System.getProperties().stringPropertyNames().stream()
            .filter(it -> it.startsWith("replay.") || it.equals("surefire.timeout"))
            .sorted()
            .map(it -> " -D" + it + "=" + System.getProperty(it));
    var repeat =
        "Repeat it: mvn -Preplay -Dquick test -Dtest='%s' %s%s"
            .formatted(test, TestSeed.OPTION, String.join("", sizes.toList()));
    if (!(failure instanceof Mismatch mismatch)) {
      return new AssertionError(failure.getMessage() + "\n" + repeat, failure);
    }
    var report = new FailureReport(PathShrinker.shrunk(mismatch));
    System.out.println(report.beginning() + "\n" + report.diagram(method) + repeat);
    var error = new AssertionError(report.beginning() + "\n" + repeat);
    error.setStackTrace(new StackTraceElement[0]);
    return error;
  }
}
