package tern.tla.child.export;

import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.tla.formula.Formula;
import tern.tla.formula.Symbol;
import tern.tla.formula.Symbol.Definition;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.semantic.ThmOrAssumpDefNode;
import tlc2.tool.impl.Tool;
import tlc2.util.Vect;
import tlc2.value.impl.OpRcdValue;
import tlc2.value.impl.OpValue;

/// Resolves SANY's names under the configuration. A name always gives the same [Symbol].
///
/// TLC attaches its meanings to SANY's nodes. On a name, it stores a value or a replacement from
/// the configuration, but also the value of a definition that it has evaluated ahead. On the body
/// of a definition, it stores a Java override, or the configuration's entry for that module.
final class Symbols {
  private final int toolId;
  private final Literals literals;
  private final Function<SemanticNode, Formula> export;
  private final IdentityHashMap<SymbolNode, Symbol> meanings = new IdentityHashMap<>();
  private final IdentityHashMap<SymbolNode, Definition> definitions = new IdentityHashMap<>();

  /// The definitions of the root module that have an entry in the configuration.
  private final Set<SymbolNode> configured = new HashSet<>();

  /// The definitions that are being exported, inside the innermost `RECURSIVE` one.
  private Set<SymbolNode> open = new HashSet<>();

  Symbols(Tool tool, Literals literals, Function<SemanticNode, Formula> export) {
    this.toolId = tool.getId();
    this.literals = literals;
    this.export = export;
    OpDeclNode[] variables = tool.getSpecProcessor().getVariablesNodes();
    for (int i = 0; i < variables.length; i++) {
      meanings.put(variables[i], new Symbol.Variable(i));
    }
    var config = tool.getModelConfig();
    Set<Object> names = new HashSet<>(config.getOverrides().keySet());
    for (int i = 0; i < config.getConstants().size(); i++) {
      names.add(((Vect<?>) config.getConstants().elementAt(i)).elementAt(0));
    }
    for (OpDefNode operator : tool.getSpecProcessor().getRootModule().getOpDefs()) {
      if (names.contains(operator.getName().toString())) {
        configured.add(operator);
      }
    }
  }

  Symbol of(SymbolNode name) {
    if (name instanceof OpDefNode operator && operator.getBody() != null) {
      Object override = overrideOf(operator);
      if (override == null || override instanceof OpDefNode) {
        return definition(override instanceof OpDefNode replacement ? replacement : operator);
      }
    }
    Symbol known = meanings.get(name);
    if (known == null) {
      known = resolve(name);
      meanings.putIfAbsent(name, known);
    }
    return known;
  }

  List<Symbol> all(SymbolNode[] names) {
    return Stream.of(names).map(this::of).toList();
  }

  /// Returns the meaning of a definition in TLC; null if that is its own body.
  private @Nullable Object overrideOf(OpDefNode operator) {
    if (configured.contains(operator)) {
      return operator.getToolObject(toolId);
    }
    SemanticNode body = operator.getBody();
    while (body.getToolObject(toolId) == null && body instanceof SubstInNode instance) {
      body = instance.getBody();
    }
    return body.getToolObject(toolId);
  }

  /// Whether TLC evaluates a definition by its own body.
  boolean hasOwnBody(OpDefNode operator) {
    return overrideOf(operator) == null;
  }

  private Symbol resolve(SymbolNode name) {
    return switch (name) {
      case FormalParamNode _ -> new Symbol.Local(name.getArity(), /* isVariable= */ false);
      case OpDeclNode _ when name.getToolObject(toolId) == null ->
          new Symbol.Local(name.getArity(), name.getKind() == ASTConstants.VariableDeclKind);
      case OpDeclNode constant -> constant(constant, constant.getToolObject(toolId));
      case ThmOrAssumpDefNode theorem ->
          define(theorem, theorem.getParams(), /* isRecursive= */ false, theorem.getBody());
      case OpDefNode operator when operator.getBody() != null ->
          overridden(operator, Objects.requireNonNull(overrideOf(operator)));
      default -> builtIn(name);
    };
  }

  private Symbol builtIn(SymbolNode name) {
    var primitive = Primitives.ofBuiltIn(name.getName().toString());
    return primitive != null ? primitive : forTlc(name, name.getName().toString());
  }

  /// A constant is a definition of its own, since an `INSTANCE` may substitute for it.
  private Symbol constant(OpDeclNode name, Object value) {
    if (!(value instanceof OpDefNode) && ofValue(name, value) instanceof Definition literal) {
      return literal;
    }
    boolean isConstant =
        !(value instanceof OpDefNode it) || it.getLevel() == LevelConstants.ConstantLevel;
    var constant = withNewParameters(name, isConstant);
    meanings.put(name, constant);
    Symbol meaning = value instanceof OpDefNode it ? definition(it) : ofValue(name, value);
    List<Formula> arguments = constant.parameters().stream().map(Symbol::of).toList();
    constant.define(new Formula.Call(meaning, arguments, constant.name()));
    return constant;
  }

  private Symbol overridden(OpDefNode operator, Object value) {
    return !configured.contains(operator) && BagOperators.include(value)
        ? BagOperators.guarded(definition(operator))
        : ofValue(operator, value);
  }

  private Symbol ofValue(SymbolNode name, Object value) {
    var primitive = Primitives.ofOverride(value);
    if (primitive != null) {
      return primitive;
    } else if (value instanceof OpValue && !(value instanceof OpRcdValue)) {
      boolean isStandard = value.toString().contains(" tlc2.module.");
      return forTlc(name, (isStandard ? "" : "the Java override of ") + name.getName());
    }
    var constant = withNewParameters(name, /* isConstant= */ true);
    constant.define(
        value instanceof OpRcdValue table
            ? literals.table(table, constant.parameters())
            : literals.of(value));
    return constant;
  }

  /// Returns a definition with its TLA+ body, whatever the configuration says about it.
  Definition definition(OpDefNode operator) {
    if (open.contains(operator) && !operator.getInRecursive()) {
      return forTlc(operator, "the replacement by which " + operator.getName() + " calls itself");
    }
    return define(operator, operator.getParams(), operator.getInRecursive(), operator.getBody());
  }

  private Definition define(
      SymbolNode name,
      FormalParamNode @Nullable [] parameters,
      boolean isRecursive,
      SemanticNode body) {
    Definition definition = definitions.get(name);
    if (definition == null) {
      definition =
          new Definition(
              name.getName().toString(),
              parameters == null ? List.of() : all(parameters),
              isRecursive,
              name.getLevel() == LevelConstants.ConstantLevel);
      definitions.put(name, definition);
      Set<SymbolNode> outer = open;
      open = isRecursive ? new HashSet<>() : outer;
      open.add(name);
      definition.define(export.apply(body));
      open.remove(name);
      open = outer;
    }
    return definition;
  }

  private static Definition forTlc(SymbolNode name, String reason) {
    var definition = withNewParameters(name, /* isConstant= */ false);
    definition.define(new Formula.ForTlc(reason));
    return definition;
  }

  private static Definition withNewParameters(SymbolNode name, boolean isConstant) {
    List<Symbol> parameters =
        Stream.<Symbol>generate(() -> new Symbol.Local(0, /* isVariable= */ false))
            .limit(Math.max(0, name.getArity()))
            .toList();
    return new Definition(
        name.getName().toString(), parameters, /* isRecursive= */ false, isConstant);
  }
}
