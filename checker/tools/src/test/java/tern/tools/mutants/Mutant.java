package tern.tools.mutants;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/// A mutant of the kernel: one expression of a source file, replaced by another.
///
/// @param name the class, method, kind of change and source text; edits to other methods do not
///   change the name
/// @param start the offset of the expression's first character
/// @param end the offset just after the expression's last character
record Mutant(String name, Operator operator, Path file, int start, int end, String replacement) {
  enum Operator {
    GUARD,
    SEND,
    UNPIN,
    UPDATE,
    ORDER
  }

  /// Returns a pseudo-random sample, sorted by name: the `count` mutants whose names have the
  /// lowest hashes. Adding a candidate therefore displaces at most one mutant from the sample.
  static List<Mutant> draw(List<Mutant> candidates, int count, long seed) {
    return candidates.stream()
        .sorted(
            Comparator.comparing(it -> UUID.nameUUIDFromBytes((seed + it.name).getBytes(UTF_8))))
        .limit(count)
        .sorted(Comparator.comparing(Mutant::name))
        .toList();
  }
}
