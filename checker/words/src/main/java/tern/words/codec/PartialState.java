package tern.words.codec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Difference;

/// What a log says about a state of the kernel, or about a part of one. See [PartialCodec].
@FunctionalInterface
public interface PartialState {
  /// The partial state that says nothing, and therefore matches everything.
  PartialState ANY = _ -> List.of();

  /// Returns the differences between the log (left) and the kernel's object (right).
  List<Difference> differences(@Nullable Object actual);
}
