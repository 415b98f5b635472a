package tern.tla.formula;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The thing that a name refers to. Two names refer to the same thing if their symbols are equal.
public sealed interface Symbol permits Primitive, Symbol.Variable, Symbol.Local, Symbol.Definition {
  /// Returns a call of this symbol.
  default Formula of(Formula... arguments) {
    return of(List.of(arguments));
  }

  default Formula of(List<Formula> arguments) {
    return new Formula.Call(this, arguments, this instanceof Definition it ? it.name() : "");
  }

  /// A variable of the root module, by its position in [ResolvedSpec#variables].
  record Variable(int index) implements Symbol {}

  /// A name that gets its meaning from an enclosing formula: a parameter, a bound name, or a
  /// constant or variable of an instantiated module. Compared by identity.
  final class Local implements Symbol {
    private final int arity;
    private final boolean isVariable;

    public Local(int arity, boolean isVariable) {
      this.arity = arity;
      this.isVariable = isVariable;
    }

    public int arity() {
      return arity;
    }

    /// Whether it is declared as a `VARIABLE`.
    public boolean isVariable() {
      return isVariable;
    }
  }

  /// A defined operator, or a constant with its value from the configuration. Compared by identity.
  final class Definition implements Symbol {
    private final String name;
    private final List<Symbol> parameters;
    private final boolean isRecursive;
    private final boolean isConstant;
    private @Nullable Formula body;

    public Definition(
        String name, List<Symbol> parameters, boolean isRecursive, boolean isConstant) {
      this.name = name;
      this.parameters = List.copyOf(parameters);
      this.isRecursive = isRecursive;
      this.isConstant = isConstant;
    }

    /// Sets the body, which may refer to this definition.
    public void define(Formula formula) {
      body = formula;
    }

    /// Returns a definition with this name and these parameters.
    public Definition withBody(Formula other) {
      var copy =
          new Definition(name, parameters, /* isRecursive= */ false, /* isConstant= */ false);
      copy.define(other);
      return copy;
    }

    public String name() {
      return name;
    }

    public List<Symbol> parameters() {
      return parameters;
    }

    public boolean isRecursive() {
      return isRecursive;
    }

    /// Whether the body has the constant level if its arguments do. This only guides inlining.
    public boolean isConstant() {
      return isConstant;
    }

    public Formula body() {
      return Objects.requireNonNull(body, name);
    }
  }
}
