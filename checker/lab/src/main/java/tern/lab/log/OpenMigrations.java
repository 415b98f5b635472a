package tern.lab.log;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tern.lab.log.LoggedMigration.Outcome;
import tern.lab.log.LoggedMigration.Phase;
import tern.lab.log.LoggedMigration.Side;

/// The unfinished exports, or the unfinished imports, of one rank. Each dirfrag has at most one.
final class OpenMigrations {
  /// The number of open migrations above which the oldest is given up. Only a log that omits the
  /// ends of migrations has so many.
  private static final int MAX_OPEN = 1000;

  private final Side side;
  private final Consumer<LoggedMigration> ended;
  private final Map<String, LoggedMigration> byDirfrag = new LinkedHashMap<>();

  /// Creates an empty table, which passes each migration to `ended` as it ends.
  OpenMigrations(Side side, Consumer<LoggedMigration> ended) {
    this.side = side;
    this.ended = ended.andThen(migration -> byDirfrag.remove(migration.dir.id()));
  }

  Optional<LoggedMigration> find(String dirfrag) {
    return Optional.ofNullable(byDirfrag.get(dirfrag));
  }

  /// Returns the migrations, the oldest first.
  Collection<LoggedMigration> all() {
    return byDirfrag.values();
  }

  /// Moves a migration to `phase`. Begins one if the log has shown none, or an earlier attempt.
  LoggedMigration advance(LogEntry entry, LoggedDirfrag dir, Phase phase) {
    var migration = byDirfrag.get(dir.id());
    if (migration == null) {
      if (byDirfrag.size() >= MAX_OPEN) {
        giveUp(all().iterator().next());
      }
      migration = begin(entry, dir);
    } else if (beginsAgain(migration, phase)) {
      giveUp(migration);
      migration = begin(entry, dir);
    }
    migration.advance(entry, phase);
    return migration;
  }

  private static boolean beginsAgain(LoggedMigration open, Phase next) {
    return next == Phase.BEGUN || next == Phase.DISCOVERED || next.compareTo(open.phase()) < 0;
  }

  private static void giveUp(LoggedMigration migration) {
    migration.end(migration.last, Outcome.UNKNOWN);
  }

  private LoggedMigration begin(LogEntry entry, LoggedDirfrag dir) {
    var migration = new LoggedMigration(side, dir, entry, ended);
    byDirfrag.put(dir.id(), migration);
    return migration;
  }
}
