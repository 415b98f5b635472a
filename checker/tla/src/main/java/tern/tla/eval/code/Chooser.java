package tern.tla.eval.code;

import java.util.function.Consumer;
import java.util.function.IntConsumer;
import tern.tla.eval.value.SetVal;
import tern.tla.eval.value.Val;

/// Steers a search that needs only one step, as a random walk does. Once the chooser has accepted a
/// step, it tries no further alternative.
public interface Chooser {
  /// Tries some alternatives by their indices, in any order, until a step is accepted.
  void tryEach(int count, IntConsumer alternative);

  /// Like [#tryEach], for the elements that `\E` may bind.
  void tryElements(SetVal elements, Consumer<Val> body);

  /// Whether the search should enter the action with this name.
  boolean wants(String action);

  /// Receives a step.
  ///
  /// @param event as in [Successors#event]
  /// @param state valid only during this call
  void offer(int event, int[] state);
}
