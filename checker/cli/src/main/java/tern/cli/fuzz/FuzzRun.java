package tern.cli.fuzz;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.binding.FuzzTarget;
import tern.binding.TraceView;
import tern.ceph.fuzz.FaultyTarget;
import tern.cli.command.FuzzTask;
import tern.cli.command.StepsFile;
import tern.cli.fuzz.ViolationFiles.TraceText;
import tern.cli.html.PageHint;
import tern.engine.fuzz.CampaignSettings;
import tern.engine.fuzz.CampaignStatistics;
import tern.engine.fuzz.CorpusDirectory;
import tern.engine.run.FuzzFinding;
import tern.engine.run.FuzzListener;
import tern.engine.run.FuzzOutcome;
import tern.engine.shrink.RawViolation;
import tern.engine.shrink.ShrunkViolation;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.usercode.ThrowSite;
import tern.engine.verdict.Judgement;
import tern.harness.Fuzz;
import tern.support.Cleanup;
import tern.support.OutputFile;

/// A run of `tern fuzz` on one model or class. It prints or saves each violation as soon as the
/// fuzzer has shrunk it, and ends with a [FuzzSummary].
final class FuzzRun implements FuzzListener<Object, Object> {
  private final FuzzTask task;
  private final FuzzTarget target;
  private final FuzzCommand command;
  private final FuzzOptions options;
  private final Fuzz<Object, Object> fuzz;
  private final FuzzReport report;
  private final DerivedFiles derivedFiles;
  private final List<FuzzSummary.Shown> shown = new ArrayList<>();
  private long events;

  /// Sets the fuzzer's options, prints the report's heading and starts the clock.
  ///
  /// @param target the task's [target][FuzzTask#newTarget]
  FuzzRun(FuzzTask task, FuzzTarget target, CampaignSettings requested, FuzzCommand command) {
    this.task = task;
    this.target = target;
    this.command = command;
    this.options = command.options;
    this.fuzz = target.fuzz();
    options
        .corpus(task.binding().name(), target.corpusKeys())
        .map(CorpusDirectory::ofSettings)
        .ifPresent(fuzz::savingTo);
    var settings = requested;
    if (command.spark.wanted()) {
      var workers = command.spark.workers(task);
      settings = options.spread(requested, workers.count());
      fuzz.on(workers);
    }
    fuzz.with(settings);
    if (!task.seeksViolations()) {
      fuzz.reporting(task.predicate()::equals);
    }
    if (stopsAtFirst()) {
      fuzz.untilFirst();
    }
    this.report = new FuzzReport(task.binding(), settings, command.output(), () -> events);
    this.derivedFiles = new DerivedFiles(target, options.output(), report::note);
  }

  private boolean stopsAtFirst() {
    return !task.seeksViolations() || options.untilFirst();
  }

  /// Runs the fuzzer and prints its report. A state that satisfies the user's predicate counts as a
  /// violation.
  ///
  /// @param log the file for the longest walk, or null
  Judgement run(@Nullable Path log) {
    FuzzOutcome<Object, Object> outcome;
    try {
      outcome = fuzz.run(this);
    } finally {
      Cleanup.onInterrupt(() -> ""); // an interrupt has nothing more to report
    }
    events = outcome.statistics().events();
    report.stopClock();
    // A failing part that hangs ends TLC, which holds the longest walk of a spec.
    var longest = log == null ? List.<String>of() : outcome.longestWalk().get();
    new FuzzSummary(task, target, outcome, report).print(shown, stopsAtFirst());
    if (log != null) {
      OutputFile.write(log, target.log(longest, log));
    }
    derivedFiles.writeQueuedPages();
    if (firstConfirmed().isPresent() && printsDiagrams() && target.hasPageForEveryTrace()) {
      PageHint.printRerun(command.spec, "--random-seed", String.valueOf(outcome.seed()));
    }
    return outcome.judgement();
  }

  /// Returns the trace of the first violation that the run has confirmed, if any.
  Optional<TraceView> firstTrace() {
    return firstConfirmed().map(it -> target.view(it.name(), it.cause(), it.schedule()));
  }

  private Optional<ShrunkViolation> firstConfirmed() {
    return shown.stream()
        .map(FuzzSummary.Shown::finding)
        .filter(FuzzFinding::isConfirmed)
        .map(FuzzFinding::shrunk)
        .findFirst();
  }

  private boolean printsDiagrams() {
    return options.output().isEmpty() && !options.wantsPage() && !command.json;
  }

  @Override
  public void begin(Supplier<List<RawViolation>> unreported) {
    Cleanup.onInterrupt(() -> {
      var lines = new TreeMap<String, String>();
      for (var raw : unreported.get()) {
        var line = "Found %s, not yet shrunk: %s".formatted(raw.name(), raw.schedule());
        lines.putIfAbsent(raw.name(), "\n" + Plain.of(line));
      }
      return String.join("", lines.values());
    });
  }

  @Override
  public void note(String sentence) {
    report.note(sentence);
  }

  @Override
  public void afterRound(List<RawViolation> violations, CampaignStatistics statistics) {
    events = statistics.events();
    report.show(() -> shown.size() + " found, " + target.progress(statistics));
  }

  /// With `--output`, saves a violation before it is shrunk, in case the run is killed meanwhile.
  @Override
  public void met(RawViolation raw) {
    var text =
        task.faults().isEmpty()
            ? new TraceText(".ndjson", file -> target.log(raw.schedule(), file))
            : stepsText(raw.schedule());
    report.keepUnshrunk(raw.name(), fileNameWords(raw.name(), /* cause= */ ""), text);
  }

  /// Names the violation, since shrinking may take seconds.
  @Override
  public void shrinking(RawViolation raw) {
    if (raw.schedule().size() > 1) {
      report.note(
          "Met %s after %s; shrinking the trace ..."
              .formatted(ThrowSite.without(raw.name()), Text.count(raw.schedule().size(), "step")));
    }
  }

  /// Prints or writes a violation at once, so that a killed run loses none.
  @Override
  public void found(FuzzFinding<Object, Object> finding) {
    var found = finding.shrunk();
    var name = found.raw().name();
    var words = fileNameWords(found.name(), found.cause());
    if (!finding.isConfirmed()) { // only the names of its steps are known
      var steps =
          found.schedule().stream().map(it -> FuzzReport.fields().put("action", it)).toList();
      var text = finding.schedule().toString();
      var saved =
          report.publish(name, words, (_, _) -> text, stepsText(found.schedule()), () -> steps);
      shown.add(new FuzzSummary.Shown(finding, steps.size(), () -> steps, saved));
      return;
    }
    var trace = target.trace(finding);
    // The spec has no steps for network faults, so a trace file cannot hold them.
    boolean hasFault = !task.faults().isEmpty() && FaultyTarget.fault(found.schedule()).isPresent();
    var text = hasFault ? stepsText(found.schedule()) : ndjson(trace);
    var saved = report.publish(name, words, trace::diagram, text, trace::steps);
    shown.add(new FuzzSummary.Shown(finding, trace.length(), trace::steps, saved));
    if (saved.isPresent()) {
      derivedFiles.writeTest(saved.get(), found);
      if (target.hasPageForEveryTrace() || !hasFault) {
        derivedFiles.queuePage(saved.get(), found);
      }
    }
  }

  @Override
  public void failed(List<String> steps) {
    var words = target.fileName() + " error";
    target
        .errorTrace(steps)
        .ifPresent(it -> report.publish("an error", words, it::diagram, ndjson(it), it::steps));
  }

  private static TraceText ndjson(TraceView trace) {
    return new TraceText(".ndjson", file -> trace.storedIn(file).ndjson());
  }

  private TraceText stepsText(List<String> schedule) {
    return new TraceText(StepsFile.SUFFIX, task.stepsFile(schedule)::text);
  }

  private String fileNameWords(String name, String cause) {
    return String.join(" ", target.fileName(), task.seeksViolations() ? name : "situation", cause);
  }
}
