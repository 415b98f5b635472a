package tern.runtime;

import java.util.function.Consumer;

/// The services that the embedding application provides to a [Server]. Each must keep the contract
/// stated on its interface.
///
/// @param transport carries messages to and from other ranks and clients
/// @param journal stores the records that must survive a crash
/// @param storage holds the contents of directories
/// @param monitor connects to the monitor
/// @param clock provides time and waiting
/// @param requests delivers users' requests and takes the answers
/// @param warnings receives the lines of [Ready#warnings]
public record Host(
    Transport transport,
    Journal journal,
    Storage storage,
    MonitorLink monitor,
    Clock clock,
    Requests requests,
    Consumer<String> warnings) {

  /// Returns a copy with a different transport.
  public Host with(Transport other) {
    return new Host(other, journal, storage, monitor, clock, requests, warnings);
  }

  /// Returns a copy with a different journal.
  public Host with(Journal other) {
    return new Host(transport, other, storage, monitor, clock, requests, warnings);
  }

  /// Returns a copy with a different source of requests.
  public Host with(Requests other) {
    return new Host(transport, journal, storage, monitor, clock, other, warnings);
  }
}
