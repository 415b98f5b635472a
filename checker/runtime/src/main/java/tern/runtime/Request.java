package tern.runtime;

/// A user's operation, with the return address that the host needs to answer it.
///
/// @param from the requester's name
/// @param id identifies the request among those of the same requester
/// @param operation the requested operation
public record Request(String from, long id, Operation operation) {}
