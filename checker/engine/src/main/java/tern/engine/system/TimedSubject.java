package tern.engine.system;

import java.util.List;
import java.util.random.RandomGenerator;

/// A subject in simulated time, which marks its timers and faults in [Choice#kind]. It has no
/// snapshots.
///
/// Besides its listed [#steps], it has steps with too many variants to list: a [#seeding], a
/// [wait][#waiting] and the [#calm] phase. These methods return the index of such a step, or
/// [#NO_STEP], and [#find] knows its name. Only `ScheduledWalks` asks whether a subject is timed.
public interface TimedSubject extends Subject {
  /// Returns a step that gives a new walk random numbers of its own, if the system uses any.
  int seeding(RandomGenerator random);

  /// Makes [#seeding] independent of the walks so far.
  void forgetSeeding();

  /// Whether the walk began without a [#seeding], but has turned out to use random numbers.
  boolean lacksSeeding();

  /// Returns the names of listed steps with which some walks should begin, after any seeding,
  /// because they have their full effect only there and together.
  List<String> opening(RandomGenerator random, boolean lastWalkRanOut);

  /// Now and then returns a step that lets a random time pass.
  int waiting(RandomGenerator random, boolean lastWalkRanOut);

  /// Returns a step that ends the walk with a calm phase, in which only fair steps are taken.
  int calm();

  /// Whether the current walk must not choose a step, although a replay may take it.
  boolean isAvoided(int step);
}
