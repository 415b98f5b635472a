package tern.kernel.exporting;

import tern.kernel.Assertion;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.Rank;
import tern.kernel.Rules;
import tern.kernel.Step;
import tern.kernel.cache.Authority;
import tern.kernel.cache.Tree;

/// Exports an empty subtree back to the authority of its inode, bypassing the export queue.
public final class EmptyImport {
  private EmptyImport() {}

  /// Exports `d` to the authority of its inode, if it is empty, this rank owns it, and the export
  /// is allowed. TLA+: `ExportEmptyImport`. Ceph: `Migrator::export_empty_import`.
  public static Step exportEmptyImport(Step t, Dir d) {
    return t.check(x -> x.mds().dirfrag(d).isSubtreeRoot(), Assertion.ExportEmptyImportRoot)
        .then(x -> stays(x.tree(), x.mds(), d) ? x : go(x, d));
  }

  private static Step go(Step t, Dir d) {
    var home = home(t.tree(), t.mds(), d);
    return t.check(!home.equals(t.mds().rank()), Assertion.ExportEmptyImportSelf)
        .then(x -> mayGoHome(x.rules(), x.mds(), d) ? Dispatch.startExport(x, d, home) : x);
  }

  /// Whether trimming the cache would export `d` as an empty subtree. TLA+: `MayTrimEmptyImport`.
  /// Ceph: `MDCache::trim`.
  public static boolean mayTrimEmptyImport(Rules rules, Mds m, Dir d) {
    return m.holds(d)
        && m.dirfrag(d).isSubtreeRoot()
        && !stays(rules.tree(), m, d)
        && mayGoHome(rules, m, d);
  }

  /// Whether `d` must stay at this rank instead of being exported as an empty subtree. It stays if
  /// it is the root, has entries, is freezing or frozen, or is only a replica, or if this rank owns
  /// its inode. TLA+: `Stays`. Ceph: `Migrator::export_empty_import`.
  private static boolean stays(Tree tree, Mds m, Dir d) {
    var f = m.dirfrag(d);
    boolean inodeIsMine = Authority.isInodeAuth(tree, m, d);
    boolean isTheirs = !f.auth();
    boolean isInFreeze = f.inFreeze();
    boolean hasItems = !f.isEmpty();
    boolean isRoot = d.equals(Dir.ROOT);
    return inodeIsMine || isTheirs || isInFreeze || hasItems || isRoot;
  }

  /// Whether the authority of the inode of `d` is known, and an export to it is allowed. TLA+:
  /// `MayGoHome`.
  private static boolean mayGoHome(Rules rules, Mds m, Dir d) {
    var home = home(rules.tree(), m, d);
    return home.isSomebody() && Refusals.mayExport(rules, m, d, home);
  }

  /// Returns the authority of the inode of `d`, which is the rank that an empty subtree is exported
  /// to. TLA+: `Home`.
  private static Rank home(Tree tree, Mds m, Dir d) {
    return Authority.inodeAuthority(tree, m, d).first();
  }
}
