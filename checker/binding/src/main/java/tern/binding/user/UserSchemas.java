package tern.binding.user;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tern.binding.load.ProtocolFactory;
import tern.checker.value.SetOf;
import tern.checker.value.SpecState;
import tern.checker.value.Str;
import tern.harness.Address;
import tern.harness.World;
import tern.tla.trace.Fields;
import tern.tla.trace.ValueSchema;
import tern.tla.translate.ByName;
import tern.tla.translate.ContainerKind;

/// Describes the structure ([ValueSchema]) that the values of a Java type have in TLA+, as
/// translated by [ByName]. Where a record type contains itself, the inner occurrence is described
/// without fields.
final class UserSchemas {
  private static final String TAG = "type";

  private final Set<Class<?>> visiting = new HashSet<>();

  private UserSchemas() {}

  /// Returns the TLA+ structure (`ValueSchema`) of each component of a record class, by component
  /// name.
  static Map<String, ValueSchema> ofComponents(Class<?> record) {
    return new UserSchemas().record(record).fields();
  }

  /// Returns the structure of variables, which are a record, a [World] or a map from their names.
  /// In a map, the values show only whether a variable is a set.
  static Map<String, ValueSchema> ofVariables(Object variables) {
    if (variables instanceof World<?> world) {
      return ofVariables(world.variables());
    }
    if (variables instanceof SpecState(var record)) {
      return ofVariables(Fields.mappings(record));
    }
    if (!(variables instanceof Map<?, ?> map)) {
      return ofComponents(variables.getClass());
    }
    var schemas = new HashMap<String, ValueSchema>();
    map.forEach((name, value) ->
        schemas.put(
            name instanceof Str(var text) ? text : String.valueOf(name),
            value instanceof Set || value instanceof SetOf
                ? new ValueSchema.SetOf(ValueSchema.Atom.OTHER)
                : ValueSchema.Atom.OTHER));
    return schemas;
  }

  private ValueSchema.RecordOf record(Class<?> type) {
    var fields = new TreeMap<String, ValueSchema>();
    if (type.isRecord() && visiting.add(type)) {
      for (var component : type.getRecordComponents()) {
        fields.put(component.getName(), schema(component.getGenericType()));
      }
      visiting.remove(type);
    }
    return new ValueSchema.RecordOf(fields);
  }

  private ValueSchema schema(Type type) {
    return switch (type) {
      case ParameterizedType generic when generic.getRawType() instanceof Class<?> raw ->
          generic(raw, generic.getActualTypeArguments());
      case Class<?> plain when ProtocolFactory.isInteger(plain) -> ValueSchema.Atom.NUMBER;
      case Class<?> plain when plain.isRecord() && plain != Address.class -> record(plain);
      case Class<?> plain when plain.isSealed() -> union(plain);
      default -> ValueSchema.Atom.OTHER;
    };
  }

  private ValueSchema generic(Class<?> raw, Type[] arguments) {
    return switch (ContainerKind.of(raw)) {
      case FUNCTION -> new ValueSchema.MapOf(schema(arguments[0]), schema(arguments[1]));
      case OPTION, SET -> new ValueSchema.SetOf(schema(arguments[0]));
      case HEAP, SEQUENCE -> new ValueSchema.ListOf(schema(arguments[0]));
      case TUPLE, MULTIMAP, NONE -> schema(raw);
    };
  }

  private ValueSchema union(Class<?> type) {
    var alternatives = new HashMap<String, ValueSchema.RecordOf>();
    for (var permitted : type.getPermittedSubclasses()) {
      alternatives.put(ByName.tag(permitted), record(permitted));
    }
    return new ValueSchema.OneOf(TAG, alternatives);
  }
}
