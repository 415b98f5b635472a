package tern.tla.child.explain;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tern.tla.child.tree.Formulas;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.EvalControl;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/// The surroundings in which a [FailingPart] is evaluated.
///
/// @param origins for the names that have been declared on the way to the part, the body of each
///   `LET` definition, and the set of each bound name if that set depends on the state
record PartScope(ITool tool, TLCState state, Context bound, Map<SymbolNode, SemanticNode> origins) {
  static PartScope outermost(ITool tool, TLCState state) {
    return new PartScope(tool, state, Context.Empty, new IdentityHashMap<>());
  }

  PartScope with(Context other) {
    return new PartScope(tool, state, other, origins);
  }

  PartScope inside(SubstInNode instance) {
    return with(Formulas.substituted(tool, instance, bound));
  }

  PartScope inside(OpDefNode operator, OpApplNode call) {
    return with(Formulas.inCall(tool, operator, call, bound));
  }

  void noteOrigins(LetInNode let) {
    definitions(let).forEach(it -> origins.put(it, it.getBody()));
  }

  /// Returns the definitions that are written in a `LET`, and not taken from an `INSTANCE`.
  static Stream<OpDefNode> definitions(LetInNode let) {
    return Stream.of(let.getLets()).filter(it -> it.getSource().equals(it));
  }

  void noteOrigins(OpApplNode quantifier) {
    var sets = quantifier.getBdedQuantBounds();
    for (int i = 0; i < sets.length; i++) {
      if (sets[i].getLevel() > LevelConstants.ConstantLevel && !quantifier.isBdedQuantATuple()[i]) {
        for (var name : quantifier.getBdedQuantSymbolLists()[i]) {
          origins.put(name, sets[i]);
        }
      }
    }
  }

  /// Returns the bindings in the body of a quantifier, for up to 10,000 choices of its names.
  List<Context> bindings(OpApplNode quantifier) {
    var all = tool.contexts(quantifier, bound, state, TLCState.Empty, EvalControl.Clear);
    return Stream.generate(all::nextElement).takeWhile(Objects::nonNull).limit(10_000).toList();
  }

  /// Returns the value or the definition of the name that a call applies.
  Object meaning(OpApplNode call) {
    return Formulas.lookup(tool, call.getOperator(), bound);
  }

  Value value(SemanticNode expression) {
    return (Value) tool.eval(expression, bound, state);
  }

  /// Returns a value as for applying it, so that TLC computes no result of a function.
  Value lazyValue(SemanticNode expression) {
    return (Value) tool.eval(expression, bound, state, TLCState.Empty, EvalControl.KeepLazy);
  }

  boolean isTrue(SemanticNode formula) {
    return ((BoolValue) value(formula)).getVal();
  }

  /// Whether TLC evaluates a name in evaluating an expression. It does if the evaluation fails once
  /// the name stands for something that is no value.
  boolean evaluates(SemanticNode expression, SymbolNode name) {
    try {
      var _ = with(bound.cons(name, new Object())).value(expression);
      return false;
    } catch (RuntimeException ignored) {
      return true;
    }
  }

  /// Whether TLC has listed all parts of a value. Printing any other could take forever.
  static boolean isListed(Value value) {
    return switch (value) {
      case SetEnumValue set ->
          IntStream.range(0, set.elems.size()).allMatch(i -> isListed(set.elems.elementAt(i)));
      case TupleValue tuple -> Stream.of(tuple.elems).allMatch(PartScope::isListed);
      case RecordValue record -> Stream.of(record.values).allMatch(PartScope::isListed);
      case FcnRcdValue function -> Stream.of(function.values).allMatch(PartScope::isListed);
      default ->
          Stream.of(
                  BoolValue.class,
                  IntValue.class,
                  StringValue.class,
                  ModelValue.class,
                  IntervalValue.class)
              .anyMatch(it -> it.isInstance(value));
    };
  }
}
