package tern.tla.child.explain;

import static tlc2.tool.ToolGlobals.OPCODE_in;
import static tlc2.tool.ToolGlobals.OPCODE_sof;
import static tlc2.tool.ToolGlobals.OPCODE_sor;
import static tlc2.tool.ToolGlobals.OPCODE_subset;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import tern.tla.child.tree.Formulas;
import tern.tla.child.tree.SpecTree;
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
/// @param addNames adds the names in `path` to a line
record Membership(String path, Value value, Consumer<PartLine> addNames) {
  /// The name for an element of a set.
  private static final String ELEMENT = "element";

  /// Describes the failing part of a false `\in` or `\subseteq`; empty if it has no smaller one.
  static Optional<String> of(OpApplNode test, PartScope scope) {
    var left = test.getArgs()[0];
    var source = Formulas.source(left);
    boolean isElement = SpecTree.opcode(test) == OPCODE_in;
    boolean needsBrackets = isElement && !Formulas.isName(left) && !PartValues.isSelection(left);
    var path = needsBrackets ? "(" + source + ")" : source;
    var whole = new Membership(path, scope.value(left), new PartValues(left, scope)::addNames);
    return isElement
        ? whole.inParts(test.getArgs()[1], scope)
        : whole.inElements(test.getArgs()[1], scope);
  }

  /// Describes the failing part of this value; empty if the value is in the set.
  private Optional<String> find(SemanticNode set, PartScope scope) {
    if (scope.value(set).member(value)) {
      return Optional.empty();
    }
    return inParts(set, scope).or(() -> Optional.of(describe("\\in", set, scope)));
  }

  /// Returns the line that says that this value is not in the `relation` to a set.
  private String describe(String relation, SemanticNode set, PartScope scope) {
    var line = new PartLine();
    addNames.accept(line);
    var ofSet = new PartValues(set, scope);
    ofSet.addNames(line);
    line.addValue(path, value);
    line.addValue(Formulas.source(set), scope.value(set));
    ofSet.addValues(line);
    return line.describe(set, path + " " + relation + " " + Formulas.source(set));
  }

  /// Returns the result of this function for a key, which looks like a name if it is a model value.
  private Membership entry(Value key, Value result) {
    var text = key.toString();
    return new Membership(
        path + "[" + text + "]", result, addNames.andThen(it -> it.declare(text, key)));
  }

  private Membership part(String selector, Value part) {
    return new Membership(path + selector, part, addNames);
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
      case OpValue _ when named != null && named.getSource().getName().toString().equals("Seq") ->
          inEntries(call.getArgs()[0], scope);
      // TLC has computed a constant in advance. A value from the configuration is always listed.
      case Value known when named != null && named.getArity() == 0 && !PartScope.isListed(known) ->
          inParts(named.getBody(), scope);
      default -> Optional.empty();
    };
  }

  private Optional<String> inFunction(SemanticNode domain, SemanticNode range, PartScope scope) {
    if (!(value.toFcnRcd() instanceof FcnRcdValue function)) {
      return Optional.empty();
    }
    if (!function.getDomain().equals(scope.value(domain))) {
      var own = new Membership("DOMAIN " + path, function.getDomain(), addNames);
      return Optional.of(own.describe("=", domain, scope));
    }
    var keys = function.getDomainAsValues();
    return IntStream.range(0, keys.length)
        .mapToObj(i -> entry(keys[i], function.values[i]))
        .flatMap(it -> it.find(range, scope).stream())
        .findFirst();
  }

  private Optional<String> inEntries(SemanticNode set, PartScope scope) {
    var entries = value.toTuple() instanceof TupleValue it ? List.of(it.elems) : List.<Value>of();
    return IntStream.range(0, entries.size())
        .mapToObj(i -> part("[" + (i + 1) + "]", entries.get(i)))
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
      var part = part("." + name, record.values[index]).find(pair[1], scope);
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
      var part = element(next).find(set, scope);
      if (part.isPresent()) {
        return part;
      }
    }
    return Optional.empty();
  }

  /// Returns an element of this set. An element of an element has the same name, so its set is not
  /// named.
  private Membership element(Value element) {
    boolean isNested = path.matches(ELEMENT + "\\b.*");
    return new Membership(
        ELEMENT,
        element,
        line -> {
          if (!isNested) {
            addNames.accept(line);
          }
          line.declare(ELEMENT, element);
          line.addName(ELEMENT, element, isNested ? "" : path);
        });
  }
}
