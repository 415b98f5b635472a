package tern.tla.eval.value;

/// Compares values as TLC does. The order matters, because `CHOOSE` takes the least candidate.
///
/// Model values come first. Sets and functions are ordered by their size, and then part by part.
/// Values of different types, such as `1` and `"a"`, have no order, and TLA+ does not even say
/// whether they are equal.
@SuppressWarnings("ReferenceEquality") // most equal values are one object
public final class Order {
  private Order() {}

  public static boolean equal(Val a, Val b) {
    if (a == b) {
      return true;
    } else if (a instanceof Atom x && b instanceof Atom y) {
      return compareAtoms(x, y) == 0;
    } else if (Atom.isUntypedModelValue(a) || Atom.isUntypedModelValue(b)) {
      return false;
    }
    return compare(a.concrete(), b.concrete()) == 0;
  }

  /// Compares two concrete values.
  public static int compare(Val a, Val b) {
    if (a == b) {
      return 0;
    }
    return a instanceof Atom x && b instanceof Atom y ? compareAtoms(x, y) : compareLarge(a, b);
  }

  private static int compareAtoms(Atom a, Atom b) {
    if (a.kind != b.kind) {
      return compareUnlike(a, b);
    } else if (a.kind == Atom.Kind.MODEL_VALUE) {
      if (a.type() != b.type() && a.type() != 0 && b.type() != 0) {
        throw unlike();
      }
    } else if (a.kind == Atom.Kind.OPAQUE) {
      throw unlike();
    } else if (a.rank == Atom.UNRANKED && b.rank == Atom.UNRANKED) {
      return a.text().compareTo(b.text());
    }
    return Integer.compare(a.rank, b.rank);
  }

  private static int compareLarge(Val a, Val b) {
    if (a.number == b.number && a.number != 0) {
      return 0;
    } else if (a instanceof FunVal f && b instanceof FunVal g) {
      return compareFunctions(f, g);
    } else if (a instanceof SetVal s && b instanceof SetVal t) {
      return compareInTurn(s.elements, t.elements);
    }
    return compareUnlike(a, b);
  }

  private static int compareFunctions(FunVal f, FunVal g) {
    if (f.domain == g.domain) {
      return compareInTurn(f.results, g.results);
    }
    requireLikeDomains(f.domain, g.domain);
    int order = f.size() - g.size();
    for (int i = 0; order == 0 && i < f.size(); i++) {
      order = compare(f.domain.get(i), g.domain.get(i));
      order = order == 0 ? compare(f.results[i], g.results[i]) : order;
    }
    return order;
  }

  private static int compareInTurn(Val[] some, Val[] others) {
    int order = some.length - others.length;
    for (int i = 0; order == 0 && i < some.length; i++) {
      order = compare(some[i], others[i]);
    }
    return order;
  }

  private static int compareUnlike(Val a, Val b) {
    if (Atom.isUntypedModelValue(a)) {
      return -1;
    } else if (Atom.isUntypedModelValue(b)) {
      return 1;
    }
    throw unlike();
  }

  /// Throws if only one of two domains is that of a record, or if they begin with atoms of
  /// different kinds. TLC may refuse to compare such functions.
  static void requireLikeDomains(SetVal a, SetVal b) {
    if (a.size() > 0 && b.size() > 0) {
      Val first = a.get(0);
      Val other = b.get(0);
      boolean areUnlike =
          (first instanceof Atom x && other instanceof Atom y)
              ? x.kind != y.kind
              : isString(first) != isString(other);
      if (areUnlike) {
        throw unlike();
      }
    }
  }

  static boolean isString(Val value) {
    return value instanceof Atom atom && atom.kind == Atom.Kind.STRING;
  }

  private static Undefined unlike() {
    return new Undefined("a comparison of values of different types");
  }
}
