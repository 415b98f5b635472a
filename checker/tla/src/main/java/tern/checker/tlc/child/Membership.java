package tern.checker.tlc.child;

import static tlc2.tool.ToolGlobals.OPCODE_in;
import static tlc2.tool.ToolGlobals.OPCODE_sof;
import static tlc2.tool.ToolGlobals.OPCODE_sor;
import static tlc2.tool.ToolGlobals.OPCODE_subset;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tla2sany.semantic.SubstInNode;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.OpValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/// Finds the innermost part of a value because of which it is not in a set of functions, records,
/// sequences or sets.
///
/// @param path the expression for the value, such as `log[2].from`
record Membership(String path, Value value) {
  /// The name for an element of a set.
  private static final String ELEMENT = "element";

  /// Describes the failing part of a false `\in` or `\subseteq`; empty if it has no smaller one.
  static Optional<String> of(OpApplNode test, PartScope scope) {
    var left = test.getArgs()[0];
    var whole = new Membership(PartValues.withArguments(left, scope), scope.value(left));
    return SpecTree.opcode(test) == OPCODE_in
        ? whole.inParts(test.getArgs()[1], scope)
        : whole.inElements(test.getArgs()[1], scope);
  }

  /// Describes the failing part of this value; empty if the value is in the set.
  private Optional<String> find(SemanticNode set, PartScope scope) {
    if (scope.value(set).member(value)) {
      return Optional.empty();
    }
    var own = path.equals(ELEMENT) ? Stream.<String>of() : Stream.of(equation(path, value));
    var values = Stream.concat(own, PartValues.of(set, scope).stream()).toList();
    return inParts(set, scope)
        .or(() -> Optional.of(scope.describe(set, path + " \\in " + Formulas.source(set), values)));
  }

  private static String equation(String expression, Value value) {
    return expression + " = " + PartScope.shown(value);
  }

  private Optional<String> inParts(SemanticNode set, PartScope scope) {
    if (set instanceof SubstInNode instance) {
      return inParts(instance.getBody(), scope.inside(instance));
    } else if (!(set instanceof OpApplNode)) {
      return Optional.empty();
    }
    var call = (OpApplNode) set;
    return switch (SpecTree.opcode(call)) {
      case SpecTree.NOT_BUILT_IN -> inDefinition(call, scope);
      case OPCODE_sof -> inFunction(call.getArgs()[0], call.getArgs()[1], scope);
      case OPCODE_sor -> inFields(call, scope);
      case OPCODE_subset -> inElements(call.getArgs()[0], scope);
      default -> Optional.empty();
    };
  }

  private Optional<String> inDefinition(OpApplNode call, PartScope scope) {
    var named = call.getOperator() instanceof OpDefNode it ? it : null;
    return switch (scope.meaning(call)) {
      case LazyValue argument -> inParts(argument.expr, scope.with(argument.con));
      case OpDefNode operator when operator.getBody() != null ->
          inParts(operator.getBody(), scope.inside(operator, call));
      case OpValue unused
          when named != null && named.getSource().getName().toString().equals("Seq") ->
          inEntries(call.getArgs()[0], scope);
      // TLC has computed a constant in advance, unless the configuration has replaced it.
      case Value known
          when named != null && named.getArity() == 0 && isDefinedAs(named, known, scope) ->
          inParts(named.getBody(), scope);
      default -> Optional.empty();
    };
  }

  private static boolean isDefinedAs(OpDefNode constant, Value known, PartScope scope) {
    try {
      var defined = scope.value(constant.getBody());
      // A value in the configuration is always listed.
      return !PartScope.isListed(known)
          || (PartScope.isListed(defined) && defined.toString().equals(known.toString()));
    } catch (RuntimeException ignored) {
      return false; // that may be why it is replaced
    }
  }

  private Optional<String> inFunction(SemanticNode domain, SemanticNode range, PartScope scope) {
    if (!(value.toFcnRcd() instanceof FcnRcdValue function)) {
      return Optional.empty();
    }
    if (!function.getDomain().equals(scope.value(domain))) {
      var own = Stream.of(equation("DOMAIN " + path, function.getDomain()));
      var values = Stream.concat(own, PartValues.of(domain, scope).stream()).toList();
      return Optional.of(
          scope.describe(domain, "DOMAIN " + path + " = " + Formulas.source(domain), values));
    }
    var keys = function.getDomainAsValues();
    return IntStream.range(0, keys.length)
        .mapToObj(i -> new Membership(path + "[" + keys[i] + "]", function.values[i]))
        .flatMap(it -> it.find(range, scope).stream())
        .findFirst();
  }

  private Optional<String> inEntries(SemanticNode set, PartScope scope) {
    var entries = value.toTuple() instanceof TupleValue it ? List.of(it.elems) : List.<Value>of();
    return IntStream.range(0, entries.size())
        .mapToObj(i -> new Membership(path + "[" + (i + 1) + "]", entries.get(i)))
        .flatMap(it -> it.find(set, scope).stream())
        .findFirst();
  }

  /// Follows the fields of a record that has the right ones.
  private Optional<String> inFields(OpApplNode records, PartScope scope) {
    if (!(value.toRcd() instanceof RecordValue record)
        || record.names.length != records.getArgs().length) {
      return Optional.empty();
    }
    for (var field : records.getArgs()) {
      var pair = ((OpApplNode) field).getArgs();
      var name = ((StringNode) pair[0]).getRep();
      int index = List.of(record.names).indexOf(name);
      if (index < 0) {
        return Optional.empty();
      }
      var part = new Membership(path + "." + name, record.values[index]).find(pair[1], scope);
      if (part.isPresent()) {
        return part;
      }
    }
    return Optional.empty();
  }

  private Optional<String> inElements(SemanticNode set, PartScope scope) {
    if (!(value instanceof Enumerable elements)) {
      return Optional.empty();
    }
    var all = elements.elements();
    for (var next = all.nextElement(); next != null; next = all.nextElement()) {
      var element = new Membership(ELEMENT, next);
      var variable =
          new PartScope.Variable(ELEMENT, () -> PartScope.shown(element.value) + " in " + path);
      var part = element.find(set, scope.with(variable));
      if (part.isPresent()) {
        return part;
      }
    }
    return Optional.empty();
  }
}
