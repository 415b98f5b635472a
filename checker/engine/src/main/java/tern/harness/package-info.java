/// Model-checks and fuzzes a protocol written in Java. Implement [StateMachine], or
/// [tern.checker.engine.NodeSystem] for a faster search over nodes and channels. State each
/// requirement as a [Property], and run [Check] or [Fuzz].
///
/// Stable: programs written against this package work with every later release.
@NullMarked
package tern.harness;

import org.jspecify.annotations.NullMarked;
