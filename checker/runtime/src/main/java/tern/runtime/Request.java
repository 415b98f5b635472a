package tern.runtime;

/// An operation, with what the host needs to answer it.
///
/// @param from who asks
/// @param id which of their requests it is
/// @param operation what they ask for
public record Request(String from, long id, Operation operation) {}
