package tern.spark;

import java.io.Serializable;
import java.util.List;
import java.util.UUID;
import java.util.function.ToLongFunction;
import tern.engine.explore.DistributedSystem.Value;
import tern.engine.explore.SharedCounts;

/// A finished level of the search, all of whose states have been checked. Level 1 has the initial
/// states, and level 0 only their values. A later level without states ends the search.
///
/// @param previous the id of the level before; for level 0, its own
/// @param parts the states of each partition
/// @param values the values that occur first in the next level, in the order of their ids
/// @param counts the results for this level and all before it
record Level(UUID id, UUID previous, List<Part> parts, List<Value> values, SharedCounts counts)
    implements Serializable {

  /// The states of one level in one partition.
  ///
  /// @param file the file's name in the level's directory
  /// @param fileBytes the file's length; 0 if there are no states, and so no file
  /// @param keyBytes the size of the keys in the partition's visited set, after this level
  /// @param indexBytes the size of that set's index
  record Part(String file, long states, long fileBytes, long keyBytes, long indexBytes)
      implements Serializable {
    static final Part EMPTY =
        new Part(
            /* file= */ "",
            /* states= */ 0,
            /* fileBytes= */ 0,
            /* keyBytes= */ 0,
            /* indexBytes= */ 0);
  }

  long sum(ToLongFunction<Part> measure) {
    return parts.stream().mapToLong(measure).sum();
  }
}
