package tern.tla.eval;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tern.checker.tlc.ActionCall;
import tern.checker.value.Bool;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.tla.eval.value.Atom;
import tern.tla.eval.value.FunVal;
import tern.tla.eval.value.Pool;
import tern.tla.eval.value.SetVal;
import tern.tla.eval.value.Undefined;
import tern.tla.eval.value.Val;
import tern.tla.formula.ResolvedSpec;
import tern.tla.trace.ValueReader;
import tern.tla.wire.NameUse;

/// Converts between the evaluator's numbers and the [Value]s of traces and of TLC. A `Value` has a
/// string for a model value too; see [NameKinds]. Thread-safe.
public final class Numbering {
  private final Pool pool;
  private final List<String> variables;

  /// A record with the position of each variable, whose domain all states share.
  private final Value positions;

  private final NameKinds kinds;
  private final Map<Integer, Value> values = new ConcurrentHashMap<>();
  private final Map<Value, Val> partsOfStates = new ConcurrentHashMap<>();

  Numbering(ResolvedSpec spec, Pool pool) {
    this.pool = pool;
    this.variables = spec.variables();
    Map<String, Value> fields = new HashMap<>();
    variables.forEach(it -> fields.put(it, Value.of(fields.size())));
    this.positions = Value.record(fields);
    this.kinds = new NameKinds(pool, spec.modelValues());
  }

  public Pool pool() {
    return pool;
  }

  public Value value(int number) {
    Value known = values.get(number);
    if (known == null) {
      known = convert(pool.get(number));
      values.put(number, known);
    }
    return known;
  }

  /// Returns a state as a record of its variables.
  ///
  /// @throws tern.tla.tlc.TlcException if states have both a model value and the string of its name
  public Value state(int[] state) {
    if (!(positions instanceof Fn fields)) {
      return positions; // there is no variable
    }
    List<Value> parts = new ArrayList<>(fields.size());
    for (Value position : fields.values()) {
      int number = state[((Int) position).number()];
      kinds.note(pool.get(number), /* isKey= */ false);
      parts.add(value(number));
    }
    return fields.withValues(parts);
  }

  public ActionCall action(int event) {
    List<Value> items = ((Tuple) value(event)).elements();
    return new ActionCall(((Str) items.getFirst()).text(), items.subList(1, items.size()));
  }

  /// Returns the name of an [#action], without converting its parameters.
  public String actionName(int event) {
    return ((Atom) pool.get(event).function().result(0)).text();
  }

  private Value convert(Val value) {
    if (value instanceof Atom atom) {
      return switch (atom.kind()) {
        case BOOLEAN -> Value.of(atom.truth());
        case INTEGER -> Value.of(atom.integer());
        case STRING, MODEL_VALUE -> Value.of(atom.text());
        case OPAQUE -> ValueReader.parse(atom.text());
      };
    } else if (value instanceof FunVal function) {
      Map<Value, Value> mappings = new HashMap<>();
      for (int i = 0; i < function.size(); i++) {
        mappings.put(part(function.keys().get(i)), part(function.result(i)));
      }
      return Value.function(mappings);
    }
    List<Value> elements = new ArrayList<>();
    for (int i = 0; i < value.set().size(); i++) {
      elements.add(part(value.set().get(i)));
    }
    return Value.set(elements);
  }

  private Value part(Val part) {
    return value(pool.number(part));
  }

  /// Returns the number of a value, in which each name of a model value stands for that value.
  public int number(Value value) {
    return pool.number(new Reader(kinds::isDeclared, new HashMap<>()).read(value));
  }

  /// Returns the numbers of a record of all variables. A name has the kind that it has had in the
  /// states so far, and is otherwise a model value if one has that name.
  public int[] numbers(Value state) {
    return numbers(state, _ -> true);
  }

  /// Like [#numbers(Value)], but asks whether a name is a model value if no state has shown it.
  public int[] numbers(Value state, Predicate<NameUse> isModelValue) {
    var reader = new Reader(it -> kinds.isModelValue(it, isModelValue), partsOfStates);
    int[] numbers = new int[variables.size()];
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = pool.number(reader.read(((Fn) state).field(variables.get(i))));
    }
    return numbers;
  }

  public int event(ActionCall action) {
    Val[] items = new Val[action.parameters().size() + 1];
    items[0] = pool.label(action.name());
    for (int i = 1; i < items.length; i++) {
      items[i] = pool.get(number(action.parameters().get(i - 1)));
    }
    return pool.number(FunVal.sequence(items));
  }

  /// Converts a [Value] to the evaluator's form.
  private final class Reader {
    private final Predicate<NameUse> isModelValue;

    /// The sets and functions that have been read by this rule.
    private final Map<Value, Val> known;

    Reader(Predicate<NameUse> isModelValue, Map<Value, Val> known) {
      this.isModelValue = isModelValue;
      this.known = known;
    }

    Val read(Value value) {
      return read(value, /* isKey= */ false);
    }

    private Val read(Value value, boolean isKey) {
      return switch (value) {
        case Bool it -> Atom.of(it.truth());
        case Int it -> Atom.of(it.number());
        case Str it ->
            isModelValue.test(new NameUse(it.text(), isKey))
                ? pool.modelValue(it.text())
                : pool.string(it.text());
        case SetOf it -> compound(it, () -> SetVal.of(readAll(it.elements())));
        case Tuple it -> compound(it, () -> FunVal.sequence(readAll(it.elements())));
        case Fn it -> compound(it, () -> FunVal.of(readKeys(it), readAll(it.values())));
      };
    }

    private Val compound(Value value, Supplier<Val> builder) {
      Val built = known.get(value);
      if (built == null) {
        try {
          built = pool.share(builder.get());
        } catch (Undefined _) { // its elements or its keys have no order
          built = pool.opaque(value.toString());
        }
        known.put(value, built);
        // The caller's values then share their parts with ours, and are quick to compare.
        values.put(pool.number(built), value);
      }
      return built;
    }

    private Val[] readKeys(Fn function) {
      return function.keys().stream().map(it -> read(it, /* isKey= */ true)).toArray(Val[]::new);
    }

    private Val[] readAll(List<Value> parts) {
      return parts.stream().map(this::read).toArray(Val[]::new);
    }
  }
}
