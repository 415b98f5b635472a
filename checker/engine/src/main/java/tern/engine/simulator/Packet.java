package tern.engine.simulator;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import tern.engine.report.Happening;

/// A message in flight in a `SimulatedNetwork`.
///
/// @param kind the message's kind
/// @param fingerprint the content of the message as it was sent, if this walk compares messages
/// @param due the time at which the message arrives in the calm phase
/// @param description the message as a diagram shows it, or null while the fuzzer searches
record Packet<M>(
    WalkNode from,
    WalkNode to,
    M message,
    String kind,
    long fingerprint,
    Duration due,
    Happening.@Nullable Received description) {}
