package tern.checker.cli.verify;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tern.checker.binding.FuzzTarget;
import tern.checker.binding.TraceView;
import tern.checker.ceph.CephBinding;
import tern.checker.ceph.fuzz.FaultyTarget;
import tern.checker.ceph.verdict.Bounds;
import tern.checker.cli.command.StepsFile;
import tern.checker.cli.html.BuiltPage;
import tern.checker.cli.html.PageHint;
import tern.checker.cli.verify.ViolationFiles.TraceText;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Subject;
import tern.checker.engine.Text;
import tern.checker.engine.Warning;
import tern.checker.engine.fuzz.Campaign;
import tern.checker.engine.fuzz.CampaignSettings;
import tern.checker.engine.fuzz.CorpusDirectory;
import tern.checker.engine.fuzz.RawViolation;
import tern.checker.engine.fuzz.ShrunkViolation;
import tern.checker.engine.fuzz.Triage;
import tern.checker.engine.fuzz.UnrepeatedViolation;
import tern.checker.engine.usercode.HangException;
import tern.checker.engine.usercode.ThrowSite;
import tern.checker.engine.usercode.Watchdog;
import tern.checker.value.SpecState;
import tern.harness.Fault;
import tern.harness.Plain;
import tern.tla.support.Cleanup;
import tern.tla.support.OutputFile;

/// A run of `tern fuzz` on one model or class. It shrinks and reports each violation as soon as the
/// campaign finds it, and ends with a summary.
final class FuzzRun {
  private final FuzzTask task;
  private final FuzzTarget target;
  private final FuzzCommand command;
  private final FuzzOptions options;
  private final CampaignSettings settings;
  private final Campaign campaign;
  private final Triage triage;
  private final FuzzReport report;
  private final DerivedFiles derivedFiles;
  private final BooleanSupplier outOfTime;

  /// Whether the campaign runs in this process, rather than on Spark.
  private final boolean isLocal;

  /// The reported violations, which the handler of an interrupt also reads.
  private final Map<ShrunkViolation, TraceView> traces =
      Collections.synchronizedMap(new LinkedHashMap<>());

  private final Map<ShrunkViolation, Path> traceFiles = new HashMap<>();

  /// The number of the campaign's notes that have been printed.
  private int shownNotes;

  /// The error of a spec in its only initial state, or null.
  private @Nullable InvalidProtocolException errorAtStart;

  /// Sets up the campaign, prints the report's heading and starts the clock.
  ///
  /// @param target the task's [target][FuzzTask#newTarget]
  FuzzRun(FuzzTask task, FuzzTarget target, CampaignSettings requested, FuzzCommand command) {
    this.task = task;
    this.target = target;
    this.command = command;
    this.options = command.options;
    var corpus =
        options.corpus(task.binding().name(), target.corpusKeys()).map(CorpusDirectory::ofSettings);
    var workers = command.spark.wanted() ? command.spark.workers(task) : null;
    this.isLocal = workers == null;
    this.settings = workers == null ? requested : options.spread(requested, workers.count());
    var subject = new Watchdog(settings.time()).call(this::createSubject);
    this.campaign = new Campaign(subject, settings, corpus.orElse(null), workers);
    this.triage = target.triage();
    this.report = new FuzzReport(task.binding(), settings, command.output(), campaign::events);
    this.derivedFiles = new DerivedFiles(target, options.output(), report::note);
    this.outOfTime = settings.clock();
  }

  private Subject createSubject() {
    try {
      return target.subject();
    } catch (InvalidProtocolException e) {
      if (!target.tolerateErrors()) {
        throw e;
      }
      errorAtStart = e;
      return target.subject();
    }
  }

  /// Runs the fuzzer and prints its report. Returns whether it found a violation, or a state that
  /// satisfies the user's predicate.
  ///
  /// @param log the file for the longest walk, or null
  boolean run(@Nullable Path log) {
    var warnings = new ArrayList<>(runCampaign());
    campaign.warning().ifPresent(warnings::addFirst);
    report.stopClock();
    showNewNotes();
    boolean found = finishReport(warnings);
    if (log != null) {
      OutputFile.write(log, target.log(campaign.longest(), log));
    }
    derivedFiles.writeQueuedPages();
    if (!traces.isEmpty() && printsDiagrams() && target.hasPageForEveryTrace()) {
      PageHint.printRerun(command.spec, "--random-seed", String.valueOf(settings.seed()));
    }
    return found;
  }

  /// Returns the trace of the first violation that the run has found, if any.
  Optional<TraceView> firstTrace() {
    return traces.values().stream().findFirst();
  }

  private boolean printsDiagrams() {
    return options.output().isEmpty() && !options.wantsPage() && !command.json;
  }

  /// Runs the campaign to its end, and returns the warnings for the report.
  private List<Warning> runCampaign() {
    Cleanup.onInterrupt(this::unpublishedLines);
    try {
      if (errorAtStart != null) {
        return afterError(errorAtStart, Optional.of(List.of()));
      }
      campaign.run(violations -> {
        showNewNotes();
        examine(violations);
        report.show(() -> traces.size() + " found, " + target.progress(campaign));
        return isDone() || (isLocal && target.isExhausted());
      });
      return target.warnings(campaign, /* hasViolation= */ !traces.isEmpty());
    } catch (HangException e) {
      if (traces.isEmpty()) {
        throw e;
      }
      return List.of(Warning.lasting(String.valueOf(e.getMessage())));
    } catch (InvalidProtocolException e) {
      if (!target.tolerateErrors()) {
        throw e;
      }
      return afterError(e, campaign.failedWalk());
    } finally {
      Cleanup.onInterrupt(() -> ""); // an interrupt has nothing more to report
    }
  }

  /// Publishes the violations beside an error of a spec, and the error's trace. Returns the error
  /// as a warning, or throws it if nothing is violated.
  private List<Warning> afterError(InvalidProtocolException error, Optional<List<String>> walk) {
    examine(campaign.unfinished());
    walk.ifPresent(steps -> {
      examine(campaign.violationsAround(steps));
      target.errorTrace(steps).ifPresent(this::publishError);
    });
    if (traces.isEmpty() && campaign.unrepeated().isEmpty()) {
      throw error;
    }
    return List.of(
        Warning.lasting(
            "the run has ended with an error: " + Plain.of(String.valueOf(error.getMessage()))));
  }

  private void publishError(TraceView trace) {
    var text = new TraceText(".ndjson", file -> trace.storedIn(file).ndjson());
    var _ =
        report.publish(
            "an error", target.fileName() + " error", trace::diagram, text, trace::steps);
  }

  private void showNewNotes() {
    var notes = campaign.notes();
    notes.subList(shownNotes, notes.size()).forEach(report::note);
    shownNotes = notes.size();
  }

  /// Saves the new violations of one round, and then shrinks and publishes them.
  private void examine(List<RawViolation> violations) {
    violations.forEach(it -> report.see(it.name()));
    var wanted =
        violations.stream()
            .filter(raw -> !target.reachesGoal(raw.name()) && isWanted(raw.name(), outOfTime))
            .toList();
    wanted.stream()
        .filter(raw -> !isReported(raw.name()))
        .limit(options.untilFirst() ? 1 : Long.MAX_VALUE)
        .forEach(this::keepUnshrunk);
    for (var raw : wanted) {
      if (!isDone() && isWanted(raw.name(), outOfTime)) {
        announce(raw);
        campaign.examine(raw, triage).ifPresent(this::publish);
      }
    }
  }

  /// Names the first violation of a property, since shrinking may take seconds.
  private void announce(RawViolation raw) {
    if (!isReported(raw.name()) && raw.schedule().size() > 1) {
      report.note(
          "Met %s after %s; shrinking the trace ..."
              .formatted(ThrowSite.without(raw.name()), Text.count(raw.schedule().size(), "step")));
    }
  }

  /// Whether a trace that the fuzzer has just found should be shrunk and reported. If the user gave
  /// a predicate to search for, only traces that reach it qualify. Otherwise every violation
  /// qualifies until the run is `ending`, and after that only the first violation of each property.
  ///
  /// @param name the violated property, or the predicate that was searched for
  private boolean isWanted(String name, BooleanSupplier ending) {
    return task.seeksViolations()
        ? !ending.getAsBoolean() || !isReported(name)
        : name.equals(task.predicate());
  }

  /// Whether a violation of this name has been reported already.
  private boolean isReported(String name) {
    return List.copyOf(traces.keySet()).stream().anyMatch(it -> it.raw().name().equals(name));
  }

  /// Whether the run needs only one result, and has it.
  private boolean isDone() {
    return (!task.seeksViolations() || options.untilFirst()) && !traces.isEmpty();
  }

  /// Returns a line for each violation that has been found, but not yet shrunk and printed.
  private String unpublishedLines() {
    var lines = new TreeMap<String, String>();
    for (var raw : campaign.unfinished()) {
      if (!target.reachesGoal(raw.name()) && isWanted(raw.name(), /* ending= */ () -> true)) {
        var line = "Found %s, not yet shrunk: %s".formatted(raw.name(), raw.schedule());
        lines.putIfAbsent(raw.name(), "\n" + Plain.of(line));
      }
    }
    return String.join("", lines.values());
  }

  /// With `--output`, saves a violation before it is shrunk, in case the run is killed meanwhile.
  private void keepUnshrunk(RawViolation raw) {
    var text =
        task.faults().isEmpty()
            ? new TraceText(".ndjson", file -> target.log(raw.schedule(), file))
            : stepsText(raw.schedule());
    report.keepUnshrunk(raw.name(), fileNameWords(raw.name(), /* cause= */ ""), text);
  }

  /// Prints or writes a violation as soon as it is found, so that a killed run loses none.
  private void publish(ShrunkViolation found) {
    var trace = target.view(found.name(), found.cause(), found.schedule());
    traces.put(found, trace);
    // The spec has no steps for network faults, so a trace file cannot hold them.
    boolean hasFault = !task.faults().isEmpty() && FaultyTarget.fault(found.schedule()).isPresent();
    var text =
        hasFault
            ? stepsText(found.schedule())
            : new TraceText(".ndjson", file -> trace.storedIn(file).ndjson());
    var words = fileNameWords(found.name(), found.cause());
    var saved = report.publish(found.raw().name(), words, trace::diagram, text, trace::steps);
    if (saved.isPresent()) {
      traceFiles.put(found, saved.get());
      derivedFiles.writeTest(saved.get(), found);
      if (target.hasPageForEveryTrace() || !hasFault) {
        derivedFiles.queuePage(saved.get(), trace);
      }
    }
    if (!BuiltPage.mayNeedBuild()) { // a build would use up the campaign's time
      derivedFiles.writeQueuedPages();
    }
  }

  private TraceText stepsText(List<String> schedule) {
    return new TraceText(StepsFile.SUFFIX, task.stepsFile(schedule)::text);
  }

  private String fileNameWords(String name, String cause) {
    return String.join(" ", target.fileName(), task.seeksViolations() ? name : "situation", cause);
  }

  /// Prints the summary of the run, and returns whether it found anything.
  private boolean finishReport(List<Warning> warnings) {
    traces.keySet().stream().sorted(target.order()).forEach(this::summarise);
    var unrepeated = campaign.unrepeated().stream().filter(it -> !isReported(it.name())).toList();
    unrepeated.forEach(this::summariseUnrepeated);
    if (task.binding() instanceof CephBinding ceph) {
      var where = "at every step of these walks";
      report.establish(
          ceph.established()
              .within(
                  new Bounds(
                      ceph.model(), task.faults(), task.faults().isEmpty() ? 0 : task.maxFaults()))
              .sampled(_ -> task.seeksViolations(), where)
              .sampledOwn(task.seeksViolations() ? ceph.own().names() : List.of(), where)
              .withVacuities(ceph.own().vacuities()));
    }
    var fields = FuzzReport.fields();
    task.faults().stream().map(Fault::toString).forEach(fields.putArray("network")::add);
    campaign.notes().forEach(fields.putArray("corpusNotes")::add);
    fields.put("corpus", campaign.corpus());
    var coverage = target.coverage(campaign, isDone());
    fields.setAll(coverage.json());
    var notes = new ArrayList<>(coverage.lines());
    if (traces.isEmpty() && unrepeated.isEmpty()) {
      var unused = target.unused(campaign);
      notes.addAll(unused.lines());
      fields.setAll(unused.json());
      campaign.walkCount().line("--steps").ifPresent(notes::add);
      fields.put("walksCutOff", campaign.walkCount().cutOff());
    }
    for (var warning : warnings) {
      notes.add(warning.sentence());
      fields.withArray("warnings").add(warning.text());
    }
    return report.finish(
        campaign.walks(), Text.format(", %,d novel states", campaign.corpus()), notes, fields);
  }

  private void summariseUnrepeated(UnrepeatedViolation found) {
    var state = Plain.of(((SpecState) found.state()).variables().toString());
    var details =
        Text.format(
            "(no trace), found at event %,d\n  A replay of the walk gave other results. Its last state was %s",
            found.events(), state);
    var fields = FuzzReport.fields().put("event", found.events()).put("shortest", false);
    fields.put("repeatable", false).put("lastState", state);
    report.add(found.name(), "", found.steps(), details, Optional.empty(), List::of, fields);
  }

  private void summarise(ShrunkViolation found) {
    var trace = Objects.requireNonNull(traces.get(found));
    var details =
        Text.format(
            "(%s), found at event %,d",
            found.shortest() ? "shortest" : "shrunk from " + found.raw().schedule().size(),
            found.raw().events());
    boolean triedRepairs =
        task.binding() instanceof CephBinding ceph && !ceph.own().names().contains(found.name());
    if (task.seeksViolations() && found.cause().isEmpty() && triedRepairs) {
      details += "\n  no single repair removes it";
    }
    var fields = FuzzReport.fields();
    fields.put("event", found.raw().events()).put("shortest", found.shortest());
    var part = target.failingPart(found.name(), found.schedule());
    part.ifPresent(it -> fields.put("failingPart", it));
    details += part.map(it -> "\n  " + Plain.of(it)).orElse("");
    report.add(
        found.name(),
        found.cause(),
        trace.length(),
        details,
        Optional.ofNullable(traceFiles.get(found)),
        trace::steps,
        fields);
  }
}
