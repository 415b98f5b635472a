package tern.lab.validate;

import tern.kernel.cache.DirAuth;
import tern.lab.log.LoggedDirfrag;

/// Writes the authority of a dirfrag as Ceph's pair of ranks, such as `0,1`. In a pair, -1 stands
/// for the parent's authority, and -2 for no rank.
final class Authorities {
  static final String INHERITED = "-1,-2";

  private Authorities() {}

  /// Returns the authority of a subtree with one owner.
  static String ownedBy(String rank) {
    return rank + ",-2";
  }

  static String of(DirAuth pair) {
    return pair.first() + "," + pair.second();
  }

  static String of(LoggedDirfrag dirfrag) {
    // The details run to the end of the line, where a dir_auth after the state is another's.
    var details = dirfrag.details();
    var printed = dirfrag.field("dir_auth=");
    if (printed.isEmpty() || details.indexOf(" dir_auth=") >= details.indexOf(" state=")) {
      return INHERITED;
    }
    return printed.contains(",") ? printed : ownedBy(printed);
  }
}
