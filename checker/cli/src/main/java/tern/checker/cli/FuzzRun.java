package tern.checker.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tern.checker.binding.Binding;
import tern.checker.binding.FuzzTarget;
import tern.checker.binding.TraceView;
import tern.checker.ceph.fuzz.FaultyTarget;
import tern.checker.cli.ViolationFiles.TraceText;
import tern.checker.cli.html.BuiltPage;
import tern.checker.cli.html.PageFile;
import tern.checker.cli.html.PageHint;
import tern.checker.engine.Subject;
import tern.checker.engine.Text;
import tern.checker.engine.fuzz.Campaign;
import tern.checker.engine.fuzz.CampaignSettings;
import tern.checker.engine.fuzz.Causes;
import tern.checker.engine.fuzz.CorpusDirectory;
import tern.checker.engine.fuzz.ShrunkViolation;
import tern.checker.engine.guard.HangException;
import tern.checker.engine.guard.Watchdog;
import tern.harness.Fault;
import tern.harness.Plain;
import tern.tla.UserError;
import tern.tla.support.Cleanup;
import tern.tla.support.OutputFile;

/// A run of `tern fuzz` on one model or class.
final class FuzzRun {
  private final Binding<?, ?, ?> binding;
  private final String situation;
  private final FuzzOptions options;
  private final FuzzCommand command;
  private final FuzzTarget target;
  private final Map<ShrunkViolation, TraceView> traces =
      Collections.synchronizedMap(new LinkedHashMap<>());
  private final Map<ShrunkViolation, Path> files = new HashMap<>();
  private final List<Fault> faults;
  private final int scale;

  /// The saved violations whose page has yet to be written.
  private final Deque<ShrunkViolation> withoutPage = new ArrayDeque<>();

  /// The number of the campaign's notes that have been printed.
  private int shownNotes;

  private boolean writesTests;
  private boolean writesPages = true;

  /// Prepares to fuzz one model or class.
  ///
  /// @param situation a predicate on states, or an empty string for none. If there is a predicate,
  ///   the fuzzer searches for a state that satisfies it instead of for violations.
  /// @param scale the maximum number of network faults in a trace
  FuzzRun(
      Binding<?, ?, ?> binding,
      String situation,
      List<Fault> faults,
      int scale,
      FuzzCommand command) {
    this.binding = binding;
    this.situation = situation;
    this.options = command.options;
    this.command = command;
    this.faults = faults;
    this.scale = scale;
    this.target = binding.fuzz(situation, faults, scale);
  }

  /// Runs the fuzzer and prints its report. Returns whether it found a violation, or a state that
  /// satisfies the user's predicate.
  ///
  /// @param log the file for the longest walk, or null
  boolean run(CampaignSettings given, @Nullable Path log) {
    var corpus =
        options.corpus(binding.name(), target.corpusKeys()).map(CorpusDirectory::ofSettings);
    var spark = command.spark;
    var workers =
        spark.wanted()
            ? spark.commands().fuzz(spark.master(), binding, situation, faults, scale)
            : null;
    var plan = workers == null ? given : options.spread(given, workers.count());
    var subject = new Watchdog(plan.time()).call(target::subject);
    var campaign = new Campaign(subject, plan, corpus.orElse(null), workers);
    var triage = target.triage();
    var report = new FuzzReport(binding, plan, command.output(), campaign::events);
    options.output().ifPresent(it -> checkTests(it.directory(), report));
    var outOfTime = plan.clock();
    var warnings = new ArrayList<String>();
    Cleanup.onInterrupt(() -> unpublished(campaign));
    try {
      campaign.run(hits -> {
        showNewNotes(campaign, report);
        var wanted =
            hits.stream()
                .filter(hit -> !target.reachesGoal(hit.name()) && isWanted(hit.name(), outOfTime))
                .toList();
        wanted.stream()
            .filter(hit -> !isKnown(hit.name()))
            .limit(options.untilFirst() ? 1 : Long.MAX_VALUE)
            .forEach(
                hit -> report.keep(hit.name(), words(hit.name(), ""), unshrunk(hit.schedule())));
        for (var hit : wanted) {
          if (!isDone() && isWanted(hit.name(), outOfTime)) {
            campaign.examine(hit, triage).ifPresent(found -> publish(found, report));
          }
        }
        report.show(() -> traces.size() + " found, " + target.progress(campaign));
        return isDone() || (workers == null && target.isExhausted());
      });
      warnings.addAll(traces.isEmpty() ? target.warnings(campaign) : List.of());
    } catch (HangException e) {
      if (traces.isEmpty()) {
        throw e;
      }
      warnings.add(String.valueOf(e.getMessage()));
    } finally {
      Cleanup.onInterrupt(() -> "");
    }
    report.stopClock();
    showNewNotes(campaign, report);
    traces.keySet().stream().sorted(target.order()).forEach(found -> summarise(found, report));
    var fields = FuzzReport.fields();
    faults.stream().map(Fault::toString).forEach(fields.putArray("network")::add);
    campaign.notes().forEach(fields.putArray("corpusNotes")::add);
    fields.put("corpus", campaign.corpus());
    var notes = new ArrayList<>(target.coverage(campaign, isDone(), fields));
    for (var warning : warnings) {
      notes.add("Warning: " + warning + ".");
      fields.withArray("warnings").add(warning);
    }
    boolean found =
        report.finish(
            campaign.walks(), Text.format(", %,d novel states", campaign.corpus()), notes, fields);
    if (log != null) {
      OutputFile.write(log, target.log(campaign.longest(), log));
    }
    writePages(report);
    if (found
        && options.output().isEmpty()
        && !options.wantsPage()
        && !command.json
        && target.hasPageForEveryTrace()) {
      PageHint.printRerun(command.spec, "--random-seed", String.valueOf(plan.seed()));
    }
    return found;
  }

  /// Returns a line for each violation that has been found, but not yet shrunk and printed.
  private String unpublished(Campaign campaign) {
    var lines = new TreeMap<String, String>();
    for (var hit : campaign.unfinished()) {
      if (!target.reachesGoal(hit.name()) && isWanted(hit.name(), () -> true)) {
        var line = "Found %s, not yet shrunk: %s".formatted(hit.name(), hit.schedule());
        lines.putIfAbsent(hit.name(), "\n" + Plain.of(line));
      }
    }
    return String.join("", lines.values());
  }

  /// Returns the trace of a violation that the run has found, if any.
  Optional<TraceView> first() {
    return traces.values().stream().findFirst();
  }

  private void showNewNotes(Campaign campaign, FuzzReport report) {
    var notes = campaign.notes();
    notes.subList(shownNotes, notes.size()).forEach(report::note);
    shownNotes = notes.size();
  }

  private void checkTests(Path directory, FuzzReport report) {
    try {
      target.requireTests(directory);
      writesTests = true;
    } catch (UserError e) {
      report.note("tern: no JUnit tests will be written: " + e.getMessage());
    }
  }

  /// Whether a trace that the fuzzer has just found should be shrunk and reported. If the user gave
  /// a predicate to search for, only traces that reach it qualify. Otherwise every violation
  /// qualifies until time runs out, and after that only the first violation of each property.
  ///
  /// @param name the violated property, or the predicate that was searched for
  private boolean isWanted(String name, BooleanSupplier outOfTime) {
    return situation.isEmpty()
        ? !outOfTime.getAsBoolean() || !isKnown(name)
        : name.equals(situation);
  }

  private boolean isKnown(String name) {
    return List.copyOf(traces.keySet()).stream().anyMatch(it -> it.hit().name().equals(name));
  }

  private boolean isDone() {
    return (!situation.isEmpty() || options.untilFirst()) && !traces.isEmpty();
  }

  /// Prints or writes a violation as soon as it is found, so that a killed run loses none.
  private void publish(ShrunkViolation found, FuzzReport report) {
    var trace = target.view(found.name(), found.cause(), found.schedule());
    traces.put(found, trace);
    // The spec has no steps for network faults, so a trace file cannot hold them.
    var text =
        faults.isEmpty() || FaultyTarget.fault(found.schedule()).isEmpty()
            ? new TraceText(".ndjson", file -> trace.storedIn(file).ndjson())
            : steps(found.schedule());
    report
        .publish(
            found.hit().name(),
            words(found.name(), found.cause()),
            trace::diagram,
            text,
            trace::steps)
        .ifPresent(file -> {
          files.put(found, file);
          var test = ViolationFiles.test(file);
          if (writesTests && !Files.exists(test)) {
            attempt(test, () -> target.writeTest(test, found.name(), found.schedule()), report);
          }
          if (target.hasPageForEveryTrace() || !text.suffix().equals(StepsFile.SUFFIX)) {
            withoutPage.add(found);
          }
        });
    if (!BuiltPage.mayNeedBuild()) { // a build would use up the campaign's time
      writePages(report);
    }
  }

  private TraceText unshrunk(List<String> schedule) {
    return faults.isEmpty()
        ? new TraceText(".ndjson", file -> target.log(schedule, file))
        : steps(schedule);
  }

  private TraceText steps(List<String> schedule) {
    return new TraceText(
        StepsFile.SUFFIX, new StepsFile(binding.head(), faults, scale, situation, schedule)::text);
  }

  private String words(String name, String cause) {
    return String.join(" ", target.fileName(), situation.isEmpty() ? name : "situation", cause);
  }

  private void summarise(ShrunkViolation found, FuzzReport report) {
    var trace = Objects.requireNonNull(traces.get(found));
    var details =
        Text.format(
            "(%s), found at event %,d",
            found.shortest() ? "shortest" : "shrunk from " + found.hit().schedule().size(),
            found.hit().events());
    if (situation.isEmpty() && found.cause().isEmpty() && !binding.protocol().isEmpty()) {
      details += "\n  no single repair removes it";
    }
    var fields = FuzzReport.fields();
    fields.put("event", found.hit().events()).put("shortest", found.shortest());
    report.add(
        found.name(),
        found.cause(),
        trace.length(),
        details,
        Optional.ofNullable(files.get(found)),
        trace::steps,
        fields);
  }

  private void writePages(FuzzReport report) {
    if (withoutPage.isEmpty() || !writesPages) {
      return;
    }
    Path built;
    try {
      built = BuiltPage.directory();
    } catch (UserError e) {
      writesPages = false;
      report.note("tern: cannot write the HTML pages: " + e.getMessage());
      return;
    }
    while (!withoutPage.isEmpty()) {
      var found = withoutPage.remove();
      var page = ViolationFiles.page(Objects.requireNonNull(files.get(found)));
      var trace = Objects.requireNonNull(traces.get(found));
      attempt(page, () -> OutputFile.write(page, PageFile.of(trace.page(), () -> built)), report);
    }
  }

  /// Writes a file that can be derived from a saved trace. A failure does not end the campaign.
  private static void attempt(Path file, Runnable write, FuzzReport report) {
    try {
      write.run();
    } catch (UserError e) {
      report.note("tern: skipping %s: %s".formatted(file, e.getMessage()));
    }
  }

  /// Replays the steps that were read from `file`, and prints their diagram. Returns whether they
  /// reach a violation. If the last state has none, the diagram ends in the first state that has.
  boolean replay(Path file, StepsFile saved) {
    var schedule = saved.steps();
    var subject = target.subject();
    subject.reset();
    int first = -1;
    Optional<String> earlier = Optional.empty();
    for (int i = 0; i < schedule.size(); i++) {
      if (earlier.isEmpty()) {
        earlier = violation(subject);
        first = i;
      }
      try {
        subject.take(subject.require(schedule, i));
      } catch (IllegalArgumentException e) {
        var step = schedule.get(i);
        var taken = schedule.subList(0, i);
        var cause = target.correctionAt(step, taken, saved.head().revision());
        if (cause.isPresent()) {
          draw("the next step is impossible", taken);
          throw new UserError("%s: step %s: %s".formatted(file, i + 1, cause.get()), e);
        }
        var advice =
            FaultyTarget.fault(List.of(step))
                .filter(it -> !faults.contains(it))
                .map(it -> "the step needs --network " + it);
        throw new UserError(
            "%s: %s; %s".formatted(file, e.getMessage(), advice.orElse(saved.advice())), e);
      }
    }
    var violated = violation(subject);
    if (violated.isEmpty() && earlier.isPresent()) {
      draw(earlier.get(), schedule.subList(0, first));
      return true;
    }
    draw(violated.orElse("no violation"), schedule);
    if (violated.isEmpty()) {
      target
          .lastCorrection(schedule, saved.head().revision())
          .ifPresent(it -> command.note(Plain.of(file + ": " + it)));
    }
    return violated.isPresent();
  }

  private Optional<String> violation(Subject subject) {
    return subject.violated().stream().filter(it -> !target.reachesGoal(it)).findFirst();
  }

  private void draw(String outcome, List<String> schedule) {
    var trace = target.view(outcome, Causes.UNKNOWN, schedule);
    new FormatOptions().print(paper -> trace.diagram(paper, command.detail()), command.out());
  }
}
