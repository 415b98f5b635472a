package tern.testing;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/// Prints the [TestSeed] after a JUnit test has failed.
public final class SeedWatcher implements TestWatcher {
  @Override
  public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
    if (cause != null) {
      TestSeed.explain(context.getRequiredTestMethod().getName(), cause);
    }
  }
}
