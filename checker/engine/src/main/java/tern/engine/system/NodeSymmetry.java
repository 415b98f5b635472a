package tern.engine.system;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;

/// The renamings of interchangeable nodes, up to which a search explores a system. A renaming is an
/// array that gives the new place of each place of a state. Thread-safe.
///
/// @param <T> a summary of the value in one place
public interface NodeSymmetry<T> {
  /// Returns the facts about the value in a place by which [#toRepresentative] orders the nodes.
  T summary(int place, Object value);

  /// Returns the renaming that turns a state into its representative.
  int[] toRepresentative(List<T> summaries);

  /// Renames the nodes that a node's value or a message refers to.
  <V> V rename(V value, int[] renaming);

  /// Returns the nodes that a value refers to. Its renaming depends on no others.
  BitSet nodesIn(Object value);

  /// Returns renamings that generate all others.
  List<int[]> generators();

  /// Returns the renamings on which properties are tested.
  List<int[]> trials();

  /// Throws unless a call of the system has the same results under renaming.
  ///
  /// @param input the message or the note, or null for the node's own moves
  void test(int node, Object value, @Nullable Object input);

  /// Whether the tests so far, and the [#trials], cover every renaming.
  boolean isProved();

  /// Returns the error for two equivalent states that behave differently.
  InvalidProtocolException broken(String what, Object first, Object second);
}
