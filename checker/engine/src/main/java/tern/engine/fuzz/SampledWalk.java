package tern.engine.fuzz;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Strategy;
import tern.engine.explore.Limits;
import tern.engine.system.Subject;

/// A single random walk, for a library of property-based tests. It ends at its first violation, or
/// else with a calm phase if the subject has one.
///
/// @param isCutOff see [WalkCount]
/// @param actions the actions of the walk, and of any trial before it
/// @param longest the longest of these walks, without its calm phase
public record SampledWalk(
    List<String> steps, boolean isCutOff, Set<String> actions, List<String> longest) {
  private static final ScheduledWalks.Rules RULES =
      new ScheduledWalks.Rules(/* undoes= */ true, /* calmShare= */ 1);

  /// Takes a walk of up to `steps` steps, which depends only on the arguments, and leaves the
  /// subject in its last state. So only a trial of its own can show that a simulation's walks are
  /// short, or that they need random numbers.
  public static SampledWalk draw(Subject subject, Strategy strategy, long seed, int steps) {
    var settings =
        new CampaignSettings(
            seed, Long.MAX_VALUE, Limits.NONE.time(), /* threads= */ 1, steps, strategy);
    var random = new SplittableRandom(seed);
    var stepper = new Stepper(subject, settings.events(), steps, random, (name, feature) -> true);
    var kinds = new WalkKinds(stepper, settings, RULES, random);
    kinds.scheduled.forgetSeeding();
    var sample = next(stepper, kinds, steps, /* longest= */ List.of());
    return kinds.scheduled.wasTrial() ? next(stepper, kinds, steps, sample.longest) : sample;
  }

  /// Takes walks until one is not abandoned.
  private static SampledWalk next(
      Stepper stepper, WalkKinds kinds, int steps, List<String> longest) {
    stepper.subject.tidy();
    try {
      WalkStatistics walk;
      do {
        walk = kinds.walk(steps);
        longest = walk.scheduled().length > longest.size() ? walk.scheduled().schedule() : longest;
      } while (stepper.subject.hasAbandonedWalk());
      return new SampledWalk(
          stepper.prefix().schedule(), walk.isCutOff(), stepper.actions(), longest);
    } catch (InvalidProtocolException e) {
      throw e.after(Subject.written(stepper.prefix().toString()));
    }
  }
}
