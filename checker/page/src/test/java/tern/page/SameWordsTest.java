package tern.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.ceph.explain.TraceConclusions;
import tern.ceph.findings.Finding;
import tern.ceph.findings.Findings;
import tern.ceph.findings.ReplayedFinding;
import tern.ceph.model.file.Manifest;
import tern.ceph.trace.describe.TraceDescription;
import tern.ceph.trace.format.Diagram;
import tern.ceph.trace.format.Legend;
import tern.engine.report.Paper;
import tern.testing.Sharded;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Checks that the page's states and texts equal the kernel's states and the terminal's output.
/// Every call is recorded with its result, and `kernel.test.js` repeats the calls on the kernel
/// compiled to JavaScript.
final class SameWordsTest {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final Path SPEC = Clone.HOME.resolve("spec");
  private static final Path RELEASED =
      Clone.HOME.resolve("checker/cli/src/test/resources/released");
  private static final Path TRACES = Clone.HOME.resolve("checker/ceph/src/test/resources/traces");
  private static final List<List<Object>> ASKED = new ArrayList<>();

  private static JsonNode ask(String name, Object... arguments) throws Exception {
    var types =
        Arrays.stream(arguments)
            .map(it -> it instanceof Integer ? int.class : String.class)
            .toArray(Class<?>[]::new);
    var answer =
        JSON.readTree((String) PageApi.class.getMethod(name, types).invoke(null, arguments));
    ASKED.add(List.of(name, List.of(arguments), answer));
    return answer;
  }

  private static JsonNode read(Path file) throws Exception {
    return ask("read", String.valueOf(file.getFileName()), Files.readString(file), "");
  }

  @BeforeAll
  static void knowModels() throws Exception {
    for (var entry : Manifest.read(SPEC.resolve("models/manifest.json")).models()) {
      ask("know", entry.name(), Clone.config(entry.name()));
    }
  }

  @AfterAll
  static void keepAnswers() {
    JSON.writeValue(Clone.HOME.resolve("checker/page/target/answers.json"), ASKED);
  }

  /// Removes whitespace and box-drawing characters, so that the diagram's layout does not affect a
  /// comparison.
  private static String bare(String text) {
    return text.replaceAll("[\\s\\p{InBox_Drawing}]", "");
  }

  @Test
  @Tag("exhaustive")
  void anOlderTraceIsUncheckedFromItsCorrectionOn() throws Exception {
    var older = RELEASED.resolve("393ba0aa");
    assertEquals(3, read(older.resolve("discover.itf.json")).required("steps").size());
    for (var name :
        List.of("recovered-root.itf.json", "always-reconnect.ndjson", "newest-map.ndjson")) {
      var trace = read(older.resolve(name));
      var headline = trace.required("headline").asString();
      var correction = name.substring(0, name.indexOf('.'));
      assertTrue(headline.matches(".*corrections of the model: .*" + correction + ".*"), headline);
      assertTrue(
          headline.contains(": step " + (trace.required("steps").size() + 1) + ": "), headline);
    }
    var run = read(RELEASED.resolve("cd61b71b/log/client-gather-run.ndjson"));
    assertEquals(38, run.required("steps").size());
    assertEquals(150, run.required("unchecked").size());
    var lost = read(older.resolve("alone-in-doubt.ndjson")).required("headline").asString();
    assertTrue(lost.contains("does not end in RejoinSendRejoinsFirst"), lost);
  }

  static Stream<Named<Finding>> findings() {
    return Findings.of(SPEC).all().stream().map(it -> Named.of(it.name(), it));
  }

  @ParameterizedTest
  @MethodSource("findings")
  @Tag("exhaustive")
  @Sharded(3)
  void everyFindingHasTheKernelsStatesAndTheTerminalsTexts(Finding finding) throws Exception {
    var model = ReplayedFinding.model(SPEC, finding);
    var witness = ReplayedFinding.read(SPEC.resolve("findings"), finding, model);
    var trace = read(ReplayedFinding.trace(SPEC.resolve("findings"), finding));
    ask(
        "begin",
        Clone.config(finding.model()) + "\n" + trace.get("set").asString(),
        trace.get("repairs").asString(),
        "",
        "");
    int at = 0;
    for (var step : trace.get("steps")) {
      assertTrue(ask("take", step.asString()).isEmpty(), finding.name());
      at++;
      assertEquals(JSON.readTree(Json.text(witness.behaviour().state(at))), ask("state", at));
    }
    assertEquals(witness.length(), at);
    assertTrue(ask("waits", at).isArray() && ask("whyNot", "r0", at / 2).isArray(), finding.name());
    var terminal = bare(diagram(witness));
    for (var text : texts(ask("look", at))) {
      assertTrue(terminal.contains(bare(text.asString())), finding.name() + ": " + text);
    }
  }

  /// Draws a finding as the terminal does.
  private static String diagram(ReplayedFinding witness) {
    var behaviour = witness.behaviour();
    var model = ReplayedFinding.model(SPEC, witness.finding());
    var ending = TraceConclusions.of(model, behaviour, TraceConclusions.Repairs.NONE, "");
    return Diagram.of(
        TraceDescription.of(behaviour),
        Legend.of(witness.finding().head(), "", behaviour),
        ending,
        Paper.PLAIN);
  }

  private static List<JsonNode> texts(JsonNode look) {
    var texts = new ArrayList<>(List.of(look.at("/ending/headline"), look.at("/ending/lines/0")));
    for (var scene : look.get("scenes")) {
      List.of("title", "label", "exactly").forEach(name -> texts.add(scene.get(name)));
      List.of("changes", "sent").forEach(name -> scene.get(name).forEach(texts::add));
    }
    return texts;
  }

  @Test
  void releasedTracesOpenAsRunsInEveryFormat() throws Exception {
    for (var name : List.of("cancel.ndjson", "cancel.itf.json", "cancel.tlc.txt")) {
      var trace = read(RELEASED.resolve(name));
      assertEquals("cancel", trace.path("model").asString(), name);
      assertEquals("FindStaleExportFreeze(r0, /a)", trace.at("/steps/2").asString(), name);
    }
  }

  @Test
  void lineEndsFencesAndArraysDoNotChangeATrace() throws Exception {
    var text = Files.readString(RELEASED.resolve("cancel.ndjson"));
    for (var saved :
        List.of(
            text.replace("\n", "\r\n"),
            "```json\n" + text + "```\n",
            "[" + text.replace("\n", ",\n") + "]")) {
      assertEquals(ask("read", "a", text, ""), ask("read", "a", saved, ""));
    }
  }

  @Test
  void aTraceOfAnotherProtocolOpensAsAPlainTrace() throws Exception {
    var text = "State 1: <Initial predicate>\nx = 1\n\nState 2: <Tick line 3, col 1>\nx = 2\n";
    var step = ask("read", "a", text, "").at("/plain/steps/0");
    assertEquals("Tick", step.get("title").asString());
    assertEquals("x: 1 → 2", step.at("/changes/0").asString());
  }

  @Test
  void anErrorInATraceIsReportedWithItsLine() throws Exception {
    assertTrue(
        read(TRACES.resolve("cut-off.ndjson"))
            .get("problem")
            .asString()
            .matches("cut-off.ndjson:\\d: .*"));
    assertTrue(
        read(TRACES.resolve("not-enabled.ndjson"))
            .get("headline")
            .asString()
            .contains("cannot be taken"));
    assertEquals(
        "a:1: \"tern\" occurs twice",
        ask("read", "a", "{\"tern\":1,\"tern\":1}", "").get("problem").asString());
    var endless = "{\"tern\":1}" + "{\"action\":\"A\"}".repeat(2001);
    assertTrue(
        ask("read", "a", endless, "").get("problem").asString().contains("more than 2000 steps"));
  }

  @Test
  void completionOffersTheWordsThatTheParserAccepts() throws Exception {
    ask("begin", Clone.config("cancel"), "", "", "");
    assertEquals("{\"from\":3,\"words\":[\"exporting\"]}", ask("complete", "r0 ex").toString());
    assertEquals("[\"/\",\"/a\"]", ask("complete", "(r0 works in ").get("words").toString());
    assertEquals("[\"and\",\"or\"]", ask("complete", "r0 owns /a ").get("words").toString());
    assertTrue(ask("complete", "r0 flies ").get("words").isEmpty());
  }
}
