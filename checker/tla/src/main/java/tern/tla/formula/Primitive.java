package tern.tla.formula;

/// An operator of TLA+ itself, or one that a standard or community module implements in Java. The
/// operands are in the order in which they are written.
public enum Primitive implements Symbol {
  /// A conjunction of any number of operands, as [#OR] is a disjunction.
  AND(2),
  OR(2),
  NOT(1),
  IMPLIES(2),
  EQUIVALENT(2),
  EQUAL(2),
  UNEQUAL(2),
  /// Tern's own operator: the value of its operand, or `FALSE` if that has none.
  ATTEMPT(1),

  PRIME(1),
  UNCHANGED(1),
  ENABLED(1),
  /// `[A]_v`
  STEP_OR_STUTTER(2),
  /// `<<A>>_v`
  CHANGING_STEP(2),

  /// `{a, b, c}`
  SET(0),
  IN(2),
  NOT_IN(2),
  SUBSET_OF(2),
  CUP(2),
  CAP(2),
  SET_MINUS(2),
  /// `SUBSET S`
  POWER_SET(1),
  UNION(1),
  /// `S \X T`, with any number of operands
  PRODUCT(2),
  /// `[S -> T]`
  FUNCTION_SET(2),
  /// `[a : S, b : T]`, whose operands are each field's name as a text and then its set
  RECORD_SET(0),
  BOOLEAN(0),
  STRING(0),

  /// `<<a, b, c>>`
  TUPLE(0),
  /// `[a |-> x, b |-> y]`, with operands as for [#RECORD_SET]
  RECORD(0),
  /// `f[x]` or `r.a`. The argument of `f[x, y]` is a tuple.
  APPLY(2),
  DOMAIN(1),

  // Naturals and Integers
  NAT(0),
  INT(0),
  PLUS(2),
  MINUS(2),
  TIMES(2),
  DIV(2),
  MOD(2),
  POWER(2),
  NEGATE(1),
  LESS(2),
  AT_MOST(2),
  GREATER(2),
  AT_LEAST(2),
  INTERVAL(2),

  // FiniteSets
  CARDINALITY(1),
  IS_FINITE_SET(1),

  // Sequences
  SEQ(1),
  LEN(1),
  HEAD(1),
  TAIL(1),
  APPEND(2),
  CONCAT(2),
  SUB_SEQ(3),
  SELECT_SEQ(2),

  // TLC
  /// `a :> b`
  MAPS_TO(2),
  /// `f @@ g`
  MERGE(2),
  PERMUTATIONS(1),
  SORT_SEQ(2),
  TO_STRING(1),
  ASSERT(2),
  PRINT(2),
  PRINT_T(1),
  TLC_EVAL(1),

  // Tern's overrides of the community modules
  SET_TO_SEQ(1),
  FOLD_SET(3),
  FOLD_FUNCTION_ON_SET(4),
  FOLD_BAG(3);

  private final int arity;

  Primitive(int arity) {
    this.arity = arity;
  }

  /// Returns the number of operands that it takes when it is passed as an argument.
  public int arity() {
    return arity;
  }
}
