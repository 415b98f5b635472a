package tern.lab.cluster;

/// Signals that the cluster does not follow the plan. The message says what the plan waited for.
public final class PlanBlockedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public PlanBlockedException(String message) {
    super(message);
  }
}
