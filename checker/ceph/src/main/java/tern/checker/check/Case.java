package tern.checker.check;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.model.Manifest.Expected;
import tern.checker.model.SpecProperties;
import tern.kernel.cluster.Model;
import tern.tla.config.Config;

/// The unit of work of `tern check`: one model under one protocol.
///
/// @param model the model's name
/// @param protocol `seed`, `sound`, or `seed` with some repairs
/// @param words the command-line arguments that select this case
/// @param sound whether every property is expected to hold
/// @param spec the directory of the spec
/// @param config the model as a TLC configuration
/// @param kernel the model as the kernel takes it
/// @param reaches the actions that must be taken and the reachability goals that must be reached
/// @param large whether the model is too large for TLC, so that only the kernel is explored
/// @param properties the properties that the model file names and only TLC can check
/// @param expected the results that the manifest expects; null if it has none, or if the bounds or
///   repairs were changed
public record Case(
    String model,
    String protocol,
    String words,
    boolean sound,
    Path spec,
    Config config,
    Model kernel,
    List<String> reaches,
    boolean large,
    SpecProperties properties,
    @Nullable Expected expected) {
  /// The assumed number of states of a model that is not in the manifest.
  private static final long USUAL_STATES = 5_000;

  /// TLC's start and parsing cost about as much as comparing this many states.
  private static final long START_STATES = 500;

  /// The approximate factor by which exploring the kernel is faster than comparing it with the
  /// spec.
  private static final long FASTER_ALONE = 300;

  public Case {
    reaches = List.copyOf(reaches);
  }

  /// Estimates the work of checking this case, in states compared with TLC.
  public long cost() {
    long states = expected == null ? USUAL_STATES : expected.distinct();
    return START_STATES + (large ? states / FASTER_ALONE : states);
  }

  @Override
  public String toString() {
    return model + " " + protocol;
  }
}
