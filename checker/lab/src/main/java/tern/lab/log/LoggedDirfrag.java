package tern.lab.log;

import java.util.Optional;
import java.util.regex.Pattern;

/// A dirfrag as Ceph prints it, such as `[dir 0x10000000000 /a/ [2,head] auth{1=1} dir_auth=0
/// ...]`.
///
/// @param id the inode number, followed by the fragment, such as `.01*`, if there are several
/// @param path the path without its final slash, or `/`
/// @param details the rest of the line, from `auth` or `rep@`; empty if the line is cut off
public record LoggedDirfrag(String id, String path, String details) {
  private static final String OPENING = "[dir ";
  private static final Pattern SNAPSHOTS = Pattern.compile(" \\[\\w+,head\\] ");
  private static final Pattern INODE_OR_DENTRY =
      Pattern.compile(
          "\\[(?:inode \\S+ \\S+ |dentry (?:#0x1(?=/))?)(.+?)/? (?:auth[ {]|rep@|\\[\\w+,head)");

  /// Returns the path of the first inode or dentry in `text`, or `?`.
  static String pathIn(String text) {
    var other = INODE_OR_DENTRY.matcher(text);
    return other.find() ? other.group(1) : "?";
  }

  /// Returns the first dirfrag in `text`.
  public static Optional<LoggedDirfrag> in(String text) {
    int bracket = text.indexOf(OPENING);
    int start = bracket + OPENING.length();
    int space = text.indexOf(' ', start);
    if (bracket < 0 || space < 0) {
      return Optional.empty();
    }
    var snapshots = SNAPSHOTS.matcher(text);
    boolean whole = snapshots.find(space + 1);
    var path = text.substring(space + 1, whole ? snapshots.start() : text.length());
    return Optional.of(
        new LoggedDirfrag(
            text.substring(start, space),
            path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path,
            whole ? text.substring(snapshots.end()) : ""));
  }

  /// Whether the directory has several fragments, of which this is one.
  public boolean isFragment() {
    return id.endsWith("*");
  }

  /// Returns the word after `key`, or an empty string. For example, `dir_auth=` may give `0,1`,
  /// `state=` gives `2050|frozentree`, `auth{` the replicas `1=1,2=1}`, and `rep@` the authority
  /// and the nonce `0.1`.
  public String field(String key) {
    int start = (" " + details).indexOf(" " + key);
    return start < 0 ? "" : details.substring(start + key.length()).split(" ", 2)[0];
  }
}
