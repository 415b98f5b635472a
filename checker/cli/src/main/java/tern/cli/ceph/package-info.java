/// The commands that take only Ceph's models: `killpoints`, and the lists of findings, models,
/// properties, repairs and assertions. The tables that `check` and `liveness` print for these
/// models are here too.
///
/// The commands for real Ceph are in `tern.cli.lab`.
@Internal
@NullMarked
package tern.cli.ceph;

import org.jspecify.annotations.NullMarked;
import tern.engine.Internal;
