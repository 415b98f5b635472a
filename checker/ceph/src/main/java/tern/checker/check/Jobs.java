package tern.checker.check;

import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/// Work on other threads.
public final class Jobs {
  private Jobs() {}

  /// Waits for what the job finds that is done next; what it throws is thrown here.
  static <T> T await(CompletionService<T> jobs) {
    try {
      return await(jobs.take());
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /// Waits for what a job finds; what it throws is thrown here.
  public static <T> T await(Future<T> job) {
    try {
      return job.get();
    } catch (InterruptedException e) {
      throw interrupted(e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      }
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  private static IllegalStateException interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new IllegalStateException("interrupted", e);
  }
}
