package tern.checker.run;

/// The cluster has done what ends a run: a process has aborted, or nothing moves any more.
final class RunFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  RunFailure(String message) {
    super(message);
  }
}
