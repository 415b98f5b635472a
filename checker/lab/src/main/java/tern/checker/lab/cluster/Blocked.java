package tern.checker.lab.cluster;

/// Signals that the cluster does not follow the plan. The message says what the plan waited for.
public final class Blocked extends RuntimeException {
  private static final long serialVersionUID = 1;

  public Blocked(String message) {
    super(message);
  }
}
