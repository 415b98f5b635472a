package tern.tla.walk;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntFunction;
import tern.tla.eval.value.Atom;
import tern.tla.eval.value.FunVal;
import tern.tla.eval.value.Pool;
import tern.tla.eval.value.SetVal;
import tern.tla.eval.value.Val;

/// Moves walks to a new pool of values. A pool frees nothing, so endless walks would fill any heap.
public final class Renumbering {
  private final Pool old;
  private final Pool fresh;

  /// The new number for each old one, or 0 until it is needed.
  private final int[] numbers;

  private final Set<WalkPrefix> moved = new HashSet<>();

  public Renumbering(Pool old, Pool fresh) {
    this.old = old;
    this.fresh = fresh;
    this.numbers = new int[old.size()];
  }

  /// Gives the states of a walk the numbers of the new pool.
  public void move(WalkPrefix walk) {
    for (var at = walk; at != null && moved.add(at); at = at.before) {
      int[] state = at.state;
      Arrays.setAll(state, i -> number(state[i]));
    }
  }

  private int number(int oldNumber) {
    if (numbers[oldNumber] == 0) {
      numbers[oldNumber] = fresh.number(copy(old.get(oldNumber)));
    }
    return numbers[oldNumber];
  }

  private Val copy(Val value) {
    if (value instanceof Atom atom) {
      return switch (atom.kind()) {
        case BOOLEAN -> atom;
        case INTEGER -> Atom.of(atom.integer());
        case STRING -> fresh.string(atom.text());
        case MODEL_VALUE -> fresh.modelValue(atom.text());
        case OPAQUE -> fresh.opaque(atom.text());
      };
    } else if (value instanceof FunVal function) {
      return new FunVal(part(function.keys()).set(), parts(function.size(), function::result));
    }
    return SetVal.of(parts(value.set().size(), value.set()::get));
  }

  private Val[] parts(int count, IntFunction<Val> oldPart) {
    Val[] parts = new Val[count];
    Arrays.setAll(parts, i -> part(oldPart.apply(i)));
    return parts;
  }

  private Val part(Val oldPart) {
    return fresh.get(number(old.number(oldPart)));
  }
}
