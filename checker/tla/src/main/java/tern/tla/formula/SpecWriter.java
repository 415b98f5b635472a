package tern.tla.formula;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tern.checker.value.ByteWriter;
import tern.tla.formula.Formula.Bound;

/// Encodes a [ResolvedSpec] for a [SpecReader]. A symbol is written once, and then by its number.
/// The bodies of the definitions come last, in the order of their first uses.
public final class SpecWriter {
  private final ByteWriter out;
  private final IdentityHashMap<Symbol, Integer> numbers = new IdentityHashMap<>();
  private final Queue<Symbol.Definition> unwritten = new ArrayDeque<>();

  public SpecWriter(ByteWriter out) {
    this.out = out;
  }

  public void write(ResolvedSpec spec) {
    list(spec.variables(), out::writeString);
    list(spec.names(), out::writeString);
    list(spec.modelValues(), out::writeString);
    formula(spec.init());
    formula(spec.next());
    map(spec.formulas(), this::formula);
    map(spec.probes(), it -> list(it, this::probe));
    formula(spec.actionConstraint());
    map(spec.properties(), this::safety);
    list(spec.assumptions(), this::formula);
    formula(spec.symmetry());
    formula(spec.view());
    while (!unwritten.isEmpty()) {
      formula(unwritten.remove().body());
    }
  }

  private void probe(ResolvedSpec.Probe probe) {
    probe.condition().write(out);
    formula(probe.arises());
    formula(probe.isMissed());
  }

  private void safety(ResolvedSpec.Safety safety) {
    formula(safety.initially());
    formula(safety.everyStep());
    out.writeBoolean(safety.isWhole());
  }

  private void formula(@Nullable Formula formula) {
    switch (formula) {
      case null -> constant(Tag.NONE);
      case Formula.Truth it -> {
        constant(Tag.TRUTH);
        out.writeBoolean(it.value());
      }
      case Formula.Numeral it -> {
        constant(Tag.NUMERAL);
        out.writeNumber(it.value());
      }
      case Formula.Text it -> string(Tag.TEXT, it.value());
      case Formula.ModelValue it -> string(Tag.MODEL_VALUE, it.name());
      case Formula.ForTlc it -> string(Tag.FOR_TLC, it.reason());
      case Formula.OldValue _ -> constant(Tag.OLD_VALUE);
      case Formula.Call it -> {
        constant(Tag.CALL);
        symbol(it.symbol());
        list(it.arguments(), this::formula);
        out.writeString(it.writtenName());
      }
      case Formula.Operator it -> {
        constant(Tag.OPERATOR);
        symbol(it.symbol());
      }
      case Formula.Binding it -> {
        constant(Tag.BINDING);
        constant(it.binder());
        bounds(it.bounds());
        formula(it.body());
      }
      case Formula.RecursiveFunction it -> {
        constant(Tag.RECURSIVE_FUNCTION);
        symbol(it.self());
        bounds(it.bounds());
        formula(it.body());
      }
      case Formula.Except it -> {
        constant(Tag.EXCEPT);
        formula(it.function());
        list(it.path(), this::formula);
        formula(it.value());
      }
      case Formula.If it -> {
        constant(Tag.IF);
        formula(it.condition());
        formula(it.then());
        formula(it.otherwise());
      }
      case Formula.Let it -> {
        constant(Tag.LET);
        list(it.definitions(), this::symbol);
        formula(it.body());
      }
      case Formula.Named it -> {
        string(Tag.NAMED, it.name());
        list(it.arguments(), this::formula);
        out.writeBoolean(it.isFinal());
        formula(it.body());
      }
      case Formula.Instance it -> {
        constant(Tag.INSTANCE);
        list(it.substitutions(), this::substitution);
        formula(it.body());
      }
    }
  }

  private void bounds(List<Bound> bounds) {
    out.writeCount(bounds.size());
    for (Bound bound : bounds) {
      list(bound.names(), this::symbol);
      out.writeBoolean(bound.isTuple());
      formula(bound.set());
    }
  }

  private void substitution(Formula.Substitution substitution) {
    symbol(substitution.target());
    formula(substitution.replacement());
  }

  private void symbol(Symbol symbol) {
    Integer number = numbers.get(symbol);
    if (number != null) {
      constant(Tag.KNOWN);
      out.writeCount(number);
      return;
    }
    switch (symbol) {
      case Primitive it -> {
        constant(Tag.PRIMITIVE);
        constant(it);
      }
      case Symbol.Variable it -> {
        constant(Tag.VARIABLE);
        out.writeCount(it.index());
      }
      case Symbol.Local it -> {
        constant(Tag.LOCAL);
        out.writeCount(it.arity());
        out.writeBoolean(it.isVariable());
      }
      case Symbol.Definition it -> {
        string(Tag.DEFINITION, it.name());
        list(it.parameters(), this::symbol);
        out.writeBoolean(it.isRecursive());
        out.writeBoolean(it.isConstant());
        unwritten.add(it);
      }
    }
    numbers.put(symbol, numbers.size());
  }

  private void string(Tag tag, String text) {
    constant(tag);
    out.writeString(text);
  }

  /// Both processes run the same classes, so they agree on the ordinals.
  @SuppressWarnings("EnumOrdinal")
  private void constant(Enum<?> constant) {
    out.writeByte(constant.ordinal());
  }

  private <T> void list(Collection<T> elements, Consumer<? super T> element) {
    out.writeCount(elements.size());
    elements.forEach(element);
  }

  private <T> void map(Map<String, T> map, Consumer<? super T> value) {
    list(map.keySet(), out::writeString);
    map.values().forEach(value);
  }
}
