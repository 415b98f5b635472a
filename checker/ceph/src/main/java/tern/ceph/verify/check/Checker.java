package tern.ceph.verify.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tern.binding.report.Deadline;
import tern.ceph.model.file.Manifest;
import tern.support.StatusLine;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcPool;

/// Checks several `Case`s in parallel. Each processor core runs one case at a time, as far as the
/// memory holds a TLC process for each.
///
/// @param accepts whether the results go into the manifest. TLC then computes each graph alone,
///   unless the manifest says that it is too large
/// @param memory the machine's memory in bytes
public record Checker(
    TlcJar tlc,
    TlcUse use,
    boolean accepts,
    int cores,
    long memory,
    Deadline deadline,
    StatusLine progress) {
  private static final long BYTES_PER_TLC = 1L << 30;

  /// The results of a finished case.
  ///
  /// @param number the index of the case, from 0
  private record Done(int number, CaseJob.Found found, List<String> warnings) {}

  /// Checks all cases and returns their reports in the same order.
  ///
  /// @param inOrder receives the reports in the order of `cases`, each as early as possible
  public List<CaseReport> check(List<Case> cases, Consumer<CaseReport> inOrder) {
    var progressLine =
        new ProgressLine(progress, cases.size(), cases.stream().mapToLong(Case::cost).sum());
    var waiting = new HashMap<Integer, CaseReport>();
    var reports = new ArrayList<CaseReport>();
    var workers =
        Executors.newFixedThreadPool(
            parallel(), Thread.ofPlatform().daemon().name("check-", 1).factory());
    int spare = Math.clamp(memory / BYTES_PER_TLC - parallel(), 0, Integer.MAX_VALUE);
    try (var pool = SpecJob.pool(tlc, cases, parallel()).keeping(spare);
        var evaluators = new EvaluatorPool(tlc, expectedStates(cases))) {
      var jobs = submit(cases, pool, evaluators, workers, progressLine);
      // The cache is keyed by the jar, so this is also the version of a cached result.
      var version = tlc.version();
      while (reports.size() < cases.size()) {
        var done = Futures.await(jobs);
        var work = cases.get(done.number());
        var report = ManifestCheck.check(work, done.found(), version, done.warnings());
        progressLine.finish(work, work.cost());
        progress.clear();
        waiting.put(done.number(), report);
        while (waiting.containsKey(reports.size())) {
          var next = waiting.get(reports.size());
          inOrder.accept(next);
          reports.add(next);
        }
      }
    } finally {
      workers.shutdownNow();
    }
    return reports;
  }

  /// Returns the number of states that the manifest expects of the cases that are compared.
  private static long expectedStates(List<Case> cases) {
    return cases.stream()
        .filter(work -> !work.large())
        .flatMap(work -> Stream.ofNullable(work.expected()))
        .mapToLong(Manifest.Expected::distinct)
        .sum();
  }

  private CompletionService<Done> submit(
      List<Case> cases,
      TlcPool pool,
      EvaluatorPool evaluators,
      ExecutorService workers,
      ProgressLine progressLine) {
    var inputs = TlcInputs.of(tlc);
    var left = new AtomicInteger(cases.size());
    var jobs = new ExecutorCompletionService<Done>(workers);
    for (int i = 0; i < cases.size(); i++) {
      int number = i;
      var work = cases.get(i);
      boolean isTlcAlone = accepts && !work.isBeyondTlc();
      var spec = SpecJob.checking(work, pool, isTlcAlone ? null : evaluators, deadline);
      jobs.submit(() -> {
        try {
          var job = new CaseJob(work, spec, threads(left.get()), deadline, progressLine);
          var found = job.withViolationOfSpec(job.run(use, inputs));
          return new Done(number, found, spec.warnings());
        } finally {
          left.decrementAndGet();
        }
      });
    }
    return jobs;
  }

  /// Returns the number of cases that may run at the same time.
  int parallel() {
    return use instanceof TlcUse.Never ? cores : Math.clamp(memory / BYTES_PER_TLC, 1, cores);
  }

  /// Returns the number of threads that a job may use when `jobs` jobs are unfinished.
  private int threads(int jobs) {
    return Math.max(1, cores / Math.max(1, Math.min(parallel(), jobs)));
  }
}
