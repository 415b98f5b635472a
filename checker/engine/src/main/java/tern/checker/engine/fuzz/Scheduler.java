package tern.checker.engine.fuzz;

import java.util.Arrays;
import java.util.BitSet;
import java.util.SplittableRandom;
import tern.checker.engine.Strategy;
import tern.checker.engine.Subject;
import tern.checker.engine.Subject.Choice;
import tern.checker.engine.reflect.Hashes;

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
/// of a system with timers.
public final class Scheduler {
  private static final int POS = -1;
  private static final int[] CHANGES = {POS, POS, 0, 1, 2, 4, 7};
  private static final int RARITIES = 6;
  private static final int WALKS = 16;

  private final SplittableRandom random;
  private double[] priorities = new double[0];

  /// For each element of `priorities`, the number of the walk during which that priority was chosen
  /// at random. A priority from an earlier walk is replaced by a new one before use.
  private long[] drawn = new long[0];

  private long walk;
  private int changes;
  private int rarity;
  private int length;

  /// A random value that selects the actions postponed in this walk, or 0 to postpone none.
  private long swarm;

  private double meanLength = 30;

  private final PhasedScheduler phases;

  /// The number of walks out of [#WALKS] that use `phases`.
  private final int phased;

  private boolean inPhases;

  /// Creates a scheduler for a subject, and for any strategy but the uniform one.
  ///
  /// @param steps the maximum length of a walk
  public Scheduler(SplittableRandom random, Subject subject, Strategy strategy, int steps) {
    this.random = random;
    this.phases = new PhasedScheduler(random, strategy, steps);
    boolean always = strategy == Strategy.PARTITIONS || strategy == Strategy.SLOW_NODES;
    this.phased = always ? WALKS : subject.hasTimers() ? WALKS - 1 : 0;
  }

  /// Draws the length at which a walk of `taken` steps so far enters its calm phase. It is `limit`
  /// for half of the walks, and mostly small for the others, as later steps may undo a defect.
  public int calmAfter(int taken, int limit) {
    return taken >= limit || random.nextBoolean()
        ? limit
        : taken + (int) Math.pow(limit - taken + 1.0, random.nextDouble()) - 1;
  }

  /// Starts a new walk, and draws its scheduling parameters.
  public void begin() {
    inPhases = phased > 0 && random.nextInt(WALKS) < phased;
    if (inPhases) {
      phases.begin();
      return;
    }
    meanLength += (length - meanLength) / 20;
    length = 0;
    walk++;
    changes = CHANGES[random.nextInt(CHANGES.length)];
    rarity = random.nextInt(RARITIES);
    swarm = random.nextInt(3) == 0 ? random.nextLong() : 0;
  }

  /// Returns the index of the next step to take, or -1 if every enabled step is in `barred`.
  public int pick(Subject subject, BitSet barred) {
    if (inPhases) {
      return phases.pick(subject, barred);
    }
    length++;
    int best = highest(subject, barred);
    if (best >= 0 && changes == POS) {
      for (int step = 0; step < subject.steps(); step++) {
        if (!barred.get(step) && subject.choice(step).node() == subject.choice(best).node()) {
          drawn[subject.choice(step).key()] = 0;
        }
      }
    } else if (best >= 0 && random.nextDouble(meanLength + 10) < changes) {
      priorities[subject.choice(best).strand()] = -1 - length;
      best = highest(subject, barred);
    }
    return best;
  }

  private int highest(Subject subject, BitSet barred) {
    int best = -1;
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
    int slot = changes == POS ? choice.key() : choice.strand();
    if (slot >= drawn.length) {
      drawn = Arrays.copyOf(drawn, 2 * slot + 1);
      priorities = Arrays.copyOf(priorities, drawn.length);
    }
    if (drawn[slot] != walk) {
      double priority = random.nextDouble();
      for (int i = 0; i < rarity && !choice.owed(); i++) {
        priority *= priority;
      }
      drawn[slot] = walk;
      boolean putOff = swarm != 0 && Hashes.mix(swarm, choice.action().hashCode()) % 3 == 0;
      priorities[slot] = putOff ? priority - 1 : priority;
    }
    return priorities[slot];
  }
}
