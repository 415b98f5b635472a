package tern.tla.trace;

import java.util.List;
import tern.checker.value.SetOf;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Converts values to ITF's JSON, guided by their [ValueSchema]: each map, even an empty one,
/// becomes `#map`, each set `#set`, and each integer `#bigint`. If a value does not match its
/// schema, the schema is ignored.
final class ItfValue {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private ItfValue() {}

  static JsonNode of(ValueSchema schema, Value value) {
    return switch (schema) {
      case ValueSchema.SetOf(ValueSchema elements) when value instanceof SetOf set ->
          NODES.objectNode().set("#set", array(elements, set.elements()));
      case ValueSchema.ListOf(ValueSchema elements) when value instanceof Tuple list ->
          array(elements, list.elements());
      case ValueSchema.MapOf map when Fields.isFunction(value) -> map(map, value);
      case ValueSchema.RecordOf fields when SchemaTraversal.isRecord(value) ->
          object(fields, value);
      case ValueSchema.OneOf union when SchemaTraversal.isRecord(value) ->
          of(SchemaTraversal.alternative(union, value), value);
      default -> bigints(ValueJson.toJson(value));
    };
  }

  private static ArrayNode array(ValueSchema schema, List<Value> elements) {
    ArrayNode array = NODES.arrayNode();
    elements.forEach(element -> array.add(of(schema, element)));
    return array;
  }

  private static ObjectNode map(ValueSchema.MapOf schema, Value function) {
    ArrayNode pairs = NODES.arrayNode();
    for (var it : Fields.mappings(function).entrySet()) {
      pairs.add(
          NODES
              .arrayNode()
              .add(of(schema.keys(), it.getKey()))
              .add(of(schema.values(), it.getValue())));
    }
    return NODES.objectNode().set("#map", pairs);
  }

  private static ObjectNode object(ValueSchema.RecordOf schema, Value record) {
    ObjectNode object = NODES.objectNode();
    Fields.mappings(record)
        .forEach((name, value) ->
            object.set(Fields.text(name), of(SchemaTraversal.field(schema, name), value)));
    return object;
  }

  private static JsonNode bigints(JsonNode json) {
    if (json.isNumber()) {
      return NODES.objectNode().put("#bigint", json.asString());
    }
    if (json instanceof ArrayNode array) {
      ArrayNode all = NODES.arrayNode();
      array.forEach(element -> all.add(bigints(element)));
      return all;
    }
    if (json instanceof ObjectNode object) {
      ObjectNode all = NODES.objectNode();
      object.properties().forEach(field -> all.set(field.getKey(), bigints(field.getValue())));
      return all;
    }
    return json;
  }
}
