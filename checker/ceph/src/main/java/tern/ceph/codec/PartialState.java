package tern.ceph.codec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Difference;

/// The logged parts of a kernel state, or of a value inside one. See [PartialCodec].
@FunctionalInterface
public interface PartialState {
  /// The partial state that says nothing, and therefore matches everything.
  PartialState ANY = _ -> List.of();

  /// Returns the differences between the log (left) and the kernel's object (right).
  List<Difference> differences(@Nullable Object actual);
}
