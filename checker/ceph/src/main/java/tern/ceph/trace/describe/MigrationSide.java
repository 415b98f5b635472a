package tern.ceph.trace.describe;

import io.vavr.collection.Vector;
import java.util.Locale;
import java.util.Optional;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;

/// A side of a migration. Gives uniform access to the exports and the imports of a rank.

public enum MigrationSide {
  EXPORT("to"),
  IMPORT("from");

  /// An export or an import.
  ///
  /// @param peer the rank on the other side
  /// @param tid the number of the export attempt
  /// @param phase the name of the phase in the spec, such as `FREEZING`
  public record Migration(Dir dir, Rank peer, int tid, String phase) {}

  private final String preposition;

  MigrationSide(String preposition) {
    this.preposition = preposition;
  }

  public MigrationSide other() {
    return this == EXPORT ? IMPORT : EXPORT;
  }

  /// Returns a rank's exports if this is `EXPORT`, and otherwise its imports, ordered by dirfrag.
  public Vector<Migration> all(Mds mds) {
    var dirs = this == EXPORT ? mds.exports().keysIterator() : mds.imports().keysIterator();
    return dirs.map(dir -> of(mds, dir).orElseThrow()).toVector();
  }

  /// Returns a rank's export of `dir` if this is `EXPORT`, and otherwise its import of `dir`. The
  /// result is empty if the rank has no such migration.
  public Optional<Migration> of(Mds mds, Dir dir) {
    var found =
        this == EXPORT
            ? mds.exports().get(dir).map(it -> new Migration(dir, it.peer(), it.tid(), phase(it)))
            : mds.imports().get(dir).map(it -> new Migration(dir, it.peer(), it.tid(), phase(it)));
    return found.toJavaOptional();
  }

  /// Returns the exports of a rank, followed by its imports.
  public static Vector<Migration> both(Mds mds) {
    return EXPORT.all(mds).appendAll(IMPORT.all(mds));
  }

  private static String phase(Object migration) {
    return migration.getClass().getSimpleName().toUpperCase(Locale.ROOT);
  }

  /// Returns `to r1` for an export and `from r1` for an import.
  public String peer(Migration migration) {
    return preposition + " r" + migration.peer();
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
