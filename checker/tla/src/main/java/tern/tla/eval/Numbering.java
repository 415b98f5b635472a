package tern.tla.eval;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
import tern.tla.eval.value.Val;
import tern.tla.formula.ResolvedSpec;

/// Converts between the evaluator's numbers and the [Value]s of traces and of TLC. A `Value` has a
/// string for a model value too. Thread-safe.
public final class Numbering {
  private final Pool pool;
  private final List<String> variables;
  private final Set<String> modelValues;
  private final Map<Integer, Value> values = new ConcurrentHashMap<>();

  Numbering(ResolvedSpec spec, Pool pool) {
    this.pool = pool;
    this.variables = spec.variables();
    this.modelValues = Set.copyOf(spec.modelValues());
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
  public Value state(int[] state) {
    Map<String, Value> fields = new HashMap<>();
    for (int i = 0; i < variables.size(); i++) {
      fields.put(variables.get(i), value(state[i]));
    }
    return Value.record(fields);
  }

  public ActionCall action(int event) {
    List<Value> items = ((Tuple) value(event)).elements();
    return new ActionCall(((Str) items.getFirst()).text(), items.subList(1, items.size()));
  }

  private Value convert(Val value) {
    if (value instanceof Atom atom) {
      return switch (atom.kind()) {
        case BOOLEAN -> Value.of(atom.truth());
        case INTEGER -> Value.of(atom.integer());
        case STRING, MODEL_VALUE -> Value.of(atom.text());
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

  public int number(Value value) {
    return pool.number(read(value));
  }

  /// Returns the numbers of a record of all variables.
  public int[] numbers(Value state) {
    int[] numbers = new int[variables.size()];
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = number(((Fn) state).field(variables.get(i)));
    }
    return numbers;
  }

  public int event(ActionCall action) {
    Val[] items = new Val[action.parameters().size() + 1];
    items[0] = pool.label(action.name());
    System.arraycopy(readAll(action.parameters()), 0, items, 1, items.length - 1);
    return pool.number(FunVal.sequence(items));
  }

  private Val read(Value value) {
    return switch (value) {
      case Bool it -> Atom.of(it.truth());
      case Int it -> Atom.of(it.number());
      case Str it ->
          modelValues.contains(it.text()) ? pool.modelValue(it.text()) : pool.string(it.text());
      case SetOf it -> SetVal.of(readAll(it.elements()));
      case Tuple it -> FunVal.sequence(readAll(it.elements()));
      case Fn it -> FunVal.of(readAll(it.keys()), readAll(it.values()));
    };
  }

  private Val[] readAll(List<Value> parts) {
    Val[] all = new Val[parts.size()];
    for (int i = 0; i < all.length; i++) {
      all[i] = read(parts.get(i));
    }
    return all;
  }
}
