package tern.tla.eval.value;

/// A TLA+ value. A value that a [Pool] has returned may be shared between threads; any other
/// belongs to the thread that has computed it.
public abstract sealed class Val permits Atom, SetVal, FunVal, LazySet, LazyFunction {
  /// The value's number in the pool, or 0 if nobody has asked for it.
  int number;

  Val() {}

  /// Whether this is the concrete form of the value.
  public final boolean isConcrete() {
    return !(this instanceof LazySet || this instanceof LazyFunction);
  }

  /// Returns the concrete form, for which a lazy value is listed.
  public final Val concrete() {
    if (this instanceof LazySet set) {
      return set.listed();
    }
    return this instanceof LazyFunction function ? function.listed() : this;
  }

  @SuppressWarnings("ReferenceEquality") // there are only two booleans
  public final boolean truth() {
    if (this != Atom.TRUE && this != Atom.FALSE) {
      throw expected("a boolean");
    }
    return this == Atom.TRUE;
  }

  public final int integer() {
    if (this instanceof Atom atom && atom.kind == Atom.Kind.INTEGER) {
      return atom.rank;
    }
    throw expected("an integer");
  }

  public final SetVal set() {
    if (this instanceof SetVal set) {
      return set;
    } else if (this instanceof LazySet set) {
      return set.listed();
    }
    throw expected("a set");
  }

  public final FunVal function() {
    if (this instanceof FunVal function) {
      return function;
    } else if (this instanceof LazyFunction function) {
      return function.listed();
    }
    throw expected("a function");
  }

  /// Whether `element \in this`.
  public final boolean contains(Val element) {
    return this instanceof LazySet set ? set.has(element) : set().indexOf(element) >= 0;
  }

  /// Returns `this[key]`.
  public final Val apply(Val key) {
    if (this instanceof FunVal function) {
      return function.results[function.indexOf(key)];
    } else if (this instanceof LazyFunction function) {
      return function.at(key);
    }
    throw expected("a function");
  }

  /// Returns `DOMAIN this`.
  public final Val domain() {
    return this instanceof LazyFunction function ? function.domain : function().domain;
  }

  /// Returns this value, which must be a set, without listing it.
  public final Val requireSet() {
    return this instanceof LazySet ? this : set();
  }

  static Undefined expected(String what) {
    return new Undefined("a value that is not " + what);
  }
}
