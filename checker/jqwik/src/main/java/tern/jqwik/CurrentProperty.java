package tern.jqwik;

/// Tells whether jqwik is running a property. Outside one, it never closes a store.
final class CurrentProperty {
  private static final String RUNNER = "net.jqwik.engine.execution.PropertyMethodExecutor";

  private CurrentProperty() {}

  static boolean exists() {
    return StackWalker.getInstance()
        .walk(calls -> calls.anyMatch(it -> it.getClassName().equals(RUNNER)));
  }
}
