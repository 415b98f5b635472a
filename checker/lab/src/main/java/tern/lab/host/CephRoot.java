package tern.lab.host;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tern.support.UserError;

/// A root file system that holds Ceph and its libraries.
public record CephRoot(Path directory) {
  private static final List<String> NEEDED = List.of("ceph-mon", "ceph-osd", "ceph-mds", "python3");

  /// Returns the root in `directory`, or throws a [UserError] if it lacks a program.
  public static CephRoot at(Path directory) {
    var root = new CephRoot(directory.toAbsolutePath());
    for (var program : NEEDED) {
      if (root.find(program).isEmpty()) {
        throw new UserError(
            "%s has no usr/bin/%s: name a root file system that holds Ceph, or use tern ceph install"
                .formatted(directory, program));
      }
    }
    return root;
  }

  /// Returns the path of a program as a process inside the root sees it.
  public Optional<String> find(String program) {
    return Stream.of("usr/bin/", "usr/sbin/", "bin/", "sbin/")
        .filter(it -> Files.exists(directory.resolve(it + program), NOFOLLOW_LINKS))
        .map(it -> "/" + it + program)
        .findFirst();
  }
}
