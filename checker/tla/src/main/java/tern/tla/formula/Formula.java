package tern.tla.formula;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A TLA+ expression in which each name is resolved to its [Symbol].
public sealed interface Formula {
  record Truth(boolean value) implements Formula {}

  record Numeral(int value) implements Formula {}

  record Text(String value) implements Formula {}

  record ModelValue(String name) implements Formula {}

  /// A name, or an operator that is applied to arguments.
  ///
  /// @param writtenName the name in the spec's text, which the configuration may have replaced
  record Call(Symbol symbol, List<Formula> arguments, String writtenName) implements Formula {}

  /// An operator that is passed as an argument. A `LAMBDA` is a [Let] around one of these.
  record Operator(Symbol symbol) implements Formula {}

  /// An expression that binds names, such as `\E x \in S : body`.
  record Binding(Binder binder, List<Bound> bounds, Formula body) implements Formula {}

  /// The right side of `f[x \in S] == body`, in which `self` stands for `f`.
  record RecursiveFunction(Symbol self, List<Bound> bounds, Formula body) implements Formula {}

  /// `[function EXCEPT ![a].b = value]`. Several updates are nested, the first innermost.
  record Except(Formula function, List<Formula> path, Formula value) implements Formula {}

  /// The `@` of the innermost [Except] whose value contains it.
  record OldValue() implements Formula {}

  /// `IF`, or an arm of a `CASE` with the later arms.
  ///
  /// @param otherwise null after the last arm of a `CASE` without `OTHER`
  record If(Formula condition, Formula then, @Nullable Formula otherwise) implements Formula {}

  record Let(List<Symbol.Definition> definitions, Formula body) implements Formula {}

  /// A formula of an instantiated module. The substitutions also apply to the definitions that it
  /// calls.
  record Instance(List<Substitution> substitutions, Formula body) implements Formula {}

  /// A part of the next-state relation that may name the steps that satisfy it. The first final
  /// name on the way to a step counts, or else the last name.
  record Named(String name, List<Formula> arguments, boolean isFinal, Formula body)
      implements Formula {}

  /// An expression that only TLC can evaluate.
  ///
  /// @param reason its cause as a noun phrase, such as `RandomElement`
  record ForTlc(String reason) implements Formula {}

  enum Binder {
    EXISTS,
    FOR_ALL,
    CHOOSE,
    /// `{x \in S : body}`
    FILTER,
    /// `{body : x \in S}`
    IMAGE,
    /// `[x \in S |-> body]`
    FUNCTION
  }

  /// `x \in set`, or with `isTuple`, `<<x, y>> \in set`. Each name of `x, y \in S` has a bound of
  /// its own.
  record Bound(List<Symbol> names, boolean isTuple, Formula set) {}

  /// `target <- replacement`, where the target is a constant or a variable of the module.
  record Substitution(Symbol target, Formula replacement) {}
}
