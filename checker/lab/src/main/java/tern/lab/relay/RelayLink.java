package tern.lab.relay;

/// The direction from one process to another, over any number of connections.
public record RelayLink(String from, String to) {
  RelayLink reversed() {
    return new RelayLink(to, from);
  }

  @Override
  public String toString() {
    return from + " -> " + to;
  }
}
