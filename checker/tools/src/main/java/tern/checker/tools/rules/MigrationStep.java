package tern.checker.tools.rules;

import org.jspecify.annotations.Nullable;
import tern.kernel.Dir;
import tern.kernel.Rank;

/// The effect of one step on one export or import.
///
/// @param <P> the type of the migration's state: `Export` or `Import`
sealed interface MigrationStep<P> permits ExportStep, ImportStep {
  /// Returns the step of the rank that runs this migration.
  RankStep step();

  /// Returns the root of the migrating subtree.
  Dir dir();

  /// Returns the other rank of the migration: the importer of an export, or the exporter of an
  /// import.
  Rank peer();

  /// Returns the migration's state before the step.
  P before();

  /// Returns the migration's state after the step, or null if the migration has ended.
  @Nullable P after();

  /// Whether the step ends the migration.
  default boolean ends() {
    return after() == null;
  }

  /// Whether the migration is in this phase after the step.
  default boolean endsUpIn(Class<? extends P> phase) {
    return phase.isInstance(after());
  }

  /// Whether the step leaves the migration unchanged.
  default boolean isUnchanged() {
    return before().equals(after());
  }

  /// Whether the step handles the failure or stop of the migration's peer, and of no other rank.
  default boolean losesPeer() {
    return step().losesOnly(peer());
  }

  /// Whether the rank holds back cache expire messages for the subtree before the step, but not
  /// after it.
  default boolean releasesExpires() {
    return step().before().delayedExpires().containsKey(dir())
        && !step().after().delayedExpires().containsKey(dir());
  }

  /// Whether the migrating directory is a subtree root before the step.
  default boolean wasRoot() {
    return Dirfrags.isRoot(step().before(), dir());
  }

  /// Whether the migrating directory is a subtree root after the step.
  default boolean isRoot() {
    return Dirfrags.isRoot(step().after(), dir());
  }
}
