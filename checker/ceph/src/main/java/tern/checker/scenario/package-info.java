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
/// Stable: the signatures of this package stay compatible in later releases.
@NullMarked
package tern.checker.scenario;

import org.jspecify.annotations.NullMarked;
