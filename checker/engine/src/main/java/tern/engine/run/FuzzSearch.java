package tern.engine.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.fuzz.Campaign;
import tern.engine.shrink.RawViolation;
import tern.engine.shrink.ShrunkViolation;
import tern.engine.shrink.Triage;
import tern.engine.simulator.SimulationChecklists;
import tern.engine.system.CurrentViolations;
import tern.engine.system.Subject;
import tern.engine.system.Thrown;
import tern.engine.text.Plain;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.engine.usercode.HangException;
import tern.engine.usercode.Watchdog;
import tern.engine.verdict.Judgement;

/// One run of a `Fuzz`: it runs a campaign, and shrinks and confirms each violation that the
/// campaign finds. A hang, a full heap or an error of a `Fallible` protocol ends the run, and is
/// thrown unless there is a violation to report.
public final class FuzzSearch<S, E> {
  // The reasons why a violation is reported as it was seen, without a replay.
  private static final String NO_MEMORY = "No memory was left to replay these steps.";
  private static final String HANG =
      "These steps were not replayed, as a call of the protocol has not returned.";

  private final FuzzedProtocol<S, E> fuzzed;
  private final FuzzPlan plan;
  private final FuzzListener<S, E> listener;
  private final Campaign campaign;
  private final Triage triage;
  private final BooleanSupplier isTimeUp;

  /// The findings that the listener has received. [#unreported] reads them from any thread.
  private final List<FuzzFinding<S, E>> findings = new CopyOnWriteArrayList<>();

  private final Set<String> seen = new TreeSet<>();
  private final List<String> notes = new ArrayList<>();

  /// A warning for each violation that the run has met but does not report, by its name.
  private final Map<String, Warning> unsought = new TreeMap<>();

  /// The warnings about a failure that has ended the run.
  private final List<Warning> failures = new ArrayList<>();

  /// The error of a `Fallible` protocol that has ended the run, or null.
  private @Nullable InvalidProtocolException error;

  /// Whether the referee has rejected a finding, which ends the run.
  private boolean isOverruled;

  /// The last number that [FuzzPlan#progress] has received; negative before its first call.
  private long reportedEvents = -1;

  public FuzzSearch(FuzzedProtocol<S, E> fuzzed, FuzzPlan plan, FuzzListener<S, E> listener) {
    this.fuzzed = fuzzed;
    this.plan = plan;
    this.listener = listener;
    var settings = plan.campaignSettings();
    var subject = new Watchdog(settings.time()).call(this::createSubject);
    this.campaign = new Campaign(subject, settings, plan.corpus.get(), plan.workers);
    campaign.setObserver(plan.observer);
    this.triage = plan.triage.apply(subject);
    this.isTimeUp = settings.clock();
  }

  private Subject createSubject() {
    try {
      return fuzzed.subject();
    } catch (InvalidProtocolException e) { // the only initial state has an error
      tolerate(e);
      return fuzzed.subject();
    }
  }

  private void tolerate(InvalidProtocolException e) {
    if (!fuzzed.system.tolerateErrors()) {
      throw e;
    }
    error = e;
  }

  public FuzzOutcome<S, E> run() {
    listener.begin(this::unreported);
    if (error == null) {
      search();
    } else {
      afterError(error, Optional.of(List.of()));
    }
    var unrepeated =
        campaign.unrepeated().stream()
            .filter(it -> !isFound(it.name()) && plan.referee.confirms(it))
            .toList();
    boolean holds = findings.isEmpty() && unrepeated.isEmpty();
    var unreached =
        fuzzed.goals().stream().filter(it -> !seen.contains(it + CurrentViolations.GOAL)).toList();
    var judgement = new Judgement(!holds, warnings(holds, unreached), fuzzed.skips());
    var statistics = campaign.statistics();
    var neverHappened = fuzzed.system.takeActions(statistics.actions()).missing();
    return new FuzzOutcome<>(
        plan.seed,
        statistics,
        List.copyOf(findings),
        unrepeated,
        seen,
        unreached,
        fuzzed.unchecked(),
        holds ? neverHappened : List.of(),
        fuzzed.system.isBounded(),
        notes,
        judgement,
        campaign::longest);
  }

  private void search() {
    try {
      campaign.run(this::afterRound);
      passOnNotes();
    } catch (OutOfMemoryError e) {
      afterOutOfMemory(e);
    } catch (HangException e) {
      afterHang(e);
    } catch (InvalidProtocolException e) {
      tolerate(e);
      afterError(e, campaign.failedWalk());
    }
  }

  /// Handles the violations of a round, and returns whether the run is over.
  private boolean afterRound(List<RawViolation> violations) {
    passOnNotes();
    examine(violations);
    var statistics = campaign.statistics();
    if (statistics.events() != reportedEvents) {
      reportedEvents = statistics.events();
      plan.progress.accept(reportedEvents);
    }
    listener.afterRound(violations, statistics);
    return isDone() || plan.isOver.test(statistics);
  }

  private void passOnNotes() {
    campaign.notes().stream().skip(notes.size()).toList().forEach(this::note);
  }

  private void note(String sentence) {
    notes.add(sentence);
    listener.note(sentence);
  }

  private void afterOutOfMemory(OutOfMemoryError e) {
    if (triage.found().isEmpty()) {
      // The error must keep its type and cannot change its message, so the stack trace that a user
      // sees gets the seed through a suppressed error. No code reads that error.
      var when = Text.format("after %,d events, random seed %d", campaign.events(), plan.seed);
      e.addSuppressed(new Error(when));
      throw e;
    }
    reportAsSeen(NO_MEMORY);
    note("The run ended early: " + e);
  }

  private void afterHang(HangException e) {
    if (triage.found().isEmpty()) {
      throw e;
    }
    reportAsSeen(HANG);
    failures.add(Warning.note(String.valueOf(e.getMessage())));
  }

  /// Reports the violations beside an error, and the walk that has led to it.
  private void afterError(InvalidProtocolException e, Optional<List<String>> walk) {
    examine(campaign.unfinished());
    walk.ifPresent(steps -> {
      examine(campaign.violationsAround(steps));
      listener.failed(steps);
    });
    if (findings.isEmpty() && campaign.unrepeated().isEmpty()) {
      throw e;
    }
    var message = Plain.of(String.valueOf(e.getMessage()));
    failures.add(Warning.note("the run has ended with an error: " + message));
  }

  /// Shrinks, confirms and reports the new violations among these.
  private void examine(List<RawViolation> violations) {
    violations.forEach(it -> seen.add(it.name()));
    violations.forEach(this::warnIfUnsought);
    if (!campaign.isBroken()) {
      violations.stream()
          .filter(this::isUnreported)
          .limit(plan.untilFirst ? 1 : Long.MAX_VALUE)
          .forEach(listener::met);
    }
    for (var raw : violations) {
      // Once the time is up, no further cause of a violated property is sought.
      if (!isDone() && isWanted(raw) && !(isFound(raw.name()) && isTimeUp.getAsBoolean())) {
        examine(raw);
      }
    }
  }

  /// Keeps a warning about a violation that a search for a predicate has met. An exception is a
  /// doubt, since it may hide the states that follow. A prepared subject lists its own violations.
  private void warnIfUnsought(RawViolation raw) {
    if (raw.name().endsWith(CurrentViolations.GOAL) || isWanted(raw)) {
      return;
    }
    var remedy = "; fuzz without the predicate to see the trace";
    if (raw.exception() != null) {
      var text = "a walk threw " + Thrown.ofProtocol(raw.exception()).description();
      unsought.putIfAbsent(raw.name(), Warning.unfinished(text + remedy).lasting());
    } else if (!fuzzed.isPrepared()) {
      unsought.putIfAbsent(
          raw.name(), Warning.note("a walk violated " + raw.name() + remedy).lasting());
    }
  }

  private void examine(RawViolation raw) {
    if (!campaign.isBroken() && !isFound(raw.name())) {
      listener.shrinking(raw);
    }
    var shrunk = campaign.examine(raw, triage).orElse(null);
    if (shrunk != null && !campaign.isBroken()) {
      var seenAs = List.of(shrunk.raw());
      report(
          shrunk, campaign.watch(() -> fuzzed.plainReplayer().confirm(shrunk.schedule(), seenAs)));
    }
  }

  /// Reports the violations that a broken campaign has left unconfirmed.
  private void reportAsSeen(String why) {
    for (var it : triage.found().stream().skip(findings.size()).toList()) {
      report(it, Replayer.asSeen(it.schedule(), List.of(it.raw()), why));
    }
  }

  private void report(ShrunkViolation shrunk, ReplayedSchedule<S, E> schedule) {
    var finding = new FuzzFinding<>(shrunk, schedule);
    isOverruled = isOverruled || !plan.referee.confirms(finding);
    if (!isOverruled) {
      listener.found(finding);
      findings.add(finding);
    }
  }

  private boolean isDone() {
    return isOverruled || (plan.untilFirst && !triage.found().isEmpty());
  }

  private boolean isWanted(RawViolation raw) {
    return !raw.name().endsWith(CurrentViolations.GOAL) && plan.isReported.test(raw.name());
  }

  private boolean isFound(String name) {
    return findings.stream().anyMatch(it -> it.shrunk().raw().name().equals(name));
  }

  private boolean isUnreported(RawViolation raw) {
    return isWanted(raw) && !isFound(raw.name());
  }

  private List<RawViolation> unreported() {
    return campaign.unfinished().stream().filter(this::isUnreported).toList();
  }

  private List<Warning> warnings(boolean holds, List<String> unreached) {
    var warnings = new ArrayList<>(campaign.warning().stream().toList());
    warnings.addAll(failures);
    warnings.addAll(unsought.values());
    if (campaign.isBroken() || error != null) { // the protocol must not run again
      warnings.addAll(fuzzed.system.lastingWarnings());
    } else {
      warnings.addAll(campaign.watch(() -> endWalks(holds)));
      warnings.addAll(SimulationChecklists.doubts(fuzzed.system.takeFailures()));
      fuzzed.lackOfProperties().filter(_ -> plan.observer == null).ifPresent(warnings::add);
      FuzzedProtocol.unreached(unreached.stream().filter(plan.isReported).toList())
          .ifPresent(warnings::add);
      warnings.removeIf(it -> !holds && !it.outlastsViolation());
    }
    warnings.addAll(plan.otherWarnings.get());
    return holds ? warnings : warnings.stream().map(Warning::asNote).toList();
  }

  private List<Warning> endWalks(boolean holds) {
    if (holds) {
      fuzzed.system.requireUnchanged();
    }
    return fuzzed.warnings(campaign.summary(), holds);
  }
}
