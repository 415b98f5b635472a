package tern.checker.engine.fuzz;

import java.util.List;

/// A random walk that ends in a violation, before shrinking.
///
/// @param name the name of the violated property or of the failure
/// @param events the campaign's event count at the time, estimated as the finding thread's count
///   times the number of threads
public record Hit(String name, List<String> schedule, long events) {}
