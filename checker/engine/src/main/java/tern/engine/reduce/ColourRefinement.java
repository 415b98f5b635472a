package tern.engine.reduce;

import static tern.engine.reflect.HashMixer.mix;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Finds a canonical order of the members of symmetric groups, by the method of graph canonisation
/// that is called individualisation and refinement.
///
/// Each node gets a colour, which is a hash of its role in a world, and the members of a group are
/// sorted by colour. If two members of one colour cannot be swapped, each is tried as the first,
/// and the least result wins. A world is given as [SymmetryTerm]s, and a colouring as an array that
/// is indexed by node.
final class ColourRefinement {
  /// An arbitrary number from which the colours of `names` are derived.
  private static final int NAME_SEED = 7;

  /// The nodes of each symmetric group.
  private final int[][] groups;

  /// Colours that tell all nodes apart.
  private final long[] names;

  /// Colours that are equal within each symmetric group.
  private final long[] roles;

  /// Prepares to order the nodes of each group, out of so many nodes in all.
  ColourRefinement(int[][] groups, int nodes) {
    this.groups = groups;
    this.names = LongStream.range(0, nodes).map(node -> mix(NAME_SEED, node)).toArray();
    this.roles = names.clone();
    for (int[] group : groups) {
      for (int node : group) {
        roles[node] = names[group[0]];
      }
    }
  }

  /// Returns the colours that tell members apart by their roles in some terms.
  long[] firstColours(List<SymmetryTerm> terms) {
    return refined(terms, roles);
  }

  /// Whether two members of a group have one colour.
  boolean hasTie(long[] colours) {
    for (int[] group : groups) {
      for (int i = 1; i < group.length; i++) {
        for (int j = 0; j < i; j++) {
          if (colours[group[i]] == colours[group[j]]) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /// Returns the colours without ties that give the least hash. Two members whose first attempts
  /// give the same hash are images of each other, so only one of them is tried in full.
  long[] breakTies(List<SymmetryTerm> terms, long[] colours) {
    var tied = ties(terms, colours);
    if (tied.isEmpty()) {
      return colours;
    }
    var seen = new HashSet<Long>();
    return tied.stream()
        .map(first -> refined(terms, individualised(first, colours)))
        .filter(finer -> seen.add(hash(terms, firstAttempt(terms, finer))))
        .map(finer -> breakTies(terms, finer))
        .min(Comparator.comparingLong(finest -> hash(terms, finest)))
        .orElseThrow();
  }

  /// Returns the new place of each node if each group is sorted by colour. The array has the given
  /// length, and maps any other index to itself.
  int[] sortByColour(long[] colours, int length) {
    var targets = new int[length];
    for (int place = 0; place < length; place++) {
      targets[place] = place;
    }
    for (int[] group : groups) {
      for (int node : group) {
        targets[node] = group[rank(node, group, colours)];
      }
    }
    return targets;
  }

  /// Counts the members that come before `node`, by colour and then by number.
  private static int rank(int node, int[] group, long[] colours) {
    int rank = 0;
    for (int other : group) {
      if (colours[other] < colours[node] || (colours[other] == colours[node] && other < node)) {
        rank++;
      }
    }
    return rank;
  }

  /// Returns colours that also tell members apart by their roles under the `coarse` ones.
  private long[] refined(List<SymmetryTerm> terms, long[] coarse) {
    var colours = coarse.clone();
    for (int[] group : groups) {
      for (int node : group) {
        long role = difference(terms, 1L << node, coarse, individualised(node, coarse));
        colours[node] = mix(coarse[node], role);
      }
    }
    return colours;
  }

  /// Returns colours in which one node has a new colour of its own.
  private static long[] individualised(int node, long[] colours) {
    var marked = colours.clone();
    marked[node] = mix(colours[node], 1);
    return marked;
  }

  /// Returns the colours that result if each tie goes to its first member.
  private long[] firstAttempt(List<SymmetryTerm> terms, long[] colours) {
    var tied = ties(terms, colours);
    return tied.isEmpty()
        ? colours
        : firstAttempt(terms, refined(terms, individualised(tied.getFirst(), colours)));
  }

  /// Returns the change in a world's hash between two colourings.
  ///
  /// @param nodes the nodes whose colours differ, in the form of [SymmetryTerm#mentions]
  private static long difference(
      List<SymmetryTerm> terms, long nodes, long[] before, long[] after) {
    long difference = 0;
    for (var term : terms) {
      if ((term.mentions() & nodes) != 0) {
        difference += term.hash(after) - term.hash(before);
      }
    }
    return difference;
  }

  /// Returns a hash of the world that results from sorting the members, and of their colours.
  private long hash(List<SymmetryTerm> terms, long[] finest) {
    int[] targets = sortByColour(finest, names.length);
    var colours =
        IntStream.range(0, names.length)
            .mapToLong(it -> mix(names[targets[it]], finest[it]))
            .toArray();
    return terms.stream().mapToLong(term -> term.hash(colours)).sum();
  }

  /// Returns members of one colour whose order matters, or an empty list if there are none. Of
  /// members that can be swapped, the list has only one.
  private List<Integer> ties(List<SymmetryTerm> terms, long[] colours) {
    for (int[] group : groups) {
      var tied = new ArrayList<Integer>();
      for (int node : byColour(group, colours)) {
        if (!tied.isEmpty() && colours[tied.getFirst()] != colours[node]) {
          if (tied.size() > 1) {
            return List.copyOf(tied);
          }
          tied.clear();
        }
        if (!canSwapWithAny(terms, tied, node)) {
          tied.add(node);
        }
      }
      if (tied.size() > 1) {
        return List.copyOf(tied);
      }
    }
    return List.of();
  }

  private static int[] byColour(int[] group, long[] colours) {
    var sorted = new int[group.length];
    for (int node : group) {
      sorted[rank(node, group, colours)] = node;
    }
    return sorted;
  }

  private boolean canSwap(List<SymmetryTerm> terms, int a, int b) {
    var swapped = names.clone();
    swapped[a] = names[b];
    swapped[b] = names[a];
    return difference(terms, (1L << a) | (1L << b), names, swapped) == 0;
  }

  private boolean canSwapWithAny(List<SymmetryTerm> terms, List<Integer> others, int node) {
    for (int other : others) {
      if (canSwap(terms, other, node)) {
        return true;
      }
    }
    return false;
  }
}
