package tern.checker.check;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.model.Manifest.Expected;
import tern.checker.model.SpecProperties;
import tern.kernel.cluster.Model;
import tern.tla.config.Config;

/// One model under one protocol: what is to be checked.
///
/// @param model its name
/// @param protocol `seed`, `sound`, or the seed with some repairs
/// @param words the words of a command line that choose it
/// @param sound whether everything is supposed to hold
/// @param spec the directory of the spec
/// @param config the model for the spec
/// @param kernel the model for the kernel
/// @param reaches the actions that must be taken and the situations that must be found
/// @param large whether it is too large for the spec, so that the kernel alone is explored
/// @param properties what the model names that only TLC can check
/// @param expected what the manifest says of it; null if it says nothing or the bounds are others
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
  /// The assumed size of a model that the manifest does not know.
  private static final long USUAL_STATES = 5_000;

  /// TLC's start and parsing cost about as much as comparing this many states.
  private static final long START_STATES = 500;

  /// About how many times faster the kernel is explored than compared with the spec.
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
