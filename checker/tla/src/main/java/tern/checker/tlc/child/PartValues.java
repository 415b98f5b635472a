package tern.checker.tlc.child;

import static tlc2.tool.ToolGlobals.OPCODE_fa;
import static tlc2.tool.ToolGlobals.OPCODE_rs;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.Value;

/// Lists the values that a [FailingPart] compares, and the parts of the state that they come from.
final class PartValues {
  private static final int MAX_VALUES = 6;

  /// The length above which the value of a constant is left out, since it cannot be at fault.
  private static final int MAX_CONSTANT_LENGTH = 40;

  /// Matches an expression without names, whose value is plain to see.
  private static final Pattern LITERAL =
      Pattern.compile("(?:\"[^\"]*\"|TRUE|FALSE|BOOLEAN|[^A-Za-z\"])*+");

  private final PartScope scope;

  /// An equation for each expression, by its source.
  private final Map<String, String> equations = new LinkedHashMap<>();

  private PartValues(PartScope scope) {
    this.scope = scope;
  }

  /// Returns an equation, such as `bal[x] = -1`, for each value of a formula.
  static List<String> in(SemanticNode formula, PartScope scope) {
    var values = new PartValues(scope);
    if (formula instanceof OpApplNode call) {
      Stream.of(call.getArgs()).filter(Objects::nonNull).forEach(values::addOperand);
    }
    values.addReads(formula);
    return values.equations.values().stream().limit(MAX_VALUES).toList();
  }

  /// Returns the equation for one expression, unless its value is of no interest.
  static Optional<String> of(SemanticNode expression, PartScope scope) {
    var values = new PartValues(scope);
    values.addOperand(expression);
    return values.equations.values().stream().findFirst();
  }

  private void addOperand(SemanticNode operand) {
    value(operand).filter(it -> !(it instanceof BoolValue)).ifPresent(it -> add(operand, it));
  }

  /// Adds each longest expression such as `log[n].term` that has a value here. One that uses a
  /// variable which is bound inside the formula has none, so `log` takes its place.
  private void addReads(SemanticNode node) {
    var value = isRead(node) ? value(node) : Optional.<Value>empty();
    if (value.isPresent()) {
      add(node, value.get());
    } else if (node instanceof LetInNode let) {
      addReads(let.getBody());
    } else if (node.getChildren() != null) {
      Stream.of(node.getChildren()).filter(Objects::nonNull).forEach(this::addReads);
    }
  }

  private static boolean isRead(SemanticNode node) {
    if (!(node instanceof OpApplNode call)) {
      return false;
    }
    int opcode = SpecTree.opcode(call);
    return opcode == OPCODE_fa
        || opcode == OPCODE_rs
        || (opcode == SpecTree.NOT_BUILT_IN && call.getArgs().length == 0);
  }

  private Optional<Value> value(SemanticNode expression) {
    try {
      return Optional.of(scope.value(expression));
    } catch (RuntimeException ignored) {
      return Optional.empty();
    }
  }

  private void add(SemanticNode expression, Value value) {
    if (!PartScope.isListed(value)) {
      return;
    }
    var source = Formulas.source(expression);
    var text = PartScope.shown(value);
    boolean isKnown =
        text.equals(source)
            || LITERAL.matcher(source).matches()
            || scope.variables().stream()
                .anyMatch(it ->
                    it.name().equals(source) && (it.text().get() + " ").startsWith(text + " "));
    boolean isConstant =
        expression instanceof OpApplNode it
            && it.getLevel() == LevelConstants.ConstantLevel
            && it.getLevelParams().stream().allMatch(name -> scope.bound().lookup(name) == null);
    if (!isKnown && !(isConstant && text.length() > MAX_CONSTANT_LENGTH)) {
      equations.putIfAbsent(source, name(expression, scope) + " = " + text);
    }
  }

  /// Returns the source of an expression. A parameter is followed by its argument: `v = bal[x]`.
  private static String name(SemanticNode expression, PartScope scope) {
    var source = Formulas.source(expression);
    var argument = withArguments(expression, scope);
    return PartScope.shown(source)
        + (argument.equals(source) ? "" : " = " + PartScope.shown(argument));
  }

  /// Returns the source of an expression such as `v.term`, with its argument in place of `v`.
  static String withArguments(SemanticNode expression, PartScope scope) {
    var source = Formulas.source(expression);
    if (expression instanceof OpApplNode call && source.matches("(.* )?INSTANCE .*")) {
      source = call.getOperator().getName().toString(); // an implicit substitution has no text
    }
    if (!isRead(expression)) {
      return source;
    }
    var call = (OpApplNode) expression;
    if (call.getArgs().length > 0) {
      var whole = call.getArgs()[0];
      var prefix = Formulas.source(whole);
      return isRead(whole) && source.startsWith(prefix)
          ? withArguments(whole, scope) + source.substring(prefix.length())
          : source;
    }
    return scope.meaning(call) instanceof LazyValue argument && isRead(argument.expr)
        ? withArguments(argument.expr, scope.with(argument.con))
        : source;
  }
}
