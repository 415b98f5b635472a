package tern.checker.ceph.describe;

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
      case Entry.ExportGo e -> entry(e, e.dir(), "", "All earlier changes to @");
      case Entry.EImportStart e -> entry(e, e.dir(), "", "I am taking @");
      case Entry.EExport e -> entry(e, e.dir(), "", "@ is gone");
      case Entry.EImportFinish e when e.success() -> entry(e, e.dir(), "", "@ is mine");
      case Entry.EImportFinish e -> entry(e, e.dir(), ", failed", "@ is not mine after all");
      case Entry.ESession e when e.open() ->
          entry(e, Dir.NONE, e.client().name(), "A session is open");
      case Entry.ESession e -> entry(e, Dir.NONE, e.client() + ", closed", "A session is closed");
      case Entry.ESessions e -> entry(e, e.dir(), "", "Sessions for @ are open");
      case Entry.ERejoinSessions e -> entry(e, Dir.NONE, "", "Sessions are open again");
      case Entry.ESubtreeMap e -> entry(e, Dir.NONE, "", "A list of all that I own");
    };
  }

  private static EntryLabel entry(Entry entry, Dir dir, String more, String says) {
    return new EntryLabel(
        (entry.getClass().getSimpleName() + " " + dir + more).strip(),
        dir,
        says.replace("@", dir.path()));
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
