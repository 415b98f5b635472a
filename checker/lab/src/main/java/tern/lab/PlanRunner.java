package tern.lab;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import tern.lab.plans.Plan;
import tern.support.Cleanup;
import tern.support.TextFiles;
import tern.support.UserError;

/// Runs plans and their controls, several at once.
///
/// @param jobs the largest number of clusters at a time
/// @param output the directory that gets a subdirectory with logs for each finding
public record PlanRunner(Runner runner, int jobs, Optional<Path> output) {
  /// Runs one plan or control, as [Lab#run] does.
  @FunctionalInterface
  public interface Runner {
    PlanResult run(Plan plan, boolean isControl, Optional<Path> output, Consumer<String> steps);
  }

  /// An observer of the runs, which several threads may call.
  public interface Listener {
    void begin(Plan plan, boolean isControl);

    void step(Plan plan, boolean isControl, String step);

    void end(Reproduction result);
  }

  /// Returns the results in the order of the plans. Throws the first error of any run at once, and
  /// begins no run after it.
  public List<Reproduction> run(List<Plan> plans, Listener listener) {
    output.ifPresent(
        it -> prepare(it, plans.stream().map(plan -> it.resolve(plan.finding())).toList()));
    var pool = Executors.newFixedThreadPool(jobs, Thread.ofPlatform().daemon().factory());
    try {
      var finished = new ExecutorCompletionService<Job>(pool);
      var waiting = new ArrayDeque<Callable<Job>>();
      for (var plan : plans) {
        waiting.add(() -> runJob(plan, /* isControl= */ false, listener));
        waiting.add(() -> runJob(plan, /* isControl= */ true, listener));
      }
      var finishedJobs = new HashMap<Plan, Job>();
      var results = new HashMap<Plan, Reproduction>();
      int running = 0;
      while (results.size() < plans.size()) {
        if (running < jobs && !waiting.isEmpty()) {
          var _ = finished.submit(waiting.remove());
          running++;
          continue;
        }
        var job = next(finished);
        running--;
        var other = finishedJobs.put(job.plan(), job);
        if (other != null) {
          var result = job.isControl() ? other.withControl(job) : job.withControl(other);
          results.put(job.plan(), result);
          listener.end(result);
        }
      }
      return plans.stream().map(results::get).toList();
    } finally {
      pool.shutdown();
    }
  }

  /// A finished run of a plan or of its control.
  private record Job(Plan plan, boolean isControl, PlanResult result) {
    Reproduction withControl(Job control) {
      return new Reproduction(plan, result, control.result());
    }
  }

  private Job runJob(Plan plan, boolean isControl, Listener listener) {
    listener.begin(plan, isControl);
    var logs = output.map(it -> it.resolve(plan.finding(), isControl ? "control" : "plan"));
    var result = runner.run(plan, isControl, logs, step -> listener.step(plan, isControl, step));
    return new Job(plan, isControl, result);
  }

  private static Job next(CompletionService<Job> finished) {
    try {
      return finished.take().get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UserError("interrupted", e);
    }
  }

  /// Creates the output directory, and checks that the directories of the runs do not exist yet.
  public static void prepare(Path directory, List<Path> runs) {
    for (var run : runs) {
      if (Files.exists(run, NOFOLLOW_LINKS)) {
        throw new UserError(
            "%s already exists: delete it, or name another directory with --output".formatted(run));
      }
    }
    try {
      Files.delete(Cleanup.temporaryFile(Files.createDirectories(directory)));
    } catch (IOException e) {
      throw new UserError(
          "cannot write the logs to %s (%s): name another directory with --output"
              .formatted(directory, TextFiles.reason(e)),
          e);
    }
  }
}
