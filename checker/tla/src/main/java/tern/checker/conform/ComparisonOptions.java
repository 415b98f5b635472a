package tern.checker.conform;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.Internal;

/// The options of a comparison that both [SameGraph] and the command line offer.
///
/// @param config the `.cfg` file; null for the one beside the module
/// @param library the directories and jars that hold further modules
/// @param names whether steps must agree in their actions, and not only in their states
@Internal
public record ComparisonOptions(@Nullable Path config, List<Path> library, boolean names) {
  public static final ComparisonOptions DEFAULT =
      new ComparisonOptions(/* config= */ null, List.of(), /* names= */ true);

  public ComparisonOptions {
    library = List.copyOf(library);
  }

  ComparisonOptions withConfig(Path file) {
    return new ComparisonOptions(file, library, names);
  }

  /// Returns these options with further directories and jars.
  ComparisonOptions withLibrary(Path... places) {
    return new ComparisonOptions(
        config, Stream.concat(library.stream(), Stream.of(places)).toList(), names);
  }
}
