package tern.engine.fuzz;

import java.util.Arrays;
import java.util.BitSet;
import java.util.SplittableRandom;
import tern.checker.engine.Strategy;
import tern.engine.reflect.HashMixer;
import tern.engine.system.Subject;
import tern.engine.system.Subject.Choice;

/// Chooses the next step of a random walk: the enabled step with the highest random priority. No
/// single way of assigning priorities finds every bug, so each walk uses one of these two, chosen
/// at random:
///
/// - PCT (Burckhardt et al., 2010): each channel and each local event has a priority. At a few
///   random points of the walk, the highest priority becomes the lowest.
/// - POS (Yuan et al., 2018): each event has a priority, which is drawn again whenever the event's
///   node takes a step.
///
/// Each walk also draws how rarely it takes optional steps, such as faults, because a uniform
/// choice would spend the whole fault budget early. One walk in three postpones some actions for as
/// long as possible, as in swarm testing (Groce et al., 2012). Without this, if ten nodes could
/// each abort, nearly every walk would contain an abort.
///
/// The strategies for partitions and slow nodes use [PhasedScheduler] instead, and so do most walks
/// of a system with timers, unless they [run out of steps][#end]. The uniform strategy uses
/// neither.
final class Scheduler {
  /// The value of `changePoints` in a walk that uses POS rather than PCT.
  private static final int POS = -1;

  /// The values from which each walk draws `changePoints`.
  private static final int[] CHANGE_POINTS = {POS, POS, 0, 1, 2, 4, 7};

  /// The bound below which each walk draws `rarity`.
  private static final int RARITIES = 6;

  /// The denominator of [#phasedWalks].
  private static final int WALKS = 16;

  /// The `RARITIES` of a walk that follows one that has run out of steps.
  private static final int RARITIES_IF_SHORT = 2;

  /// One in this many of those walks is scheduled as any other.
  private static final int ORDINARY_ODDS_IF_SHORT = 16;

  /// The steps that are added to `meanLength`, so that short walks do not change at every step.
  private static final int LENGTH_MARGIN = 10;

  /// One in this many walks postpones actions, and such a walk postpones one in this many actions.
  private static final int SWARM_ODDS = 3;

  /// The value of `swarmSeed` in a walk that postpones no action.
  private static final long NO_SWARM = 0;

  /// The element of `drawnInWalk` for a priority that must be drawn again. Walks are numbered from
  /// 1.
  private static final long NOT_DRAWN = 0;

  /// The number of recent walks that determine `meanLength`, roughly.
  private static final int SMOOTHING = 20;

  private final SplittableRandom random;

  /// The priorities, by [Choice#key] under POS and by [Choice#strand] under PCT.
  private double[] priorities = new double[0];

  /// For each element of `priorities`, the number of the walk during which that priority was chosen
  /// at random. A priority from an earlier walk is replaced by a new one before use.
  private long[] drawnInWalk = new long[0];

  private long walkNumber;

  /// The expected number of points at which PCT lowers a priority in this walk, or [#POS].
  private int changePoints;

  /// The number of times that the priority of an optional step, which is below 1, is squared.
  private int rarity;

  private int stepsTaken;

  /// A random value that selects the actions postponed in this walk, or [#NO_SWARM].
  private long swarmSeed;

  /// A moving average of the lengths of the walks, which begins with a guess.
  private double meanLength = 30;

  private final PhasedScheduler phases;

  private final boolean hasTimers;

  /// The strategy of the current walk.
  private Strategy strategy = Strategy.GUIDED;

  private boolean inPhases;

  /// Whether the next walk uses POS, because the last one has run out of steps.
  private boolean isShort;

  /// Creates a scheduler for walks of up to `steps` steps.
  Scheduler(SplittableRandom random, boolean hasTimers, int steps) {
    this.random = random;
    this.phases = new PhasedScheduler(random, steps);
    this.hasTimers = hasTimers;
  }

  /// Draws the length at which a walk of `taken` steps so far enters its calm phase. It is `limit`
  /// for half of the walks, and mostly small for the others, as later steps may undo a defect.
  int calmAfter(int taken, int limit) {
    if (taken >= limit || random.nextBoolean()) {
      return limit;
    }
    // The logarithm of 1 plus the further steps is uniformly distributed.
    int furtherSteps = (int) Math.pow(limit - taken + 1.0, random.nextDouble()) - 1;
    return taken + furtherSteps;
  }

  /// Notes the end of a walk. Phases suit endless walks, so POS takes over most walks of a
  /// simulation that runs out of steps.
  void end(Subject subject) {
    boolean mayChoose = phasedWalks() > 0 && phasedWalks() < WALKS;
    isShort = mayChoose && subject.steps() == 0 && random.nextInt(ORDINARY_ODDS_IF_SHORT) > 0;
  }

  /// Returns the number of walks out of [#WALKS] that use `phases`.
  private int phasedWalks() {
    if (strategy == Strategy.PARTITIONS || strategy == Strategy.SLOW_NODES) {
      return WALKS;
    }
    return hasTimers ? WALKS - 1 : 0;
  }

  /// Whether the next walk will be scheduled as one that runs out of steps, once [#end] has run.
  boolean isShort() {
    return isShort;
  }

  /// Starts a new walk, and draws its scheduling parameters.
  void begin(Strategy ofWalk) {
    strategy = ofWalk;
    inPhases = !isShort && phasedWalks() > 0 && random.nextInt(WALKS) < phasedWalks();
    if (inPhases) {
      phases.begin(strategy);
      return;
    }
    meanLength += (stepsTaken - meanLength) / SMOOTHING;
    stepsTaken = 0;
    walkNumber++;
    changePoints = isShort ? POS : CHANGE_POINTS[random.nextInt(CHANGE_POINTS.length)];
    rarity = random.nextInt(isShort ? RARITIES_IF_SHORT : RARITIES);
    swarmSeed = random.nextInt(SWARM_ODDS) == 0 ? random.nextLong() : NO_SWARM;
  }

  /// Returns the index of the next step to take, or [Subject#NO_STEP] if every enabled step is in
  /// `barred`.
  int pick(Subject subject, BitSet barred) {
    if (strategy == Strategy.UNIFORM) {
      return pickUniformly(subject, barred);
    } else if (inPhases) {
      return phases.pick(subject, barred);
    }
    stepsTaken++;
    int best = highest(subject, barred);
    if (best == Subject.NO_STEP) {
      return best;
    }
    if (changePoints == POS) {
      redrawStepsOf(subject.choice(best).node(), subject, barred);
    } else if (random.nextDouble(meanLength + LENGTH_MARGIN) < changePoints) {
      priorities[subject.choice(best).strand()] = -1 - stepsTaken; // below every other priority
      best = highest(subject, barred);
    }
    return best;
  }

  private int pickUniformly(Subject subject, BitSet barred) {
    int allowed = subject.steps() - barred.cardinality();
    if (allowed == 0) {
      return Subject.NO_STEP;
    }
    int step = barred.nextClearBit(0);
    for (int skipped = random.nextInt(allowed); skipped > 0; skipped--) {
      step = barred.nextClearBit(step + 1);
    }
    return step;
  }

  private void redrawStepsOf(int node, Subject subject, BitSet barred) {
    for (int step = 0; step < subject.steps(); step++) {
      if (!barred.get(step) && subject.choice(step).node() == node) {
        drawnInWalk[subject.choice(step).key()] = NOT_DRAWN;
      }
    }
  }

  private int highest(Subject subject, BitSet barred) {
    int best = Subject.NO_STEP;
    double top = Double.NEGATIVE_INFINITY;
    for (int step = barred.nextClearBit(0);
        step < subject.steps();
        step = barred.nextClearBit(step + 1)) {
      double priority = priority(subject.choice(step));
      if (priority > top || (priority == top && random.nextBoolean())) {
        top = priority;
        best = step;
      }
    }
    return best;
  }

  private double priority(Choice choice) {
    int slot = changePoints == POS ? choice.key() : choice.strand();
    if (slot >= drawnInWalk.length) {
      drawnInWalk = Arrays.copyOf(drawnInWalk, 2 * slot + 1);
      priorities = Arrays.copyOf(priorities, drawnInWalk.length);
    }
    if (drawnInWalk[slot] != walkNumber) {
      double priority = random.nextDouble();
      for (int i = 0; i < rarity && !choice.owed(); i++) {
        priority *= priority;
      }
      drawnInWalk[slot] = walkNumber;
      boolean postponed =
          swarmSeed != NO_SWARM
              && HashMixer.mix(swarmSeed, choice.action().hashCode()) % SWARM_ODDS == 0;
      // Priorities lie between 0 and 1, so a postponed step comes after all others.
      priorities[slot] = postponed ? priority - 1 : priority;
    }
    return priorities[slot];
  }
}
