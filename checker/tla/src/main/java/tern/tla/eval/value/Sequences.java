package tern.tla.eval.value;

import java.util.Arrays;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// The operators on sequences. As in TLC, some of them also take strings.
public final class Sequences {
  private Sequences() {}

  static Val[] items(Val sequence) {
    FunVal function = sequence.function();
    if (!function.isSequence()) {
      throw Val.expected("a sequence");
    }
    return function.results;
  }

  public static int length(Val sequence) {
    return Order.isString(sequence) ? text(sequence).length() : items(sequence).length;
  }

  public static Val head(Val sequence) {
    Val[] items = items(sequence);
    if (items.length == 0) {
      throw new Undefined("the head of an empty sequence");
    }
    return items[0];
  }

  public static Val tail(Val sequence, Pool pool) {
    int length = length(sequence);
    if (length == 0) {
      throw new Undefined("the tail of an empty sequence");
    }
    return subSeq(sequence, 2, length, pool);
  }

  public static Val subSeq(Val sequence, int first, int last, Pool pool) {
    int length = length(sequence);
    boolean isEmpty = first > last;
    if (!isEmpty && (first < 1 || last > length)) {
      throw new Undefined("a SubSeq beyond its sequence");
    }
    int from = isEmpty ? 0 : first - 1;
    int to = isEmpty ? 0 : last;
    return Order.isString(sequence)
        ? pool.string(text(sequence).substring(from, to))
        : FunVal.sequence(Arrays.copyOfRange(items(sequence), from, to));
  }

  public static Val append(Val sequence, Val item) {
    return joined(items(sequence), item.concrete());
  }

  public static Val concat(Val first, Val second, Pool pool) {
    return Order.isString(first) && Order.isString(second)
        ? pool.string(text(first) + text(second))
        : joined(items(first), items(second));
  }

  private static Val joined(Val[] first, Val... rest) {
    Val[] all = Arrays.copyOf(first, first.length + rest.length);
    System.arraycopy(rest, 0, all, first.length, rest.length);
    return FunVal.sequence(all);
  }

  public static Val select(Val sequence, Predicate<Val> test) {
    Val[] kept = items(sequence).clone();
    int size = 0;
    for (Val item : items(sequence)) {
      if (test.test(item)) {
        kept[size++] = item;
      }
    }
    return FunVal.sequence(Arrays.copyOf(kept, size));
  }

  /// Sorts by insertion. TLC does so too, which shows if `precedes` is not a strict order.
  public static Val sort(Val sequence, BiPredicate<Val, Val> precedes) {
    Val[] items = items(sequence).clone();
    for (int i = 1; i < items.length; i++) {
      Val item = items[i];
      int place = i;
      for (; place > 0 && precedes.test(item, items[place - 1]); place--) {
        items[place] = items[place - 1];
      }
      items[place] = item;
    }
    return FunVal.sequence(items);
  }

  /// Returns the elements of a set in ascending order.
  public static Val ofSet(Val set, Pool pool) {
    return FunVal.sequence(pool.inKnownOrder(set).elements);
  }

  /// Returns `ToString(value)`. TLC's text of a larger value depends on how it was computed.
  public static Val toString(Val value, Pool pool) {
    if (value instanceof Atom atom && atom.kind != Atom.Kind.OPAQUE) {
      if (atom.kind != Atom.Kind.STRING) {
        return pool.string(atom.text());
      } else if (atom.text().chars().allMatch(Sequences::isPlain)) {
        return pool.string('"' + atom.text() + '"');
      }
    }
    throw new Undefined("ToString");
  }

  private static boolean isPlain(int character) {
    return character >= ' ' && character != '"' && character != '\\';
  }

  private static String text(Val string) {
    return ((Atom) string).text();
  }
}
