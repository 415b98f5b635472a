package tern.checker.cli;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.bind.Binding;
import tern.checker.bind.CommandResult;
import tern.checker.bind.FuzzTarget;
import tern.checker.bind.TraceView;
import tern.checker.engine.fuzz.Campaign;
import tern.checker.engine.fuzz.Causes;
import tern.checker.engine.fuzz.CorpusDirectory;
import tern.checker.engine.fuzz.Found;
import tern.checker.engine.fuzz.Plan;
import tern.checker.fuzz.FaultyTarget;
import tern.checker.page.PageFile;
import tern.harness.Fault;
import tern.harness.OneLine;
import tern.tla.OutputFile;
import tern.tla.TextFiles;
import tern.tla.UserError;

/// A run of `tern fuzz` on one model or class.
final class FuzzRun {
  private final Binding<?, ?, ?> binding;
  private final String situation;
  private final FuzzOptions options;
  private final FuzzCommand command;
  private final FuzzTarget target;
  private final Map<Found, TraceView> traces = new LinkedHashMap<>();
  private final Map<Found, Path> files = new HashMap<>();

  /// Prepares to fuzz one model or class.
  ///
  /// @param situation a predicate on states, or an empty string for none. If there is a predicate,
  ///   the fuzzer searches for a state that satisfies it instead of for violations.
  /// @param scale the maximum number of network faults in a trace
  FuzzRun(Binding<?, ?, ?> binding, String situation, int scale, FuzzCommand command) {
    this.binding = binding;
    this.situation = situation;
    this.options = command.options;
    this.command = command;
    this.target = binding.fuzz(situation, options.faults(), scale);
  }

  /// Runs the fuzzer and prints its report. Returns whether it found a violation, or a state that
  /// satisfies the user's predicate.
  ///
  /// @param log the file for the longest walk, or null
  boolean run(Plan plan, @Nullable Path log) {
    var corpus = options.corpus(binding.name(), target.corpusKeys()).map(CorpusDirectory::new);
    var campaign = new Campaign(target.subject(), plan, corpus.orElse(null));
    var triage = target.triage();
    var report = new FuzzReport(binding, plan, command, campaign::events);
    var outOfTime = plan.clock();
    campaign.run(hits -> {
      for (var hit : hits) {
        if (!target.reachesGoal(hit.name()) && !isDone() && isWanted(hit.name(), outOfTime)) {
          triage.add(hit).ifPresent(found -> publish(found, campaign, report));
        }
      }
      report.show(() -> traces.size() + " found, " + target.progress(campaign));
      return isDone() || target.isExhausted();
    });
    report.stopClock();
    traces.keySet().stream().sorted(target.order()).forEach(found -> summarise(found, report));
    options.faults().stream().map(Fault::toString).forEach(report.json.putArray("network")::add);
    var notes = target.coverage(campaign, isDone(), report.json.put("corpus", campaign.corpus()));
    boolean found =
        report.finish(campaign.walks(), ", %,d novel states".formatted(campaign.corpus()), notes);
    writePages();
    if (log != null) {
      OutputFile.write(log, target.log(campaign.longest()));
    }
    return found;
  }

  /// Whether a trace that the fuzzer has just found should be shrunk and reported. If the user gave
  /// a predicate to search for, only traces that reach it qualify. Otherwise every violation
  /// qualifies until time runs out, and after that only the first violation of each property.
  ///
  /// @param name the violated property, or the predicate that was searched for
  private boolean isWanted(String name, BooleanSupplier outOfTime) {
    return situation.isEmpty()
        ? !outOfTime.getAsBoolean()
            || traces.keySet().stream().noneMatch(it -> it.name().equals(name))
        : name.equals(situation);
  }

  private boolean isDone() {
    return (!situation.isEmpty() || options.untilFirst()) && !traces.isEmpty();
  }

  /// Prints or writes a violation as soon as it is found, so that a killed run loses none.
  private void publish(Found found, Campaign campaign, FuzzReport report) {
    campaign.keep(found);
    var trace = target.view(found.name(), found.cause(), found.schedule());
    traces.put(found, trace);
    var file =
        isTrace(found)
            ? report.publish(fileName(found), trace::diagram, ".ndjson", trace::ndjson)
            : report.publish(
                fileName(found),
                trace::diagram,
                ".steps",
                () -> CommandResult.text(found.schedule()));
    file.ifPresent(it -> files.put(found, it));
    if (isTrace(found)) {
      options.output().ifPresent(directory -> target.writeTest(directory, fileName(found), trace));
    }
  }

  /// Whether the steps of `found` can be written as a trace file. There must be at least one step,
  /// and no step may be a network fault.
  private boolean isTrace(Found found) {
    return !found.schedule().isEmpty()
        && (options.faults().isEmpty() || FaultyTarget.fault(found.schedule()).isEmpty());
  }

  private String fileName(Found found) {
    return FuzzOptions.fileName(
        target.fileName(), situation.isEmpty() ? found.name() : "situation", found.cause());
  }

  private void summarise(Found found, FuzzReport report) {
    var trace = Objects.requireNonNull(traces.get(found));
    var details =
        "(%s), found at event %,d"
            .formatted(
                found.shortest() ? "shortest" : "shrunk from " + found.hit().schedule().size(),
                found.hit().events());
    if (situation.isEmpty() && found.cause().isEmpty() && !binding.protocol().isEmpty()) {
      details += "\n  no single repair removes it";
    }
    var json =
        report.add(
            found.name(),
            found.cause(),
            trace.length(),
            details,
            Optional.ofNullable(files.get(found)),
            trace::steps);
    json.put("event", found.hit().events()).put("shortest", found.shortest());
  }

  /// Writes an HTML page for each violation that was saved as a trace file. Call this at the end of
  /// the run, because the code that runs in the browser may have to be built first, and that build
  /// can fail.
  private void writePages() {
    try {
      traces.forEach((found, trace) -> {
        if (files.containsKey(found) && isTrace(found)) {
          OutputFile.write(
              files.get(found).resolveSibling(fileName(found) + ".html"), PageFile.of(trace));
        }
      });
    } catch (UserError e) {
      command
          .err()
          .println(
              "tern: cannot write the HTML pages: " + OneLine.of(String.valueOf(e.getMessage())));
    }
  }

  /// Replays the steps in `file`, one per line, and prints their diagram. Returns whether they end
  /// in a violation.
  boolean replay(Path file) {
    var schedule =
        TextFiles.read(file).lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    if (!schedule.isEmpty() && schedule.getFirst().startsWith("{")) {
      throw new UserError(file + " is a JSON trace, not a list of steps; use tern replay");
    }
    var subject = target.subject();
    subject.reset();
    try {
      IntStream.range(0, schedule.size()).forEach(i -> subject.take(subject.require(schedule, i)));
    } catch (IllegalArgumentException e) {
      throw new UserError(file + ": " + e.getMessage(), e);
    }
    var violated = subject.violated().stream().filter(it -> !target.reachesGoal(it)).findFirst();
    var trace = target.view(violated.orElse("no violation"), Causes.UNKNOWN, schedule);
    new FormatOptions().print(trace::diagram, command.out());
    return violated.isPresent();
  }
}
