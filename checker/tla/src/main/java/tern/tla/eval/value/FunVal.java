package tern.tla.eval.value;

/// A finite function. Records and sequences are functions too.
public final class FunVal extends Val {
  final SetVal domain;

  /// The result for each element of the domain.
  final Val[] results;

  /// Creates a function from concrete results. It takes over the array.
  public FunVal(SetVal domain, Val[] results) {
    this.domain = domain;
    this.results = results;
  }

  /// Returns the sequence of these concrete values. It takes over the array.
  public static FunVal sequence(Val... items) {
    return new FunVal(SetVal.oneTo(items.length), items);
  }

  /// Returns the function that maps distinct keys, in any order, to concrete results.
  public static FunVal of(Val[] keys, Val[] results) {
    var domain = SetVal.of(keys.clone());
    Val[] sorted = new Val[keys.length];
    for (int i = 0; i < keys.length; i++) {
      sorted[domain.indexOf(keys[i])] = results[i];
    }
    return new FunVal(domain, sorted);
  }

  public SetVal keys() {
    return domain;
  }

  public int size() {
    return results.length;
  }

  /// Returns the result for the key at a position of the domain.
  public Val result(int index) {
    return results[index];
  }

  public boolean isSequence() {
    return domain.isOneToN();
  }

  /// Returns the position of a key, which must be in the domain.
  public int indexOf(Val key) {
    int index = domain.indexOf(key);
    if (index < 0) {
      throw new Undefined("a key outside a function's domain");
    }
    return index;
  }

  /// Returns this function with another concrete result at one position.
  @SuppressWarnings("ReferenceEquality") // an unchanged function keeps its number
  public FunVal with(int index, Val result) {
    if (results[index] == result) {
      return this;
    }
    Val[] changed = results.clone();
    changed[index] = result;
    return new FunVal(domain, changed);
  }

  /// Returns `key :> result`.
  public static FunVal single(Val key, Val result) {
    return new FunVal(new SetVal(key.concrete()), new Val[] {result.concrete()});
  }

  /// Returns `this @@ other`.
  public FunVal merge(FunVal other) {
    var keys = Sets.merge(domain, other.domain);
    Val[] merged = new Val[keys.size()];
    int own = 0;
    int others = 0;
    for (int i = 0; i < merged.length; i++) {
      boolean isOwn = own < size() && Order.equal(domain.get(own), keys.get(i));
      boolean isOthers =
          !isOwn || (others < other.size() && Order.equal(other.domain.get(others), keys.get(i)));
      merged[i] = isOwn ? results[own++] : other.results[others];
      others += isOthers ? 1 : 0;
    }
    return new FunVal(keys, merged);
  }
}
