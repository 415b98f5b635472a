package tern.checker.mutants;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/// One expression of a source file, replaced by another.
///
/// @param name class, method, operator and source text; edits of other methods leave it unchanged
/// @param start the offset of the expression's first character
/// @param end the offset after its last
record Mutant(String name, Operator operator, Path file, int start, int end, String replacement) {
  enum Operator {
    GUARD,
    SEND,
    UNPIN,
    UPDATE,
    ORDER
  }

  /// The mutants whose names have the lowest hashes, by name. A new candidate displaces at most
  /// one.
  static List<Mutant> draw(List<Mutant> candidates, int count, long seed) {
    return candidates.stream()
        .sorted(
            Comparator.comparing(it -> UUID.nameUUIDFromBytes((seed + it.name).getBytes(UTF_8))))
        .limit(count)
        .sorted(Comparator.comparing(Mutant::name))
        .toList();
  }
}
