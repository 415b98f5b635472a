package tern.checker.engine.fuzz;

import java.util.List;

/// A random walk that ends in a violation, before shrinking.
///
/// @param name the name of the violated property or of the failure
/// @param events an estimate of the steps that the campaign had taken when the violation was found:
///   one thread's count times the number of threads
public record Hit(String name, List<String> schedule, long events) {}
