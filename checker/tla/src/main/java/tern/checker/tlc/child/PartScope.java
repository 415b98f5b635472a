package tern.checker.tlc.child;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.tla.support.Excerpt;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.UserValue;
import tlc2.value.impl.Value;

/// The surroundings in which a [FailingPart] is evaluated and described.
///
/// @param variables the variables that the quantifiers around the part have bound, outermost first
/// @param deadline the value of [System#nanoTime] after which no evaluation begins
record PartScope(
    ITool tool, TLCState state, Context bound, List<Variable> variables, long deadline) {
  private static final Duration BUDGET = Duration.ofSeconds(2);

  /// The maximum length of a formula or a value in a description.
  private static final int MAX_LENGTH = 160;

  /// A bound variable, whose text is needed only if a part fails.
  record Variable(String name, Supplier<String> text) {}

  static PartScope outermost(ITool tool, TLCState state) {
    return new PartScope(
        tool, state, Context.Empty, List.of(), System.nanoTime() + BUDGET.toNanos());
  }

  PartScope with(Context other) {
    return new PartScope(tool, state, other, variables, deadline);
  }

  PartScope with(Variable variable) {
    var more = Stream.concat(variables.stream(), Stream.of(variable)).toList();
    return new PartScope(tool, state, bound, more, deadline);
  }

  PartScope inside(SubstInNode instance) {
    return with(Formulas.substituted(tool, instance, bound));
  }

  /// Returns the scope of an operator's body, in which a parameter hides a variable of its name,
  /// unless it receives that variable.
  PartScope inside(OpDefNode operator, OpApplNode call) {
    var visible = new ArrayList<>(variables);
    for (int i = 0; i < operator.getParams().length; i++) {
      var name = operator.getParams()[i].getName().toString();
      if (!Formulas.source(call.getArgs()[i]).equals(name)) {
        visible.removeIf(it -> it.name().equals(name));
      }
    }
    var context = Formulas.inCall(tool, operator, call, bound);
    return new PartScope(tool, state, context, visible, deadline);
  }

  /// Returns the scope of a quantifier's body. A set is named if it depends on the state.
  PartScope inside(OpApplNode quantifier, Context binding) {
    var scope = with(binding);
    var sets = quantifier.getBdedQuantBounds();
    for (int i = 0; i < sets.length; i++) {
      var set = sets[i];
      boolean isNamed =
          set.getLevel() > LevelConstants.ConstantLevel && !quantifier.isBdedQuantATuple()[i];
      for (var name : quantifier.getBdedQuantSymbolLists()[i]) {
        Supplier<String> text =
            () ->
                shown(binding.lookup(name)) + (isNamed ? " in " + shown(Formulas.source(set)) : "");
        scope = scope.with(new Variable(name.getName().toString(), text));
      }
    }
    return scope;
  }

  /// Returns the value or the definition of the name that a call applies.
  Object meaning(OpApplNode call) {
    return Formulas.lookup(tool, call.getOperator(), bound);
  }

  Value value(SemanticNode expression) {
    if (System.nanoTime() - deadline > 0) {
      throw new IllegalStateException("the explanation takes too long");
    }
    return (Value) tool.eval(expression, bound, state);
  }

  boolean isTrue(SemanticNode formula) {
    return ((BoolValue) value(formula)).getVal();
  }

  /// Whether TLC has listed all parts of a value. Printing a set that it has not could take
  /// forever.
  static boolean isListed(Value value) {
    return switch (value) {
      case SetEnumValue set ->
          IntStream.range(0, set.elems.size()).allMatch(i -> isListed(set.elems.elementAt(i)));
      case TupleValue tuple -> Stream.of(tuple.elems).allMatch(PartScope::isListed);
      case RecordValue record -> Stream.of(record.values).allMatch(PartScope::isListed);
      case FcnRcdValue function -> Stream.of(function.values).allMatch(PartScope::isListed);
      default ->
          value instanceof IntervalValue
              || !(value instanceof Enumerable || value instanceof UserValue);
    };
  }

  static String shown(Object value) {
    return Excerpt.of(value.toString(), MAX_LENGTH);
  }

  /// Returns the line for a false formula in this scope.
  ///
  /// @param values the values that the formula reads, each as an equation
  String describe(SemanticNode place, String formula, List<String> values) {
    var innermost = new LinkedHashMap<String, String>();
    variables.forEach(it -> innermost.putLast(it.name(), it.name() + " = " + it.text().get()));
    var clauses = new ArrayList<String>();
    if (!innermost.isEmpty()) {
      clauses.add(" for " + String.join(", ", innermost.values()));
    }
    if (!values.isEmpty()) {
      clauses.add(" where " + String.join(", ", values));
    }
    var at = place.getLocation();
    return "%s.tla:%s  %s  is false%s"
        .formatted(at.source(), at.beginLine(), shown(formula), String.join(",", clauses));
  }
}
