package tern.checker.engine.fuzz;

import java.util.List;

/// A walk that ends in a violation.
///
/// @param name of the property or the failure
/// @param events how many events the campaign had made by then, counting each thread as far as the
///   one that found it
public record Hit(String name, List<String> schedule, long events) {}
