package tern.runtime;

/// All that a [Server] needs from the world.
///
/// @param transport to other ranks and to clients
/// @param journal what survives a crash
/// @param storage the contents of directories
/// @param monitor to the monitor
/// @param clock time
/// @param requests from users
public record Host(
    Transport transport,
    Journal journal,
    Storage storage,
    MonitorLink monitor,
    Clock clock,
    Requests requests) {
  /// The same with another transport.
  public Host with(Transport other) {
    return new Host(other, journal, storage, monitor, clock, requests);
  }

  /// The same with another journal.
  public Host with(Journal other) {
    return new Host(transport, other, storage, monitor, clock, requests);
  }

  /// The same with other requests.
  public Host with(Requests other) {
    return new Host(transport, journal, storage, monitor, clock, other);
  }
}
