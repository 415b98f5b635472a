package tern.tla.formula;

/// The first byte of a formula or a symbol between [SpecWriter] and [SpecReader].
enum Tag {
  NONE,
  TRUTH,
  NUMERAL,
  TEXT,
  MODEL_VALUE,
  CALL,
  OPERATOR,
  BINDING,
  RECURSIVE_FUNCTION,
  EXCEPT,
  OLD_VALUE,
  IF,
  LET,
  INSTANCE,
  NAMED,
  FOR_TLC,

  /// A symbol that has been written before.
  KNOWN,
  PRIMITIVE,
  VARIABLE,
  LOCAL,
  DEFINITION
}
