package tern.ceph.verify.check;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.ceph.model.claims.Established;
import tern.ceph.model.file.Manifest.Expected;
import tern.ceph.model.file.SpecProperties;
import tern.ceph.verify.liveness.TraceEnding;
import tern.kernel.cluster.Model;
import tern.tla.config.Config;
import tern.tla.trace.TraceHeader;

/// The unit of work of `tern check`: one model under one protocol variant.
///
/// @param model the model's name
/// @param protocol `seed`, `sound` or `reef`, with any repairs that are added
/// @param head selects this case on a command line
/// @param sound whether every property is expected to hold
/// @param spec the directory of the spec
/// @param config the model as a TLC configuration
/// @param kernel the same model, converted for the kernel
/// @param reaches the actions that must be taken and the reachability goals that must be reached
/// @param large whether only the kernel is explored, because of the size of the model
/// @param properties the model file's additional properties, which only TLC can check
/// @param expected the results that `manifest.json` expects; null if it lists none, or if the
///   bounds or repairs were changed
public record Case(
    String model,
    String protocol,
    TraceHeader head,
    boolean sound,
    Path spec,
    Config config,
    Model kernel,
    List<String> reaches,
    boolean large,
    SpecProperties properties,
    @Nullable Expected expected) {
  /// The number of states that `cost` assumes if `manifest.json` does not record the model's size.
  private static final long USUAL_STATES = 5_000;

  /// The fixed cost of starting TLC and parsing the spec, expressed as the number of states that
  /// could be compared in the same time.
  private static final long START_STATES = 500;

  /// The approximate speed-up from skipping TLC: exploring only the kernel is this many times
  /// faster than comparing the kernel with the spec.
  private static final long FASTER_ALONE = 300;

  /// The speed-up from skipping TLC if the kernel's graph is hashed, which takes most of the time.
  private static final long FASTER_HASHED = 60;

  /// The most states of a large model that are hashed without a comparison.
  private static final long MAX_HASHED = 1_000_000;

  /// Estimates the work of checking this case. The unit is the work of comparing one state with
  /// TLC.
  public long cost() {
    long states = expected == null ? USUAL_STATES : expected.distinct();
    return START_STATES + (large ? states / (isHashed() ? FASTER_HASHED : FASTER_ALONE) : states);
  }

  /// Whether the kernel's graph is hashed even if it is not compared with the spec's.
  boolean isHashed() {
    return !large
        || (expected != null
            && !expected.graphHash().isEmpty()
            && expected.distinct() <= MAX_HASHED);
  }

  /// Whether the manifest says that TLC cannot search this case.
  boolean isBeyondTlc() {
    return expected != null && expected.isByEvaluator();
  }

  /// Returns the starting point for the verdict on this case: nothing is checked yet.
  Established established() {
    return Established.nothing(head, kernel, TraceEnding.properties(), properties);
  }

  @Override
  public String toString() {
    return model + " " + protocol;
  }
}
