package tern.engine.store;

/// The heap usage of one data structure of an exploration.
///
/// @param part the name of the data structure
/// @param entries the number of its entries
/// @param bytes the size of its tables: exact for primitive arrays, otherwise computed from the
///   object layout. Node values, messages and events share much structure and are not counted.
public record Footprint(String part, long entries, long bytes) {}
