package tern.harness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.reflect.ForeignCollections;
import tern.checker.engine.reflect.InstanceFields;
import tern.checker.engine.reflect.ValueType;

/// Splits a state into the parts that a user would name: the fields of actors and the kinds of
/// message, the fields of a state machine, or the variables of a spec.
final class StateFields {
  /// The depth up to which a value is read. It may refer to itself.
  private static final int MAX_DEPTH = 6;

  private StateFields() {}

  /// Passes each part to `visitor`. The members of a group have the same names.
  static void forEach(Object state, BiConsumer<String, @Nullable Object> visitor) {
    switch (state) {
      case World<?> world -> forEachOfWorld(world, visitor);
      case SelfDescribing described -> described.plainVariables().forEach(visitor);
      default -> {
        var fields = fields(state);
        (fields.isEmpty() ? Map.of("the state", state) : fields).forEach(visitor);
      }
    }
  }

  private static void forEachOfWorld(World<?> world, BiConsumer<String, @Nullable Object> visitor) {
    var actors = world.actors();
    for (var actor : actors.roster().addresses()) {
      var node = world.node(actor);
      var fields = fields(node.state());
      if (fields.isEmpty()) {
        visitor.accept(actor.group(), node.state());
      }
      fields.forEach((name, value) -> visitor.accept(actor.group() + "." + name, value));
    }
    for (int node = actors.roster().addresses().size(); node < world.nodes.size(); node++) {
      visitor.accept(actors.histories().atNode(node).name, world.nodes.get(node).state());
    }
    var byKind = new TreeMap<String, List<Object>>();
    for (var mail : world.messages()) {
      byKind
          .computeIfAbsent(ValueFormat.ofAction(mail.message()), unused -> new ArrayList<>())
          .add(mail);
    }
    byKind.forEach((kind, all) -> visitor.accept(kind + " messages", all));
  }

  /// Returns the fields of a record or an object, or those of a spec's record; none for any other
  /// value.
  private static Map<String, @Nullable Object> fields(Object value) {
    var fields = new LinkedHashMap<String, @Nullable Object>();
    if (value instanceof Map<?, ?> map
        && map.keySet().stream().allMatch(String.class::isInstance)) {
      map.forEach((key, it) -> fields.put((String) key, it));
    } else if (!ValueType.isAtom(value) && !(value instanceof Address) && hasFields(value)) {
      ValueType.of(value)
          .fields()
          .forEach(it -> fields.put(it.getName(), InstanceFields.read(it, value)));
    }
    return fields;
  }

  private static boolean hasFields(Object value) {
    var kind = ValueType.of(value).kind();
    return kind == ValueType.Kind.RECORD || kind == ValueType.Kind.OBJECT;
  }

  /// Returns the largest number or length under each name in a state, such as `server.log.term`.
  static Map<String, Long> magnitudes(Object state) {
    var magnitudes = new HashMap<String, Long>();
    forEach(state, (name, value) -> measure(name, value, /* depth= */ 0, magnitudes));
    return magnitudes;
  }

  private static void measure(
      String name, @Nullable Object given, int depth, Map<String, Long> into) {
    var value =
        ForeignCollections.toJdk(given instanceof Envelope<?> mail ? mail.message() : given);
    if (value instanceof Number number) {
      into.merge(name, Math.abs(number.longValue()), Math::max);
    } else if (value instanceof CharSequence text) {
      into.merge(name, (long) text.length(), Math::max);
    } else if (value != null && !ValueType.isAtom(value) && depth < MAX_DEPTH) {
      var fields = fields(value);
      fields.forEach((field, it) -> measure(name + "." + field, it, depth + 1, into));
      if (value instanceof Map<?, ?> map) {
        into.merge(name, (long) map.size(), Math::max);
      }
      if (fields.isEmpty() && !hasFields(value)) {
        var elements = elements(value);
        into.merge(name, (long) elements.size(), Math::max);
        elements.forEach(it -> measure(name, it, depth + 1, into));
      }
    }
  }

  private static List<@Nullable Object> elements(Object value) {
    var elements = new ArrayList<@Nullable Object>();
    var type = ValueType.of(value);
    if (value instanceof Map<?, ?> map) {
      elements.addAll(map.values());
    } else if (type.kind() != ValueType.Kind.OPAQUE) {
      type.parts(value).forEach(elements::add);
    }
    return elements;
  }
}
