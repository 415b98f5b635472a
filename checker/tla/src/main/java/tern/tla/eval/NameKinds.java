package tern.tla.eval;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import tern.engine.store.IntArray;
import tern.tla.eval.value.Atom;
import tern.tla.eval.value.FunVal;
import tern.tla.eval.value.Pool;
import tern.tla.eval.value.SetVal;
import tern.tla.eval.value.Val;
import tern.tla.tlc.TlcException;
import tern.tla.wire.Fault;
import tern.tla.wire.NameUse;

/// Remembers whether the name of a model value stands for that value or for a string in the states
/// of a spec, since a `Value` has a string for both. The rule is that of TLC's process: a name has
/// one kind wherever it is a key, and one kind everywhere else. Thread-safe.
final class NameKinds {
  private final Pool pool;
  private final Set<String> modelValues;
  private final Map<NameUse, Boolean> areModelValues = new ConcurrentHashMap<>();

  /// Has 1 for the number of each set and function whose names have been noted.
  private final IntArray noted = new IntArray();

  NameKinds(Pool pool, List<String> modelValues) {
    this.pool = pool;
    this.modelValues = Set.copyOf(modelValues);
  }

  boolean isDeclared(NameUse use) {
    return modelValues.contains(use.name());
  }

  /// Whether a name in a state is a model value.
  ///
  /// @param ifUnseen answers for a declared name that no state has had at such a place
  boolean isModelValue(NameUse use, Predicate<NameUse> ifUnseen) {
    return isDeclared(use) && areModelValues.computeIfAbsent(use, ifUnseen::test);
  }

  /// Notes the names in a part of a state.
  ///
  /// @throws TlcException if one of them has had the other kind
  void note(Val value, boolean isKey) {
    if (value instanceof Atom atom) {
      noteAtom(atom, isKey);
    } else if (!modelValues.isEmpty() && noted.get(pool.number(value)) == 0) {
      if (value instanceof FunVal function) {
        for (int i = 0; i < function.size(); i++) {
          note(function.keys().get(i), /* isKey= */ true);
          note(function.result(i), /* isKey= */ false);
        }
      } else if (value instanceof SetVal set) {
        for (int i = 0; i < set.size(); i++) {
          note(set.get(i), /* isKey= */ false);
        }
      }
      noted.set(pool.number(value), 1);
    }
  }

  private void noteAtom(Atom atom, boolean isKey) {
    boolean isModelValue = atom.kind() == Atom.Kind.MODEL_VALUE;
    if (isModelValue || atom.kind() == Atom.Kind.STRING) {
      var use = new NameUse(atom.text(), isKey);
      if (isDeclared(use) && isModelValue(use, _ -> isModelValue) != isModelValue) {
        throw new TlcException(Fault.ofAmbiguous(atom.text()), /* state= */ null);
      }
    }
  }
}
