package tern.checker.conform;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// A summary of a comparison that found the state graphs of the spec and the kernel equal.
///
/// @param states the number of states compared
/// @param transitions the number of distinct transitions compared
/// @param repeated the number of duplicate transitions in the spec, where another branch of the
///   same action leads to the same state; TLC includes these in its own count
/// @param specActions the number of the spec's transitions for each action name
/// @param kernelActions the number of the kernel's transitions for each action name
/// @param graphHash a 128-bit hash of the graph, in hexadecimal; see [GraphHash]
public record Certificate(
    long states,
    long transitions,
    long repeated,
    SortedMap<String, Long> specActions,
    SortedMap<String, Long> kernelActions,
    String graphHash) {
  public Certificate {
    specActions = Collections.unmodifiableSortedMap(new TreeMap<>(specActions));
    kernelActions = Collections.unmodifiableSortedMap(new TreeMap<>(kernelActions));
  }
}
