package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A graph as the page reads it. Derives each state by applying actions, and asserts that all ways
/// to a state give the same content.
final class PlayedGraph {
  final JsonNode packed;
  final JsonNode json;

  /// The fields of each state as `node.field`, and the copies of each letter as `from>to text`.
  final List<Map<String, String>> states = new ArrayList<>();

  /// The least number of steps to each state. States are numbered breadth first.
  private final List<Integer> depths = new ArrayList<>(List.of(0));

  int steps;

  PlayedGraph(String packed) {
    this(JsonMapper.shared().readTree(packed));
  }

  PlayedGraph(JsonNode packed) {
    this.packed = packed;
    var bytes = Base64.getDecoder().decode(packed.get("packed").asString());
    try (var zip = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      json = JsonMapper.shared().readTree(zip);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    states.add(apply(Map.of(), json.get("actions").get(json.get("start").asInt())));
    var targets = json.path("targets").valueStream().map(JsonNode::iterator).toList();
    int[] last = new int[targets.size()];
    for (int from = 0; from < json.get("states").size(); from++) {
      var row = json.get("states").get(from);
      var titles = new HashSet<String>();
      for (int i = 1; i < row.size(); i += targets.isEmpty() ? 2 : 1, steps++) {
        int index = row.get(i).asInt();
        var action = json.get("actions").get(index);
        var title = action.get("title").asString();
        assertTrue(titles.add(title.replaceAll("\\s", "")) && !title.contains(";"), title);
        var next = apply(states.get(from), action);
        if (!targets.isEmpty()) {
          last[index] += targets.get(index).next().asInt();
        }
        int to = targets.isEmpty() ? from + row.get(i + 1).asInt() : last[index];
        if (to == states.size()) {
          states.add(next);
          depths.add(depths.get(from) + 1);
        }
        assertEquals(states.get(to), next, title);
      }
    }
  }

  private Map<String, String> apply(Map<String, String> before, JsonNode action) {
    var next = new TreeMap<>(before);
    for (var set : action.get("sets")) {
      var field = name(set.get(0)) + "." + set.get(1).asString();
      next.compute(field, (_, _) -> set.get(2).isNull() ? null : set.get(2).asString());
    }
    if (action.has("letter")) {
      assertTrue(before.containsKey(letter(action.get("letter"))), action.toString());
    }
    for (var it : action.get("removes")) {
      assertTrue(next.containsKey(letter(it)), action.toString());
      next.compute(letter(it), (_, marks) -> marks.length() == 1 ? null : marks.substring(1));
    }
    action.get("adds").forEach(it -> next.merge(letter(it), "*", String::concat));
    return Collections.unmodifiableMap(next);
  }

  private String name(JsonNode node) {
    return json.get("nodes").get(node.asInt()).get("name").asString();
  }

  private String letter(JsonNode index) {
    var it = json.get("letters").get(index.asInt());
    return name(it.get("from")) + ">" + name(it.get("to")) + " " + it.get("text").asString();
  }

  JsonNode facts(int state) {
    return json.get("facts").get(json.get("states").get(state).get(0).asInt());
  }

  /// Returns the least number of steps to a state whose facts pass a test.
  Optional<Integer> distance(Predicate<JsonNode> test) {
    var states = IntStream.range(0, depths.size()).filter(it -> test.test(facts(it)));
    return states.mapToObj(depths::get).findFirst();
  }

  JsonNode lastFacts() {
    return facts(states.size() - 1);
  }

  /// Returns one field of each action after the first.
  List<String> actions(String field) {
    return json.get("actions")
        .valueStream()
        .skip(1)
        .map(it -> it.path(field).asString(""))
        .toList();
  }
}
