package tern.ceph.trace.describe;

import io.vavr.collection.TreeSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;
import tern.kernel.pinning.Remote;

/// Describes how one step has changed the exports and imports of a rank.

final class MigrationChanges extends Changes<Mds> {
  /// The line that is printed when a flush of client sessions completes.
  static final String FLUSHED = "the clients have acknowledged the session flush";

  private MigrationChanges(Mds before, Mds after) {
    super(before, after);
  }

  static List<String> between(Mds before, Mds after) {
    var changes = new MigrationChanges(before, after);
    changes.each(
        Mds::exports,
        (dir, was, is) -> {
          changes.describePhase(MigrationSide.EXPORT, dir);
          changes.describeExport(changes.continues(MigrationSide.EXPORT, dir) ? was : null, is);
        });
    changes.each(
        Mds::imports,
        (dir, was, is) -> {
          changes.describePhase(MigrationSide.IMPORT, dir);
          changes.describeImport(changes.continues(MigrationSide.IMPORT, dir) ? was : null, is);
        });
    return changes.lines;
  }

  /// Whether a step ends an export's wait for its clients to acknowledge a session flush.
  static boolean endsFlush(Mds before, Mds after) {
    return before
        .exports()
        .filterValues(MigrationChanges::awaitsFlush)
        .keySet()
        .exists(dir -> {
          int tid = before.exports().get(dir).get().tid();
          return after
              .exports()
              .get(dir)
              .exists(now -> now.tid() == tid && now instanceof Export.Warned && !awaitsFlush(now));
        });
  }

  /// Whether an export waits for its clients, for which [Rank#NONE] stands among the awaited acks.
  private static boolean awaitsFlush(@Nullable Export export) {
    return export instanceof Export.Warned it && it.warningAckWaiting().contains(Rank.NONE);
  }

  /// Whether the same migration of `dir` exists both before and after the step.
  private boolean continues(MigrationSide side, Dir dir) {
    var was = side.of(before, dir);
    var is = side.of(after, dir);
    return was.isPresent()
        && is.isPresent()
        && (side == MigrationSide.IMPORT || was.get().tid() == is.get().tid());
  }

  /// Describes how the step has changed the phase and the peer of the migration of `dir`.
  private void describePhase(MigrationSide side, Dir dir) {
    var name = side + " " + dir;
    if (continues(side, dir)) {
      var was = side.of(before, dir).orElseThrow();
      var is = side.of(after, dir).orElseThrow();
      sayChange(name, was.phase(), is.phase());
      sayIf(!was.peer().equals(is.peer()), name + ": now " + side.peer(is));
    } else {
      side.of(before, dir).ifPresent(it -> say(name + ": " + it.phase() + " → ended"));
      side.of(after, dir)
          .ifPresent(it -> say(name + " " + side.peer(it) + ": starts in " + it.phase()));
    }
  }

  private void describeExport(@Nullable Export was, @Nullable Export is) {
    if (is instanceof Export.Warned now) {

      var old = was instanceof Export.Warned it ? it.warningAckWaiting() : TreeSet.<Rank>empty();
      var ranks = now.warningAckWaiting().remove(Rank.NONE);
      boolean flushing = awaitsFlush(now);
      sayIf(
          flushing != awaitsFlush(was),
          flushing ? "asks the clients to acknowledge a session flush" : FLUSHED);
      sayIf(
          !ranks.equals(old.remove(Rank.NONE)),
          "bystanders yet to acknowledge the warning: " + Phrases.ranks(ranks));
    }
    if (was instanceof Export.Notified old
        && !(was instanceof Export.Prepping)
        && is instanceof Export.Notified now
        && !old.notifyAckWaiting().equals(now.notifyAckWaiting())) {
      say("bystanders yet to acknowledge the outcome: " + Phrases.ranks(now.notifyAckWaiting()));
    }
    sayIf(blocksOthers(is) && !blocksOthers(was), "another rank waits because of the freeze");
    if (is instanceof Export.Requested now) {
      var old = was instanceof Export.Requested it ? it.remote() : Remote.NONE;
      var awaited = now.remote().waitingOnSlave();
      sayIf(
          !awaited.equals(old.waitingOnSlave()),
          awaited.isEmpty()
              ? "all requests for auth pins are answered"
              : "waits for auth pins from " + Phrases.ranks(awaited));
      sayIf(now.remote().aborted() && !old.aborted(), "the export is marked for cancellation");
    }
  }

  private static boolean blocksOthers(@Nullable Export export) {
    return export instanceof Export.Freezable it && it.remoteWaiters();
  }

  private void describeImport(@Nullable Import was, @Nullable Import is) {
    if (is instanceof Import.Named now) {
      var bounds = was instanceof Import.Named it ? it.bounds() : TreeSet.<Dir>empty();
      var others = was instanceof Import.Named it ? it.bystanders() : TreeSet.<Rank>empty();
      sayIf(
          !now.bounds().isEmpty() && !now.bounds().equals(bounds),
          "bounds: " + now.bounds().mkString(", "));
      sayIf(!now.bystanders().equals(others), "bystanders: " + Phrases.ranks(now.bystanders()));
    }
  }
}
