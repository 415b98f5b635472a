package tern.ceph.verify.check;

import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/// Waits for the results of jobs on other threads.
public final class Futures {
  private Futures() {}

  /// Waits for the next job to finish and returns its result, or rethrows its exception.
  static <T> T await(CompletionService<T> jobs) {
    try {
      return await(jobs.take());
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /// Waits for a job to finish and returns its result, or rethrows its exception.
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
