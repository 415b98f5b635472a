package tern.engine.liveness;

import java.util.Arrays;
import tern.engine.explore.Limits;
import tern.engine.store.TooLargeException;
import tern.engine.text.Text;

/// A growable stack of ints.
final class IntStack {
  /// The greatest size. It exceeds the number of states, so only a stack of steps can reach it.
  private static final int MAX_SIZE = Limits.MAX_STATES + 100_000_000;

  private int[] numbers = new int[8];
  private int size;

  void push(int number) {
    if (size == numbers.length) {
      numbers = Arrays.copyOf(numbers, longer(size));
    }
    numbers[size++] = number;
  }

  /// Returns the length to which a full array grows.
  static int longer(int length) {
    if (length == MAX_SIZE) {
      throw new TooLargeException(
          Text.format(
              "the liveness check would have to hold more than %,d steps at once", MAX_SIZE));
    }
    return (int) Math.min(2L * length, MAX_SIZE);
  }

  int pop() {
    return numbers[--size];
  }

  int top() {
    return numbers[size - 1];
  }

  int get(int index) {
    return numbers[index];
  }

  int size() {
    return size;
  }

  /// Removes and returns the elements from index `index` to the top.
  int[] popFrom(int index) {
    var popped = Arrays.copyOfRange(numbers, index, size);
    size = index;
    return popped;
  }

  /// Removes all elements, and returns the distinct ones in ascending order.
  int[] popDistinct() {
    Arrays.sort(numbers, 0, size);
    int distinct = 0;
    for (int i = 0; i < size; i++) {
      if (i == 0 || numbers[i] != numbers[distinct - 1]) {
        numbers[distinct++] = numbers[i];
      }
    }
    size = 0;
    return Arrays.copyOf(numbers, distinct);
  }

  int[] toArray() {
    return Arrays.copyOf(numbers, size);
  }
}
