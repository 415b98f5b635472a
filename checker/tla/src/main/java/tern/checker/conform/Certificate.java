package tern.checker.conform;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tern.engine.text.Text;

/// A summary of a comparison that found the state graphs of the spec and the kernel equal. Two
/// certificates are equal if their counts and hashes are, whatever their scopes.
///
/// @param states the number of states compared
/// @param transitions the number of distinct transitions compared
/// @param repeated the number of duplicate transitions in the spec, where another branch of the
///   same action leads to the same state; TLC includes these in its own count
/// @param specActions the number of the spec's transitions for each action name
/// @param kernelActions the number of the kernel's transitions for each action name
/// @param graphHash a 128-bit hash of the graph, in hexadecimal; see [GraphHash]
/// @param scope what was and was not compared, and by which TLC
public record Certificate(
    long states,
    long transitions,
    long repeated,
    SortedMap<String, Long> specActions,
    SortedMap<String, Long> kernelActions,
    String graphHash,
    ComparisonScope scope) {
  public Certificate {
    specActions = Collections.unmodifiableSortedMap(new TreeMap<>(specActions));
    kernelActions = Collections.unmodifiableSortedMap(new TreeMap<>(kernelActions));
  }

  /// Creates a certificate that covers no property.
  public Certificate(
      long states,
      long transitions,
      long repeated,
      SortedMap<String, Long> specActions,
      SortedMap<String, Long> kernelActions,
      String graphHash) {
    this(
        states,
        transitions,
        repeated,
        specActions,
        kernelActions,
        graphHash,
        ComparisonScope.of(List.of()));
  }

  Certificate with(ComparisonScope other) {
    return new Certificate(
        states, transitions, repeated, specActions, kernelActions, graphHash, other);
  }

  String summary() {
    boolean ignoresNames = scope.notes().contains(ComparisonScope.WITHOUT_NAMES);
    return "the same state graph: %s, %s%s"
        .formatted(
            Text.count(states, "state"),
            Text.count(transitions, "step"),
            ignoresNames ? " (counted once for each pair of different states)" : "");
  }

  List<String> details() {
    var lines = new ArrayList<>(scope.lines("class"));
    lines.add("graph hash " + graphHash);
    return lines;
  }

  private List<Object> graph() {
    return List.of(states, transitions, repeated, specActions, kernelActions, graphHash);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Certificate it && graph().equals(it.graph());
  }

  @Override
  public int hashCode() {
    return graph().hashCode();
  }

  /// Returns the size of the graph, the scope and the hash, on several lines.
  @Override
  public String toString() {
    return "Certificate of " + summary() + "\n" + String.join("\n", details());
  }
}
