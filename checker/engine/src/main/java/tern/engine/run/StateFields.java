package tern.engine.run;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;
import tern.engine.actors.ActorWorld;
import tern.engine.reflect.ForeignCollections;
import tern.engine.reflect.InstanceFields;
import tern.engine.reflect.ValueType;
import tern.engine.report.SelfDescribing;
import tern.engine.report.ValueFormat;
import tern.harness.Address;
import tern.harness.Envelope;

/// Splits a state into the parts that a user would name: the fields of actors and the kinds of
/// message, the fields of a state machine, or the variables of a spec.
final class StateFields {
  /// The depth up to which a value is read. It may refer to itself.
  private static final int MAX_DEPTH = 6;

  /// The messages of one kind.
  private record InFlight(List<Envelope<?>> mails) {}

  private StateFields() {}

  /// Passes each part to `visitor`. The members of a group have the same names.
  static void forEach(Object state, BiConsumer<String, @Nullable Object> visitor) {
    switch (state) {
      case ActorWorld<?> world -> forEachOfWorld(world, visitor);
      case SelfDescribing described -> described.plainVariables().forEach(visitor);
      default -> {
        var fields = fields(state);
        (fields.isEmpty() ? Map.of("the state", state) : fields).forEach(visitor);
      }
    }
  }

  private static void forEachOfWorld(
      ActorWorld<?> world, BiConsumer<String, @Nullable Object> visitor) {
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
    var byKind = new TreeMap<String, List<Envelope<?>>>();
    for (var mail : world.messages()) {
      byKind.computeIfAbsent(kindOf(mail.message()), _ -> new ArrayList<>()).add(mail);
    }
    byKind.forEach((kind, all) -> visitor.accept(kind + " messages", new InFlight(all)));
  }

  /// Returns the kind of a message. Numbers, and other values that name no kind, share one.
  private static String kindOf(Object message) {
    var kind = ValueFormat.ofAction(message);
    return message instanceof Record
            || message instanceof Enum
            || !kind.equals(message.toString().strip())
        ? kind
        : "plain";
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

  /// Passes each number and each length in a state to `visitor`, under a name such as
  /// `server.log.term`.
  static void forEachMagnitude(Object state, ObjLongConsumer<String> visitor) {
    forEach(state, (name, value) -> measure(name, value, /* depth= */ 0, visitor));
  }

  private static void measure(
      String name, @Nullable Object given, int depth, ObjLongConsumer<String> visitor) {
    var value = ForeignCollections.toJdk(given);
    if (value instanceof InFlight(var mails)) {
      visitor.accept("the number of " + name, mails.size());
      mails.forEach(it -> measure(name, it.message(), depth + 1, visitor));
    } else if (value instanceof Number number) {
      visitor.accept(name, Math.abs(number.longValue()));
    } else if (value instanceof CharSequence text) {
      visitor.accept(name, text.length());
    } else if (value != null && !ValueType.isAtom(value) && depth < MAX_DEPTH) {
      var fields = fields(value);
      fields.forEach((field, it) -> measure(name + "." + field, it, depth + 1, visitor));
      if (value instanceof Map<?, ?> map) {
        visitor.accept(name, map.size());
      }
      if (fields.isEmpty() && !hasFields(value)) {
        var elements = elements(value);
        visitor.accept(name, elements.size());
        elements.forEach(it -> measure(name, it, depth + 1, visitor));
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
