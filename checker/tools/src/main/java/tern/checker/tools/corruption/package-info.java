/// Mutation analysis of the state: replaces one component of a reachable state by a wrong value,
/// and checks that a property or an assertion detects it. Each undetected component needs a
/// hand-written reason in `spec/coverage/unnoticed.json`, which is checked against the results.
@Internal
@NullMarked
package tern.checker.tools.corruption;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
