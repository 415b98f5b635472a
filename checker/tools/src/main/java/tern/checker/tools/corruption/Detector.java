package tern.checker.tools.corruption;

import static java.util.stream.Collectors.toMap;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.checker.ceph.model.Manifest.Protocol;
import tern.checker.ceph.model.ModelFile;
import tern.checker.ceph.reduce.KernelViolation;
import tern.kernel.Assertion;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;

/// Finds the properties and assertions that detect a wrong value in a state component. It puts a
/// wrong value into a reachable state, and looks for a violation in that state and during a random
/// walk from it.
///
/// The models run with all repairs, under which every property holds, so any violation is caused by
/// the wrong value.
public record Detector(List<StateSamples> samples) {
  /// The names of small models, chosen so that every state component occurs in at least one of
  /// them.
  public static final List<String> MODELS =
      List.of(
          "back-recovers",
          "bystander",
          "client-back",
          "client-blacklisted",
          "client-dies",
          "client-far-recovers",
          "client-gather-recovers",
          "client-gone",
          "client-unmounts",
          "client-near-recovers",
          "client-recovers",
          "client-release-gather",
          "client-replica",
          "client-stops",
          "clients-gather",
          "empty-stops",
          "exporter-dies",
          "exporter-recovers",
          "handover",
          "importer-dies",
          "killpoints",
          "lookup",
          "queue-cleared",
          "readonly",
          "remote-pin",
          "remote-pin-fails",
          "remote-pin-stops",
          "restarts-twice",
          "session-race",
          "split-drained",
          "split-resized");

  /// The number of successful mutations after which `tern coverage --state` moves on from a state
  /// component. A mutation is successful if it violates a property or assertion that no earlier
  /// mutation of that component violated.
  public static final int ENOUGH = 3;

  private static final int TRIES = 400;
  private static final int LOW_ENVIRONMENT_PERCENT = 5;
  private static final int HIGH_ENVIRONMENT_PERCENT = 25;
  private static final int MAX_WALK_STEPS = 150;

  /// Returns a detector that mutates states sampled from these models. The sampling is
  /// deterministic.
  public static Detector in(List<ModelFile> models) {
    return new Detector(
        models.parallelStream().map(file -> StateSamples.of(file.model(Protocol.SOUND))).toList());
  }

  /// Returns, for each of these state components, the properties and assertions that fail when it
  /// is given a wrong value. Only a limited number of wrong values is tried, so the sets may be
  /// incomplete.
  ///
  /// @param enough the number of successful mutations after which the search moves on to the next
  ///   component. A mutation is successful if it violates a property or assertion that no earlier
  ///   mutation of that component violated
  public Map<String, SortedSet<String>> of(SortedSet<String> components, int enough) {
    return of(components, enough, TRIES);
  }

  /// Returns, for each of these state components, the properties and assertions that fail when it
  /// is given a wrong value. Tries at most `tries` wrong values for each component.
  Map<String, SortedSet<String>> of(SortedSet<String> components, int enough, int tries) {
    return components.parallelStream()
        .collect(toMap(it -> it, it -> detect(it, enough, tries), (one, _) -> one, TreeMap::new));
  }

  private SortedSet<String> detect(String component, int enough, int tries) {
    var detections = new TreeSet<String>();
    var mutants = new Mutants(component, samples);
    var random = new Random(component.hashCode());
    int successes = 0;
    for (int number = 0; number < tries && successes < enough; number++) {
      var mutant = mutants.draw(random);
      if (mutant != null
          && detections.addAll(detectInWalk(random, mutant.model(), mutant.cluster()))) {
        successes++;
      }
    }
    return detections;
  }

  /// Walks at random from a mutated state, and returns the first properties or assertions that
  /// fail.
  private static List<String> detectInWalk(Random random, Model model, Cluster mutant) {
    try {
      int environmentPercent =
          random.nextBoolean() ? LOW_ENVIRONMENT_PERCENT : HIGH_ENVIRONMENT_PERCENT;
      var cluster = mutant;
      for (int number = 0; number < MAX_WALK_STEPS; number++) {
        var failed = number == 0 ? violated(model, cluster) : failures(model, cluster);
        if (!failed.isEmpty()) {
          return failed;
        }
        var step = randomStep(random, environmentPercent, model, cluster);
        if (step == null) {
          return List.of();
        }
        cluster = step.next();
      }
      return List.of();
    } catch (RuntimeException _) {
      return List.of(); // an exception does not count as a detection
    }
  }

  private static List<String> violated(Model model, Cluster cluster) {
    return Invariants.violated(model, cluster).map(Property::name).toJavaList();
  }

  /// Returns the assertions that have failed in a state, or else the invariants that it violates.
  private static List<String> failures(Model model, Cluster cluster) {
    if (cluster.isAlive()) {
      return violated(model, cluster);
    }
    return KernelViolation.deaths(cluster).stream().map(Assertion::toString).toList();
  }

  /// Returns a random enabled step, or null if no step is enabled.
  ///
  /// @param environmentPercent the probability, in percent, of choosing an environment step, such
  ///   as a failure, when a protocol step is also enabled
  private static Cluster.@Nullable Step randomStep(
      Random random, int environmentPercent, Model model, Cluster cluster) {
    var byFairness = cluster.steps(model).partition(step -> cluster.isOwed(step.event()));
    var protocol = byFairness._1;
    var environment = byFairness._2;
    boolean isEnvironment = !environment.isEmpty() && random.nextInt(100) < environmentPercent;
    var choices = protocol.isEmpty() || isEnvironment ? environment : protocol;
    return choices.isEmpty() ? null : choices.get(random.nextInt(choices.size()));
  }
}
