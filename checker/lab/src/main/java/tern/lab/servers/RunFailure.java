package tern.lab.servers;

/// A failure of the cluster that ends a run: a process aborted, the cluster is stuck, or it
/// diverged from the model.
final class RunFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  RunFailure(String message) {
    super(message);
  }
}
