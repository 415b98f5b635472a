package tern.checker.lab.relay;

/// The direction from one process to another, over any number of connections.
public record Link(String from, String to) {
  Link reversed() {
    return new Link(to, from);
  }

  @Override
  public String toString() {
    return from + " -> " + to;
  }
}
