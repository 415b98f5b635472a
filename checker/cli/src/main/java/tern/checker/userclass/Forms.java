package tern.checker.userclass;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tern.checker.conform.ByName;
import tern.harness.Address;
import tern.harness.World;
import tern.tla.trace.Form;

/// Describes the structure ([Form]) that the values of a Java type have in TLA+, as translated by
/// [ByName]. Where a record type contains itself, the inner occurrence is described without fields.
final class Forms {
  private static final String TAG = "type";
  private static final Set<Class<?>> WHOLE_NUMBERS =
      Set.of(
          int.class,
          Integer.class,
          long.class,
          Long.class,
          short.class,
          Short.class,
          byte.class,
          Byte.class,
          BigInteger.class);

  private final Set<Class<?>> visiting = new HashSet<>();

  private Forms() {}

  /// Returns the TLA+ structure (`Form`) of each component of a record class, by component name.
  static Map<String, Form> of(Class<?> record) {
    return new Forms().record(record).fields();
  }

  /// Returns the structure of variables, which are a record, a [World] or a map from their names.
  /// In a map, the values show only whether a variable is a set.
  static Map<String, Form> ofVariables(Object variables) {
    if (variables instanceof World<?> world) {
      return ofVariables(world.variables());
    }
    if (!(variables instanceof Map<?, ?> map)) {
      return of(variables.getClass());
    }
    var forms = new HashMap<String, Form>();
    map.forEach((name, value) ->
        forms.put(
            String.valueOf(name),
            value instanceof Set ? new Form.SetOf(Form.Atom.OTHER) : Form.Atom.OTHER));
    return forms;
  }

  private Form.RecordOf record(Class<?> type) {
    var fields = new TreeMap<String, Form>();
    if (type.isRecord() && visiting.add(type)) {
      for (var component : type.getRecordComponents()) {
        fields.put(component.getName(), form(component.getGenericType()));
      }
      visiting.remove(type);
    }
    return new Form.RecordOf(fields);
  }

  private Form form(Type type) {
    return switch (type) {
      case ParameterizedType generic when generic.getRawType() instanceof Class<?> raw ->
          generic(raw, generic.getActualTypeArguments());
      case Class<?> plain when WHOLE_NUMBERS.contains(plain) -> Form.Atom.NUMBER;
      case Class<?> plain when plain.isRecord() && plain != Address.class -> record(plain);
      case Class<?> plain when plain.isSealed() -> union(plain);
      default -> Form.Atom.OTHER;
    };
  }

  private Form generic(Class<?> raw, Type[] arguments) {
    if (isA(raw, Map.class, io.vavr.collection.Map.class)) {
      return new Form.MapOf(form(arguments[0]), form(arguments[1]));
    }
    if (isA(raw, Set.class, io.vavr.collection.Set.class)) {
      return new Form.SetOf(form(arguments[0]));
    }
    if (isA(raw, Collection.class, io.vavr.collection.Traversable.class)) {
      return new Form.ListOf(form(arguments[0]));
    }
    return form(raw);
  }

  private static boolean isA(Class<?> type, Class<?>... kinds) {
    return Arrays.stream(kinds).anyMatch(kind -> kind.isAssignableFrom(type));
  }

  private Form union(Class<?> type) {
    var alternatives = new HashMap<String, Form.RecordOf>();
    for (var permitted : type.getPermittedSubclasses()) {
      alternatives.put(ByName.tag(permitted), record(permitted));
    }
    return new Form.OneOf(TAG, alternatives);
  }
}
