/// Rule-by-rule coverage of cancellation, failure, recovery, queueing and stopping. Each rule, read
/// from Ceph's source, is a *row* with a predicate that recognises the steps that cover it. Each
/// row that no model covers needs a hand-written reason in `spec/coverage/rows.json`, which is
/// checked against the measured coverage.
@Internal
@NullMarked
package tern.checker.tools.rules;

import org.jspecify.annotations.NullMarked;
import tern.checker.engine.Internal;
