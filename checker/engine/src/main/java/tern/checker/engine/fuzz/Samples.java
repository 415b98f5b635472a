package tern.checker.engine.fuzz;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import tern.checker.engine.Limits;
import tern.checker.engine.Strategy;
import tern.checker.engine.Subject;

/// The walks of a [Campaign], one at a time, for a library of property-based tests. Each ends at
/// its first violation, or else with a calm phase if the subject has one. Not thread-safe.
public final class Samples {
  private final Subject subject;
  private final Fuzzer fuzzer;

  /// Begins a series of walks of up to `steps` steps, which depends only on the arguments.
  public Samples(Subject subject, Strategy strategy, long seed, int steps) {
    var settings =
        new CampaignSettings(
            seed, Long.MAX_VALUE, Limits.NONE.time(), /* threads= */ 1, steps, strategy);
    this.subject = subject;
    subject.forgetSeeding();
    this.fuzzer = new Fuzzer(subject, settings, settings.events(), new SplittableRandom(seed));
  }

  /// Takes a walk, leaves the subject in its last state, and returns all steps to that state.
  public List<String> next() {
    subject.tidy();
    fuzzer.walksCutOff = 0;
    return fuzzer.sample().schedule();
  }

  /// Whether the last walk has run out of steps, so that the next is scheduled to suit that.
  public boolean isShort() {
    return fuzzer.isShort();
  }

  /// Whether the limit on its steps has cut off the last walk.
  public boolean isCutOff() {
    return fuzzer.walksCutOff > 0;
  }

  /// Returns the actions that any walk has taken.
  public Set<String> actions() {
    return fuzzer.actions;
  }

  /// Returns the steps of the longest walk, without its calm phase.
  public List<String> longest() {
    return fuzzer.longest.schedule();
  }
}
