package tern.tla.syntax;

import java.nio.file.Path;
import java.util.List;

/// A constant, a variable or an operator of a TLA+ module.
///
/// @param parameters whether the operator has parameters
/// @param parameterNames their names, in order; empty for an infix, prefix or postfix operator
/// @param body the defining expression, without comments and with whitespace collapsed, followed by
///   the substitutions of each `INSTANCE` through which it is imported
/// @param conjuncts the conjuncts of the body, apart from `WF_` and `SF_` formulas
/// @param line the line of `file` on which the statement begins
public record Declaration(
    String name,
    Kind kind,
    boolean parameters,
    List<String> parameterNames,
    String body,
    List<String> conjuncts,
    Path file,
    int line) {
  public enum Kind {
    CONSTANT,
    VARIABLE,
    OPERATOR
  }

  /// Returns a declaration without parameters or conjuncts: a constant, a variable or an instance.
  static Declaration simple(String name, Kind kind, String body, Path file, int line) {
    return new Declaration(
        name, kind, /* parameters= */ false, List.of(), body, List.of(), file, line);
  }

  /// Whether both declarations have the same text, wherever they are.
  public boolean isLike(Declaration other) {
    return kind == other.kind && parameters == other.parameters && body.equals(other.body);
  }

  /// Returns this operator as an instance with these substitutions imports it.
  Declaration with(String substitutions) {
    var whole = body + " WITH " + substitutions;
    return new Declaration(
        name, kind, parameters, parameterNames, whole, List.of(whole), file, line);
  }
}
