package tern.kernel.journal;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import org.jspecify.annotations.Nullable;
import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.journal.Replay.Standing;

/// The result of replaying a rank's durable journal.
///
/// TLA+: `durable`, `durableImports` and `durableError` of `mds[r]`. Ceph: `MDCache` at the end of
/// `MDLog::_replay_thread`.
///
/// @param standing the dirfrags that the rank owns or may own
/// @param imports the roots of the imports that have started and not ended
/// @param error the assertion that the replay fails, or null (the spec's "")
public record Durable(
    TreeMap<Dir, Standing> standing, TreeSet<Dir> imports, @Nullable Assertion error) {

  /// Returns a copy with `standing` and `imports` replaced.
  Durable with(TreeMap<Dir, Standing> nextStanding, TreeSet<Dir> nextImports) {
    return new Durable(nextStanding, nextImports, error);
  }

  /// Returns a copy that records a failed assertion.
  Durable failed(Assertion name) {
    return new Durable(standing, imports, name);
  }
}
