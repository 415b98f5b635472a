package tern.tla.child.export;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tern.tla.formula.Formula;
import tern.tla.formula.Primitive;
import tern.tla.formula.Symbol;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.OpRcdValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;
import util.UniqueString;

/// Writes TLC's values as formulas, and collects the strings and model values of an export.
final class Literals {
  private final Set<UniqueString> names;

  Literals(List<UniqueString> known) {
    this.names = new HashSet<>(known);
  }

  List<String> modelValues() {
    return Stream.ofNullable(ModelValue.mvs)
        .flatMap(Stream::of)
        .map(it -> it.val.toString())
        .toList();
  }

  /// Returns the model values and the strings so far, in TLC's order.
  List<String> names() {
    return names.stream()
        .sorted(Comparator.comparingInt(UniqueString::getTok))
        .map(UniqueString::toString)
        .toList();
  }

  Formula text(UniqueString string) {
    names.add(string);
    return new Formula.Text(string.toString());
  }

  /// Returns a value of the configuration, or a member of the set of a property's quantifier.
  Formula of(Object value) {
    return switch (value) {
      case BoolValue it -> new Formula.Truth(it.val);
      case IntValue it -> new Formula.Numeral(it.val);
      case StringValue it -> text(it.val);
      case ModelValue it when it.type != 0 -> new Formula.ForTlc("the typed model value " + it);
      case ModelValue it -> new Formula.ModelValue(it.val.toString());
      case Enumerable _ -> set((Value) value);
      case Value it when it.toFcnRcd() != null -> function(it);
      default -> new Formula.ForTlc("a value that only TLC can represent");
    };
  }

  private Formula set(Value set) {
    if (!set.isFinite()) {
      return new Formula.ForTlc("an infinite set that TLC has computed");
    }
    Value[] elements = ((SetEnumValue) set.toSetEnum()).elems.toArray();
    return Primitive.SET.of(Stream.of(elements).map(this::of).toList());
  }

  private Formula function(Value value) {
    var function = (FcnRcdValue) value.toFcnRcd();
    Formula merged = Primitive.TUPLE.of();
    for (Value key : ((SetEnumValue) function.getDomain().toSetEnum()).elems.toArray()) {
      merged = Primitive.MERGE.of(merged, Primitive.MAPS_TO.of(of(key), of(function.select(key))));
    }
    return merged;
  }

  /// Returns the body of an operator that the configuration gives as a table, as in `F(0) = 1`.
  Formula table(OpRcdValue table, List<Symbol> parameters) {
    Formula rest = new Formula.ForTlc("an argument that the configuration does not list");
    for (int row = table.values.size() - 1; row >= 0; row--) {
      var keys = (Object[]) table.domain.elementAt(row);
      if (keys.length != parameters.size()) {
        return rest;
      }
      var matches = new ArrayList<Formula>();
      for (int i = 0; i < keys.length; i++) {
        matches.add(Primitive.EQUAL.of(of(keys[i]), parameters.get(i).of()));
      }
      rest = new Formula.If(Primitive.AND.of(matches), of(table.values.elementAt(row)), rest);
    }
    return rest;
  }
}
