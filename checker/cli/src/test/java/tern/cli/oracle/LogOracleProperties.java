package tern.cli.oracle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import net.jqwik.api.Data;
import net.jqwik.api.ForAll;
import net.jqwik.api.FromData;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple.Tuple1;
import tern.cli.oracle.Machine.Action;
import tern.cli.oracle.Machine.Edge;
import tern.spec.LogResult.Verdict;
import tern.spec.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Compares the verdicts of `Spec.validate` and `validatePartially` with those of a brute-force
/// search of a random machine.
@Tag("larger-when-exhaustive")
class LogOracleProperties {
  private static final JsonMapper JSON = JsonMapper.shared();
  private static final int LOGS = 3;
  private static final int CHANGES = 8;

  /// The values that replace a logged one.
  private static final List<String> OTHERS =
      List.of("1", "2", "3", "\"1\"", "null", "{}", "[]", "[1]", "[1,1]", "{\"a\":1}");

  @Data
  Iterable<Tuple1<Long>> seeds() {
    return Seeds.of(1, 6);
  }

  @Property
  @Tag("exhaustive")
  @FromData("seeds")
  void theVerdictOnALogIsThatOfABruteForceSearch(@ForAll long seed) throws IOException {
    var machine = Machine.of(seed);
    var random = new SplittableRandom(~seed);
    int forbidden = random.nextInt(1, 8); // often no state of the machine
    try (var files = new MachineSpec(machine, random, "Inv == at # " + forbidden + "\n")) {
      var spec = Spec.of(files.configure("INIT Init NEXT Next INVARIANT Inv").module());
      try (var _ = spec.series()) { // keeps TLC running
        for (int i = 0; i < LOGS * (CHANGES + 1); i++) {
          boolean exact = i % 2 == 1;
          var log = realLog(machine, files, new SplittableRandom(seed + i % LOGS), exact);
          if (i >= 2 * LOGS) {
            Machine.pick(changes(machine, files, log, random), random).run();
          }
          var expected = new Reference(machine, forbidden, exact).verdict(log);
          if (expected == Verdict.REJECTED
              && new Reference(machine, forbidden, false).verdict(log) != expected) {
            expected = Verdict.UNDECIDED;
          }
          var text = String.join("\n", log.stream().map(JsonNode::toString).toList());
          var file = Files.writeString(files.module().resolveSibling("log.ndjson"), text);
          var result = exact ? spec.validate(file) : spec.validatePartially(file);
          var context = "%s\n%s\n%s".formatted(result, text, files);
          assertEquals(expected, result.verdict(), context);
          if (i < 2 * LOGS && !machine.states().contains(forbidden)) {
            assertEquals(Verdict.ACCEPTED, result.verdict(), context);
          }
          if (expected == Verdict.ACCEPTED) {
            boolean showsNothing = log.stream().anyMatch(LogOracleProperties::isBlank);
            assertEquals(showsNothing, result.json().contains("\"warnings\""), context);
          }
        }
      }
    }
  }

  private static boolean isBlank(JsonNode line) {
    return !line.has("action") && line.get("state").valueStream().allMatch(JsonNode::isNull);
  }

  /// Returns a random part of the actions, parameters and states of a random behaviour.
  private static List<ObjectNode> realLog(
      Machine machine, MachineSpec files, RandomGenerator random, boolean exact) {
    var log = new ArrayList<ObjectNode>();
    for (int at = 0; log.size() < 5 && !machine.edgesFrom(at).isEmpty(); ) {
      var edge = Machine.pick(machine.edgesFrom(at), random);
      at = machine.outcome(edge).to();
      var line = JSON.createObjectNode();
      if (log.isEmpty() || random.nextInt(3) > 0) {
        var parameters = part(parameters(machine, edge), random);
        if (files.style(edge.action()).chooses()) {
          parameters.remove("x");
        }
        line.put("action", edge.action().name()).set("params", parameters);
      }
      var state = part(state(machine, at), random);
      if (!exact && state.get("box") instanceof ObjectNode box) {
        box.remove(Machine.pick(List.of("tags", "slots", "none"), random));
      }
      log.add(line.set("state", state));
    }
    return log;
  }

  private static ObjectNode part(Map<String, ?> values, RandomGenerator random) {
    ObjectNode all = JSON.valueToTree(values);
    return all.retain(Machine.some(values.keySet().stream().sorted().toList(), random));
  }

  private static Map<String, ?> parameters(Machine machine, Edge edge) {
    var all = new TreeMap<>(Map.of("x", edge.input(), "r", machine.outcome(edge).result()));
    all.values().removeIf(it -> it == 0);
    return all;
  }

  private static Map<String, ?> state(Machine machine, int at) {
    var box = machine.boxes().get(at);
    return Map.of(
        "at", at, "box", Map.of("tags", box.tags(), "slots", box.slots(), "trail", box.trail()));
  }

  /// Returns the ways to change or remove one value of a log.
  private static List<Runnable> changes(
      Machine machine, MachineSpec files, List<ObjectNode> log, RandomGenerator random) {
    var other = JSON.readTree(Machine.pick(OTHERS, random));
    var changes = new ArrayList<Runnable>();
    for (var line : log) {
      if (line.has("action")) {
        var own = Action.valueOf(line.get("action").asString());
        var twins =
            machine.actions().stream()
                .filter(own::hasParametersOf)
                .filter(it -> it == own || !files.style(it).chooses())
                .toList();
        changes.add(() -> line.put("action", Machine.pick(twins, random).name()));
        addChanges(line.get("params"), other, changes::add);
      }
      addChanges(line.get("state"), other, changes::add);
    }
    return changes;
  }

  private static void addChanges(JsonNode json, JsonNode other, Consumer<Runnable> changes) {
    if (json instanceof ObjectNode object) {
      for (var name : object.propertyNames()) {
        changes.accept(() -> object.set(name, other));
        changes.accept(() -> object.remove(name));
      }
    } else if (json instanceof ArrayNode array) {
      IntStream.range(0, array.size()).forEach(i -> changes.accept(() -> array.set(i, other)));
    }
    json.propertyStream()
        .filter(it -> !(other.isNull() && it.getKey().equals("tags"))) // a set cannot have null
        .forEach(it -> addChanges(it.getValue(), other, changes));
  }

  /// Follows every behaviour of the machine that matches a log, by the rules in the manual.
  private record Reference(Machine machine, int forbidden, boolean exact) {
    record Way(int at, boolean violates) {}

    Verdict verdict(List<ObjectNode> log) {
      var ways = Set.of(new Way(0, false));
      for (var line : log) {
        var next = new HashSet<Way>(line.has("action") ? Set.of() : ways);
        for (var way : ways) {
          machine.edgesFrom(way.at).stream()
              .filter(edge -> names(line, edge))
              .map(edge -> machine.outcome(edge).to())
              .forEach(to -> next.add(new Way(to, way.violates || to == forbidden)));
        }
        next.removeIf(way -> !givesPartOf(line.get("state"), state(machine, way.at)));
        ways = next;
      }
      return ways.isEmpty()
          ? Verdict.REJECTED
          : ways.stream().allMatch(Way::violates) ? Verdict.VIOLATED : Verdict.ACCEPTED;
    }

    private boolean names(JsonNode line, Edge edge) {
      return !line.has("action")
          || (line.get("action").asString().equals(edge.action().name())
              && givesPartOf(line.get("params"), parameters(machine, edge)));
    }

    private boolean givesPartOf(JsonNode json, Map<?, ?> values) {
      return json.propertyStream()
          .allMatch(it ->
              values.containsKey(it.getKey())
                  ? matches(it.getValue(), values.get(it.getKey()))
                  : it.getValue().isNull() && !exact);
    }

    private boolean matches(JsonNode json, Object value) {
      if (json.isNull()) {
        return !exact;
      }
      return switch (value) {
        case Set<?> set ->
            json.isArray()
                && set.equals(JSON.treeToValue(json, Set.class))
                && (!exact || json.size() == set.size());
        case List<?> list when json.isArray() ->
            json.size() == list.size()
                && IntStream.range(0, list.size()).allMatch(i -> matches(json.get(i), list.get(i)));
        case List<?> list -> json.isObject() && json.isEmpty() && (!exact || list.isEmpty());
        case Map<?, ?> map when json.isArray() -> json.isEmpty() && map.isEmpty();
        case Map<?, ?> map ->
            json.isObject() && givesPartOf(json, map) && (!exact || json.size() == map.size());
        default -> json.isInt() && value.equals(json.intValue());
      };
    }
  }
}
