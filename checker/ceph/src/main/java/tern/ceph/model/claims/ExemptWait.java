package tern.ceph.model.claims;

/// A wait that may never end in a model, but is no hang, because real Ceph would end it.
public enum ExemptWait {
  FREEZE("a freeze that can time out"),
  DRAINS("a stop that needs more exports than allowed"),
  STANDBY("a wait for a standby when none is left"),
  CLIENT("a wait for a client to connect");

  private final String words;

  ExemptWait(String words) {
    this.words = words;
  }

  @Override
  public String toString() {
    return words;
  }
}
