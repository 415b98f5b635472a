/// A fluent API for tests that replay a trace on the kernel: given a model, when these events
/// happen, then these assertions or properties fail. `tern replay --as-test` generates such tests,
/// and you can also write them by hand.
///
/// ```java
/// Scenario.given("one")
///     .allowing(Kind.EXPORTS, 1)
///     .when(new Event.ExportDir(R0, A, R1))
///     .thenNothingIsWrong();
/// ```
///
/// Only the types that `docs/reference/library.md` lists under "Stability" are stable.
@NullMarked
package tern.checker.scenario;

import org.jspecify.annotations.NullMarked;
