package tern.jqwik;

/// Tells whether jqwik is running a property. Outside one, it never closes a store.
final class CurrentProperty {
  private static final String RUNNER = "net.jqwik.engine.execution.PropertyMethodExecutor";

  /// The method of the runner that reports a property once its stores are closed. It draws a sample
  /// of `flatMap` again.
  private static final String REPORT = "reportResult";

  private CurrentProperty() {}

  static boolean exists() {
    return StackWalker.getInstance()
        .walk(calls -> calls.filter(it -> it.getClassName().equals(RUNNER)).findFirst())
        .filter(it -> !it.getMethodName().equals(REPORT))
        .isPresent();
  }
}
