package tern.engine.shrink;

import java.util.List;

/// A violation that the fuzzer found, with its schedule shrunk to fewer steps.
///
/// @param name the name of the violated property or of the failure. The name of an exception has
///   its origin only if an exception of the same class from another place was found earlier.
/// @param raw the original walk that found the violation
/// @param cause the change to the protocol, such as a repair, that prevents the violation; see
///   [Causes]
/// @param shortest whether a search has proved that no shorter schedule exists
public record ShrunkViolation(
    String name, RawViolation raw, String cause, List<String> schedule, boolean shortest) {}
