package tern.ceph.trace.describe;

import tern.kernel.Dir;
import tern.kernel.journal.Entry;

/// The texts for a journal entry.
///
/// No switch here has a `default`, so a new entry does not compile until it has a label.
///
/// @param title the kind and the contents, such as `EExport /a`
/// @param dir the dirfrag that the entry concerns, or [Dir#NONE]
/// @param says the entry in everyday words
public record EntryLabel(String title, Dir dir, String says) {
  /// Returns the texts for a journal entry.
  public static EntryLabel of(Entry entry) {
    return switch (entry) {
      case Entry.ExportGo e -> aboutDir(e, e.dir(), "All earlier changes to @");
      case Entry.EImportStart e -> aboutDir(e, e.dir(), "I am taking @");
      case Entry.EExport e -> aboutDir(e, e.dir(), "@ is gone");
      case Entry.EImportFinish e when e.success() -> aboutDir(e, e.dir(), "@ is mine");
      case Entry.EImportFinish e ->
          aboutDir(e, e.dir(), "@ is not mine after all").withSuffix(", failed");
      case Entry.ESession e when e.open() ->
          general(e, "A session is open").withSuffix(" " + e.client().name());
      case Entry.ESession e ->
          general(e, "A session is closed").withSuffix(" " + e.client() + ", closed");
      case Entry.ESessions e -> aboutDir(e, e.dir(), "Sessions for @ are open");
      case Entry.ERejoinSessions e -> general(e, "Sessions are open again");
      case Entry.ESubtreeMap e -> general(e, "A list of all that I own");
    };
  }

  /// Returns the label of an entry about `dir`, whose path replaces each `@` in `says`.
  private static EntryLabel aboutDir(Entry entry, Dir dir, String says) {
    return new EntryLabel(
        (entry.getClass().getSimpleName() + " " + dir).strip(), dir, says.replace("@", dir.path()));
  }

  /// Returns the label of an entry that concerns no dirfrag.
  private static EntryLabel general(Entry entry, String says) {
    return new EntryLabel(entry.getClass().getSimpleName(), Dir.NONE, says);
  }

  private EntryLabel withSuffix(String suffix) {
    return new EntryLabel(title + suffix, dir, says);
  }

  /// Returns the title of a journal entry for the `--waiting` report.
  public static String brief(Entry entry) {
    return switch (entry) {
      case Entry.ExportGo e -> "the sync for " + e.dir();
      case Entry.ERejoinSessions e -> "ERejoinSessions " + e.sessions().keySet().mkString(", ");
      case Entry other -> of(other).title();
    };
  }
}
