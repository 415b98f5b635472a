package tern.tla.formula;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tern.checker.value.ByteReader;
import tern.tla.formula.Formula.Binder;
import tern.tla.formula.Formula.Bound;
import tern.tla.formula.Formula.Substitution;
import tern.tla.formula.Symbol.Definition;
import tern.tla.wire.Condition;

/// Decodes the [ResolvedSpec] that a [SpecWriter] has written.
public final class SpecReader {
  private static final List<Tag> TAGS = List.of(Tag.values());

  private final ByteReader in;
  private final List<Symbol> symbols = new ArrayList<>();
  private final Queue<Definition> unread = new ArrayDeque<>();

  public SpecReader(ByteReader in) {
    this.in = in;
  }

  public ResolvedSpec read() {
    var spec =
        new ResolvedSpec(
            /* variables= */ in.readList(in::readString),
            /* names= */ in.readList(in::readString),
            /* modelValues= */ in.readList(in::readString),
            /* init= */ formula(),
            /* next= */ formula(),
            /* formulas= */ map(this::formula),
            /* probes= */ map(() -> in.readList(this::probe)),
            /* actionConstraint= */ formula(),
            map(() -> new ResolvedSpec.Safety(formula(), formula(), in.readBoolean())),
            /* assumptions= */ formulas(),
            /* symmetry= */ optionalFormula(),
            /* view= */ optionalFormula());
    while (!unread.isEmpty()) {
      unread.remove().define(formula());
    }
    return spec;
  }

  private ResolvedSpec.Probe probe() {
    return new ResolvedSpec.Probe(Condition.read(in), formula(), formula());
  }

  private List<Formula> formulas() {
    return in.readList(this::formula);
  }

  private Formula formula() {
    return Objects.requireNonNull(optionalFormula());
  }

  private @Nullable Formula optionalFormula() {
    Tag tag = TAGS.get(in.readByte());
    return switch (tag) {
      case NONE -> null;
      case TRUTH -> new Formula.Truth(in.readBoolean());
      case NUMERAL -> new Formula.Numeral((int) in.readNumber());
      case TEXT -> new Formula.Text(in.readString());
      case MODEL_VALUE -> new Formula.ModelValue(in.readString());
      case FOR_TLC -> new Formula.ForTlc(in.readString());
      case OLD_VALUE -> new Formula.OldValue();
      case CALL -> new Formula.Call(symbol(), formulas(), in.readString());
      case OPERATOR -> new Formula.Operator(symbol());
      case BINDING -> new Formula.Binding(constant(Binder.values()), bounds(), formula());
      case RECURSIVE_FUNCTION -> new Formula.RecursiveFunction(symbol(), bounds(), formula());
      case EXCEPT -> new Formula.Except(formula(), formulas(), formula());
      case IF -> new Formula.If(formula(), formula(), optionalFormula());
      case LET -> new Formula.Let(in.readList(() -> (Definition) symbol()), formula());
      case NAMED -> new Formula.Named(in.readString(), formulas(), in.readBoolean(), formula());
      case INSTANCE ->
          new Formula.Instance(in.readList(() -> new Substitution(symbol(), formula())), formula());
      default -> throw new IllegalArgumentException("expected a formula, but found " + tag);
    };
  }

  private List<Bound> bounds() {
    return in.readList(() -> new Bound(in.readList(this::symbol), in.readBoolean(), formula()));
  }

  private Symbol symbol() {
    Tag tag = TAGS.get(in.readByte());
    if (tag == Tag.KNOWN) {
      return symbols.get(in.readCount());
    }
    symbols.add(
        switch (tag) {
          case PRIMITIVE -> constant(Primitive.values());
          case VARIABLE -> new Symbol.Variable(in.readCount());
          case LOCAL -> new Symbol.Local(in.readCount(), in.readBoolean());
          case DEFINITION -> definition();
          default -> throw new IllegalArgumentException("expected a symbol, but found " + tag);
        });
    return symbols.getLast();
  }

  private Definition definition() {
    var definition =
        new Definition(
            in.readString(), in.readList(this::symbol), in.readBoolean(), in.readBoolean());
    unread.add(definition);
    return definition;
  }

  private <T> T constant(T[] all) {
    return all[in.readByte()];
  }

  private <T> Map<String, T> map(Supplier<T> value) {
    var map = new LinkedHashMap<String, T>();
    in.readList(in::readString).forEach(key -> map.put(key, value.get()));
    return map;
  }
}
