package tern.ceph.trace.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.binding.report.TraceConclusion;
import tern.ceph.Walk;
import tern.ceph.codec.ModelCodec;
import tern.ceph.codec.SmallModel;
import tern.ceph.model.file.ModelFile;
import tern.ceph.trace.describe.KernelMachine;
import tern.checker.value.ValueJson;
import tern.tla.trace.NamedCall;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reads and writes ITF as its specification defines it.
final class ItfTraceTest {
  private static final JsonMapper JSON = JsonMapper.shared();
  private static final KernelMachine MACHINE =
      new KernelMachine(
          SmallModel.of("oneCaps")
              .with("Exports", 1)
              .with("Locks", 1)
              .with("Waiters", 1)
              .with("Stops", 1)
              .with("Requests", 1)
              .model());
  private static final ValuePath WALK = Walk.of(MACHINE, 30, new Random(1)).behaviour();

  private static String write(ValuePath behaviour) {
    return TraceFormat.itf(
        new ExplainedTrace(
            TraceHeader.of("seed"),
            null,
            behaviour,
            List.of(),
            new TraceConclusion(false, "The end.")));
  }

  /// Returns the first states of the walk as ITF, with extra text before and after them.
  private static String itf(int states, String before, String after) {
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < states; i++) {
      texts.add(ValueJson.toJson(WALK.state(i)).toString());
    }
    return "{" + before + "\n\"states\":[\n" + String.join(",\n", texts) + "]\n" + after + "}";
  }

  private static ValuePath read(String text) {
    return ValuePath.of(TraceFile.parse("t", text));
  }

  private static String refusal(String text) {
    return String.valueOf(
        assertThrows(TraceFormatException.class, () -> TraceFile.parse("t", text)).getMessage());
  }

  /// Returns a copy of a behaviour without its actions.
  private static ValuePath nameless(ValuePath behaviour) {
    return new ValuePath(
        behaviour.initial(),
        behaviour.moves().stream().map(move -> new ValuePath.Move(null, move.next())).toList(),
        behaviour.repeated());
  }

  private static ValuePath first(int steps, OptionalInt repeated) {
    return new ValuePath(WALK.initial(), WALK.moves().subList(0, steps), repeated);
  }

  @Test
  void eachFieldHasTheSameItfTypeInEveryState() {
    Map<String, String> kinds = new TreeMap<>();
    JSON.readTree(write(WALK)).path("states").forEach(state -> kinds(state, "", kinds));
    assertEquals("#map", kinds.get(".clients"));
    assertEquals("#map", kinds.get(".mds[].cache"));
    assertEquals("#map", kinds.get(".mds[].cache[].replicas"));
    assertEquals("#set", kinds.get(".mds[].cache[].state"));
    assertEquals("ARRAY", kinds.get(".net[][]"));
    assertEquals("OBJECT", kinds.get(".budget"));
    assertEquals("#bigint", kinds.get(".budget.exports"));
    assertEquals(WALK, read(write(WALK)));
  }

  private static void kinds(JsonNode json, String path, Map<String, String> kinds) {
    String first =
        json.isObject()
            ? json.properties().stream().findFirst().map(Map.Entry::getKey).orElse("")
            : "";
    String kind =
        first.startsWith("#") && !first.equals("#meta") ? first : json.getNodeType().toString();
    assertEquals(kind, kinds.getOrDefault(path, kind), path);
    kinds.put(path, kind);
    if (kind.equals("#map")) {
      json.path(kind).forEach(pair -> kinds(pair.path(1), path + "[]", kinds));
    } else if (kind.equals("#set") || json.isArray()) {
      (json.isArray() ? json : json.path(kind)).forEach(one -> kinds(one, path + "[]", kinds));
    } else if (kind.equals("OBJECT")) {
      json.properties().stream()
          .filter(field -> !field.getKey().equals("#meta"))
          .forEach(field -> kinds(field.getValue(), path + "." + field.getKey(), kinds));
    }
  }

  @Test
  void aLoopIsTheIndexOfTheStateThatFollowsTheLastOne() {
    ValuePath lasso = closed(4, 1);
    JsonNode json = JSON.readTree(write(lasso));
    assertEquals(1, json.path("loop").intValue());
    assertEquals(5, json.path("states").size());
    assertEquals(nameless(lasso), nameless(read(write(lasso))));
    assertEquals(lasso.moves().subList(0, 4), read(write(lasso)).moves().subList(0, 4));
    ValuePath resting = first(3, OptionalInt.of(0));
    assertEquals(3, JSON.readTree(write(resting)).path("loop").intValue());
    assertEquals(resting, read(write(resting)));
    assertTrue(!write(WALK).contains("\"loop\""));
  }

  /// Returns the first `steps` steps of the walk, and a step that loops back to state `back`.
  private static ValuePath closed(int steps, int back) {
    List<ValuePath.Move> moves = new ArrayList<>(WALK.moves().subList(0, steps));
    moves.add(new ValuePath.Move(new NamedCall("PublishEpoch"), WALK.state(back)));
    return new ValuePath(WALK.initial(), moves, OptionalInt.of(steps + 1 - back));
  }

  @Test
  void aLoopThatIsClosedAlreadyIsNotClosedAgain() {
    ValuePath lasso = closed(2, 1);
    List<String> states = new ArrayList<>();
    for (int i = 0; i <= 3; i++) {
      states.add(ValueJson.toJson(lasso.state(i)).toString());
    }
    String text = "{\"states\":[" + String.join(",", states) + "]";
    assertEquals(nameless(lasso), read(text + ",\"loop\":1}"));
    assertEquals(OptionalInt.empty(), read(text + "}").repeated());
  }

  @Test
  void keyOrderAndConstantsAreIgnored() {
    ValuePath two = nameless(first(1, OptionalInt.empty()));
    String constants =
        "\"N\":{\"#bigint\":\"123456789012345678901234567890\"},\"All\":{\"#unserializable\":\"Nat\"},";
    String text =
        itf(2, "\"loop\":null,", ",\"vars\":[\"net\",\"mds\"],\"params\":[\"N\",\"All\"]");
    assertEquals(two, read(text.replaceFirst("\\[\n\\{", "[\n{" + constants)));
    assertEquals(two, read("[" + itf(2, "", "") + "]"));
    assertEquals(
        two, read(JSON.writerWithDefaultPrettyPrinter().writeValueAsString(JSON.readTree(text))));
  }

  @Test
  void aSetMayBeAList() {
    ValuePath two = nameless(first(1, OptionalInt.empty()));
    String text = itf(2, "", "");
    assertTrue(text.contains("\"state\":{\"#set\":[]}"));
    assertEquals(two, read(text.replace("\"state\":{\"#set\":[]}", "\"state\":[]")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "#meta":{"tern":1,"repair":[]},       | #meta has no key repair, did you mean repairs?
          "#meta":{"tern":1,"protocol":[]},     | expected a string for protocol, found []
          "#meta":{"tern":2},                   | unsupported trace format 2: this release of Tern reads format 1
          "Loop":0,                             | ITF has no key Loop, did you mean loop?
          "loop":2,                             | loop: expected a number from 0 to 1, found 2
          "loop":"0",                           | loop: expected a number from 0 to 1, found "0"
          "loop":0,"loop":1,                    | "loop" occurs twice
          """)
  void anInvalidFieldIsReportedWithItsLine(String keys, String message) {
    assertEquals("t:2: " + message, refusal(itf(2, "\n" + keys, "")));
  }

  @Test
  void metadataOfOtherToolsIsIgnored() {
    String meta =
        "\"#meta\":{\"tern\":1,\"model\":\"m\",\"module\":\"M\",\"seed\":7,\"description\":\""
            + "x".repeat(20_000)
            + "\"},";
    assertEquals("m", TraceFile.parse("t", itf(1, meta, "")).head().model());
    Trace foreign = TraceFile.parse("t", itf(1, "\"#meta\":{\"repair\":3,\"model\":[]},", ""));
    assertEquals(TraceHeader.UNKNOWN, foreign.head());
  }

  @Test
  void anInvalidValueIsReportedWithItsLine() {
    String text = itf(1, "", "");
    String mds = "\"budget\":";
    assertTrue(text.contains(mds));
    for (Map.Entry<String, String> wrong :
        Map.of(
                "{\"#unserializable\":\"Nat\"}",
                "the trace marks a value as #unserializable: Nat",
                "{\"#map\":[[1,2],[1,3]]}",
                "a function with two values for 1",
                "{\"#set\":[],\"x\":1}",
                "not a TLA+ value: x beside #set",
                "{\"#bigint\":5}",
                "expected a string for #bigint, found 5",
                "null",
                "not a TLA+ value: null")
            .entrySet()) {
      assertEquals(
          "t:4: " + wrong.getValue(),
          refusal(text.replace(mds, "\n\"calls\":" + wrong.getKey() + "," + mds)));
    }
    assertEquals(
        "t:5: a second trace begins here: put it in a file of its own",
        refusal(text + "\n" + text));
  }

  /// In a file of the first release, the same map may be an object in one state and a list in the
  /// next.
  @Test
  void aTraceOfTheFirstReleaseMatchesItsSource() {
    Path traces = SmallModel.SPEC.resolveSibling("checker/ceph/src/test/resources/traces");
    Trace released = TraceFile.read(traces.resolve("released.itf.json"));
    Trace source = TraceFile.read(traces.resolve("cancel-unknown.ndjson"));
    assertEquals(source.head(), released.head());
    ModelFile cancel = ModelFile.find(SmallModel.SPEC.resolve("models"), "cancel");
    KernelMachine machine = new KernelMachine(ModelCodec.decode(cancel.config().constants()));
    assertEquals(TraceReplay.run(source, machine), TraceReplay.run(released, machine));
  }
}
