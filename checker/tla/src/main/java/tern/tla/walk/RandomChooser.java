package tern.tla.walk;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import tern.tla.eval.code.Chooser;
import tern.tla.eval.value.SetVal;
import tern.tla.eval.value.Val;

/// Tries alternatives in a random order, and knows the elements that are bound meanwhile.
abstract class RandomChooser implements Chooser {
  /// Primes above the size of any set. Each visits all indices when it is used as a stride.
  private static final long[] STRIDES = {
    2_147_483_647,
    2_147_483_629,
    2_147_483_587,
    2_147_483_579,
    2_147_483_563,
    2_147_483_549,
    2_147_483_543,
    2_147_483_497
  };

  private final SplittableRandom random;

  /// The elements that stand for bound names in the whole formula.
  List<Val> constants = List.of();

  /// The elements that the enclosing quantifiers have bound, the outermost first.
  private final List<Val> bound = new ArrayList<>();

  RandomChooser(SplittableRandom random) {
    this.random = random;
  }

  /// Returns all elements that `\E` has chosen on the way to the current alternative.
  List<Val> choices() {
    var all = new ArrayList<>(constants);
    all.addAll(bound);
    return all;
  }

  /// Whether the search is to try no further alternative.
  abstract boolean isOver();

  @Override
  public void tryEach(int count, IntConsumer alternative) {
    long stride = count <= 2 ? 1 : STRIDES[random.nextInt(STRIDES.length)] % count;
    long index = count <= 1 ? 0 : random.nextInt(count);
    for (int tried = 0; tried < count && !isOver(); tried++) {
      alternative.accept((int) index);
      index += index + stride < count ? stride : stride - count;
    }
  }

  @Override
  public void tryElements(SetVal elements, Consumer<Val> body) {
    tryEach(
        elements.size(),
        i -> {
          bound.add(elements.get(i));
          body.accept(elements.get(i));
          bound.removeLast();
        });
  }
}
