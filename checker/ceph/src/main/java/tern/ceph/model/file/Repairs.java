package tern.ceph.model.file;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tern.kernel.Repair;

/// Looks up repairs by name.
public final class Repairs {
  /// The names of all repairs, in declaration order.
  public static final List<String> NAMES =
      Stream.of(Repair.values()).map(Repair::toString).toList();

  private Repairs() {}

  /// Returns the repair with this name, ignoring case.
  public static Optional<Repair> find(String name) {
    return Stream.of(Repair.values())
        .filter(it -> it.toString().equalsIgnoreCase(name))
        .findFirst();
  }
}
