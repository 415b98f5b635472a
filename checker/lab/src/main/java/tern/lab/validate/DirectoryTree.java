package tern.lab.validate;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tern.engine.text.Text;
import tern.kernel.Dir;
import tern.lab.log.LogEntry;
import tern.lab.log.LoggedDirfrag;
import tern.support.UserError;

/// The directories that the logs print, by inode number. Files and system directories are left out.
final class DirectoryTree {
  static final String ROOT_INO = "0x1";
  private static final int MAX_DIRS = 1_000;

  private final Map<String, Dir> dirs = new HashMap<>(Map.of(ROOT_INO, Dir.ROOT));

  /// The path with which each dirfrag, including those of system directories, was first printed.
  private final Map<String, String> firstPaths = new HashMap<>();

  private final Map<Dir, LogEntry> creations = new TreeMap<>();

  /// Adds a dirfrag that a line prints. Throws a [UserError] if the kernel cannot have the tree.
  void add(LoggedDirfrag dirfrag, LogEntry line) {
    var id = dirfrag.id();
    var path = dirfrag.path();
    if (path.startsWith("#")) { // the rank does not know the whole path
      return;
    }
    var firstPath = firstPaths.putIfAbsent(id, path);
    boolean moved = firstPath != null && !firstPath.equals(path);
    if (firstPath == null && path.startsWith("/")) {
      var dir = new Dir(escaped(path));
      moved = dirs.containsValue(dir) && !dirs.containsKey(id) && !dirfrag.isFragment();
      dirs.put(id, dir);
    }
    var dir = dirs.get(id);
    if (dir == null) {
      return;
    } else if (moved || dirfrag.isFragment()) {
      throw new UserError(
          "%s: %s is %s, and --check cannot follow that, because the kernel's tree is constant"
              .formatted(line.place(), dir, moved ? "renamed or removed" : "fragmented"));
    } else if (dirs.size() > MAX_DIRS) {
      throw new UserError(
          Text.format("%s: --check follows at most %,d directories", line.place(), MAX_DIRS));
    }
    // A mkdir first marks the dirfrag dirty as it links it into the tree.
    if (line.text().contains(" _mark_dirty ")) {
      creations.merge(dir, line, (one, other) -> one.micros() <= other.micros() ? one : other);
    }
  }

  /// Removes directories, which then count as files.
  void removeAll(Set<Dir> omitted) {
    dirs.values().removeIf(omitted::contains);
  }

  Optional<Dir> find(String ino) {
    return Optional.ofNullable(dirs.get(ino));
  }

  /// Returns the directory with an inode number, or [Dir#NONE] for a file or a system directory.
  Dir dir(String ino) {
    return dirs.getOrDefault(ino, Dir.NONE);
  }

  Collection<Dir> dirs() {
    return dirs.values();
  }

  /// Returns the line that creates each directory, in the order of the paths.
  Map<Dir, LogEntry> creations() {
    return creations;
  }

  /// Returns the directory that a name in Ceph would have below `parent`.
  static Dir child(Dir parent, String name) {
    return new Dir((parent.equals(Dir.ROOT) ? "" : parent.path()) + "/" + escaped(name));
  }

  /// Returns a path with only the characters that a model's topology allows.
  private static String escaped(String path) {
    return URLEncoder.encode(path, UTF_8)
        .replace("%2F", "/")
        .replace("*", "%2A")
        .replace("+", "%20");
  }
}
