package tern.engine.reduce;

import static tern.engine.reflect.HashMixer.mix;

import java.util.List;

/// The structure of a value that holds addresses, in a form that can be hashed quickly under any
/// colouring of the nodes. A part without addresses is reduced to a constant.
///
/// @param seed the hash of a constant, the node of a variable, or a hash of the type of the parts
/// @param ordered whether the order of the parts matters, as in a sequence but not in a set
/// @param mentions bit `n % 64` is set if the value holds the address of node `n`
record SymmetryTerm(long seed, List<SymmetryTerm> parts, boolean ordered, long mentions) {
  private static final long[] NO_COLOURS = {};

  static SymmetryTerm constant(long hash) {
    return new SymmetryTerm(hash, List.of(), /* ordered= */ true, 0);
  }

  static SymmetryTerm variable(int node) {
    return new SymmetryTerm(node, List.of(), /* ordered= */ true, 1L << node);
  }

  static SymmetryTerm sequence(long type, List<SymmetryTerm> parts) {
    return of(type, parts, /* ordered= */ true);
  }

  static SymmetryTerm set(List<SymmetryTerm> parts) {
    return of(0, parts, /* ordered= */ false);
  }

  private static SymmetryTerm of(long type, List<SymmetryTerm> parts, boolean ordered) {
    long mentions = 0;
    for (var part : parts) {
      mentions |= part.mentions;
    }
    var term = new SymmetryTerm(mix(0, type), parts, ordered, mentions);
    return mentions == 0 ? constant(term.hash(NO_COLOURS)) : term;
  }

  private boolean isVariable() {
    return parts.isEmpty() && mentions != 0;
  }

  /// Returns a hash in which each address counts as the colour of its node.
  long hash(long[] colours) {
    long hash = isVariable() ? colours[(int) seed] : seed;
    for (int i = 0; i < parts.size(); i++) {
      long part = mix(mix(0, parts.get(i).hash(colours)), 0);
      hash = ordered ? mix(hash, part) : hash + part;
    }
    return hash;
  }
}
