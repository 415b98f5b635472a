package tern.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tern.checker.engine.Subject;
import tern.checker.engine.Text;
import tern.checker.engine.Warning;
import tern.checker.engine.fuzz.Campaign;
import tern.checker.engine.fuzz.Causes;
import tern.checker.engine.fuzz.RawViolation;
import tern.checker.engine.fuzz.Shrinker;
import tern.checker.engine.fuzz.Triage;
import tern.checker.engine.usercode.HangException;

/// The search of one [Fuzz#run]: it runs a campaign, and shrinks and confirms each violation that
/// the campaign finds.
final class FuzzSearch<S, E> {
  // The reasons why a violation is reported as it was seen, without a replay.
  private static final String NO_MEMORY = "No memory was left to replay these steps.";
  private static final String HANG =
      "These steps were not replayed, as a call of the protocol has not returned.";

  private final Campaign campaign;
  private final Triage triage;
  private final Settings<S, E> settings;
  private final SortedMap<String, Schedule<S, E>> confirmed = new TreeMap<>();
  private final List<String> notes = new ArrayList<>();
  private final List<Warning> warnings = new ArrayList<>();

  /// The last number that the progress listener has received; negative before its first call.
  private long reportedEvents = -1;

  /// The settings of a search, apart from those of its campaign.
  ///
  /// @param seed the campaign's random seed, for an error message
  /// @param replayers creates a replayer that reports no `sometimes` property
  /// @param isGoal tells whether a violation's name only shows that a `sometimes` property is true
  /// @param untilFirst whether the search stops at the first violation
  /// @param progress receives the number of steps taken so far
  record Settings<S, E>(
      long seed,
      Supplier<Replayer<S, E>> replayers,
      Predicate<String> isGoal,
      boolean untilFirst,
      LongConsumer progress) {}

  /// The result of a search.
  ///
  /// @param notes a sentence for each event that has limited the search
  record Findings<S, E>(
      SortedMap<String, Schedule<S, E>> violations, List<String> notes, List<Warning> warnings) {}

  private FuzzSearch(Subject subject, Campaign campaign, Settings<S, E> settings) {
    this.campaign = campaign;
    this.triage = new Triage(subject, Causes.NONE, Shrinker.DEFAULT_STATES);
    this.settings = settings;
  }

  /// Runs a campaign on `subject`. If memory runs out or a call hangs, the search throws, unless it
  /// has found a violation.
  static <S, E> Findings<S, E> run(Subject subject, Campaign campaign, Settings<S, E> settings) {
    return new FuzzSearch<>(subject, campaign, settings).search();
  }

  private Findings<S, E> search() {
    try {
      runCampaign();
    } catch (OutOfMemoryError e) {
      return afterOutOfMemory(e);
    } catch (HangException e) {
      return afterHang(e);
    }
    return findings(NO_MEMORY); // a violation is left unconfirmed only if the campaign is broken
  }

  private void runCampaign() {
    campaign.run(hits -> {
      hits.forEach(this::examine);
      if (campaign.events() != reportedEvents) {
        reportedEvents = campaign.events();
        settings.progress().accept(reportedEvents);
      }
      return isDone();
    });
  }

  private Findings<S, E> afterOutOfMemory(OutOfMemoryError e) {
    if (triage.found().isEmpty()) {
      // The error must keep its type and cannot change its message, so the stack trace that a user
      // sees gets the seed through a suppressed error. No code reads that error.
      var when =
          Text.format("after %,d events, random seed %d", campaign.events(), settings.seed());
      e.addSuppressed(new Error(when));
      throw e;
    }
    notes.add("The run ended early: " + e);
    return findings(NO_MEMORY);
  }

  private Findings<S, E> afterHang(HangException e) {
    if (triage.found().isEmpty()) {
      throw e;
    }
    warnings.add(Warning.lasting(String.valueOf(e.getMessage())));
    return findings(HANG);
  }

  private boolean isDone() {
    return settings.untilFirst() && !triage.found().isEmpty();
  }

  /// Shrinks and confirms a violation, unless it is known or only a reached goal.
  private void examine(RawViolation hit) {
    if (settings.isGoal().test(hit.name()) || isDone()) {
      return;
    }
    var found = campaign.examine(hit, triage);
    if (found.isPresent() && !campaign.isBroken()) {
      var steps = found.get().schedule();
      confirmed.put(
          found.get().name(),
          campaign.watch(() -> settings.replayers().get().confirm(steps, List.of(hit))));
    }
  }

  /// Returns the confirmed violations, and the others as they were seen.
  private Findings<S, E> findings(String whyNotReplayed) {
    var violations = new TreeMap<>(confirmed);
    for (var found : triage.found()) {
      violations.putIfAbsent(
          found.name(), Replayer.asSeen(found.schedule(), List.of(found.raw()), whyNotReplayed));
    }
    return new Findings<>(
        violations,
        Stream.concat(campaign.notes().stream(), notes.stream()).toList(),
        Stream.concat(campaign.warning().stream(), warnings.stream()).toList());
  }
}
