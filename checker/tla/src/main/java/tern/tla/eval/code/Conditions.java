package tern.tla.eval.code;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import tern.tla.eval.value.Atom;
import tern.tla.eval.value.SetVal;
import tern.tla.eval.value.Val;

/// Formulas that are always tested together. Those that read parts of the same values share one
/// memo, so most states cost one lookup for each such group.
public final class Conditions {
  private final int size;
  private final Expr[] groups;

  public Conditions(List<Expr> formulas, Caches caches) {
    var byParents = new LinkedHashMap<Set<Path>, List<Integer>>();
    for (int i = 0; i < formulas.size(); i++) {
      var parents =
          formulas.get(i).inputs().paths.stream()
              .map(it -> it instanceof Path.Member member ? member.parent : it)
              .collect(toSet());
      byParents.computeIfAbsent(parents, _ -> new ArrayList<>()).add(i);
    }
    this.size = formulas.size();
    this.groups =
        byParents.values().stream()
            .map(it -> caches.around(new Group(it, formulas, caches)))
            .toArray(Expr[]::new);
  }

  /// Returns the positions of the true formulas. It fails if any formula does.
  public BitSet test(Env env) {
    var truths = new BitSet(size);
    for (Expr group : groups) {
      SetVal positions = group.eval(env).set();
      for (int i = 0; i < positions.size(); i++) {
        truths.set(positions.get(i).integer());
      }
    }
    return truths;
  }

  /// The set of those among some positions at which the formula is true.
  private static final class Group extends Expr {
    private final Val[] positions;

    Group(List<Integer> positions, List<Expr> formulas, Caches caches) {
      super(ALLOCATION, array(positions.stream().map(formulas::get).toList()));
      this.positions =
          positions.stream()
              .map(it -> caches.constant(Atom.of(it.intValue())).value)
              .toArray(Val[]::new);
    }

    @Override
    public Val eval(Env env) {
      Val[] found = new Val[parts.length];
      int count = 0;
      for (int i = 0; i < parts.length; i++) {
        if (parts[i].test(env)) {
          found[count++] = positions[i];
        }
      }
      return SetVal.ofSorted(found, count);
    }
  }
}
