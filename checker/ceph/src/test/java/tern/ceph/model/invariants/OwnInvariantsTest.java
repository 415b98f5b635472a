package tern.ceph.model.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.binding.Installation;
import tern.ceph.codec.ClusterCodec;
import tern.ceph.model.claims.Vacuity;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.ModelFile;
import tern.checker.value.Bool;
import tern.checker.value.Value;
import tern.engine.explore.StateGraph;
import tern.engine.system.Question;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.testing.Sharded;
import tern.testing.TestSeed;
import tern.tla.formula.Formula;
import tern.tla.tlc.SpecService;
import tern.tla.tlc.TlcException;
import tern.tla.wire.ExportRequest;

/// Compares the evaluator's verdicts on a user's invariants with independent ones, state by state.
@Tag("exhaustive")
final class OwnInvariantsTest {
  private static final int GENERATED_PER_MODEL = 50;

  /// The ways in which a condition `$P` can guard a formula `$Q`.
  private static final List<String> GUARDS =
      List.of(
          "$P => $Q",
          "~$P \\/ $Q",
          "~($P /\\ ~$Q)",
          "IF $P THEN $Q ELSE TRUE",
          "IF ~$P THEN TRUE ELSE $Q",
          "CASE $P -> $Q [] OTHER -> TRUE",
          "\\A r \\in Ranks, x \\in {y \\in {1} : $P} : $Q",
          "~\\E x \\in {y \\in {1} : $P} : ~$Q",
          "{y \\in {0} : $P} \\subseteq DOMAIN mds",
          "$Q /\\ \\E r \\in Ranks : $Q => ($P => $Q)",
          "LET If(a, b) == a => b IN If($Q, If($P, $Q))",
          "LET All(F(_)) == \\A r \\in Ranks : F(r) IN All(LAMBDA r : $P => $Q)");

  @TempDir private Path directory = Path.of("");

  private static List<Cluster> states(StateGraph<Cluster, Event> graph) {
    return IntStream.range(0, graph.size()).mapToObj(graph::state).toList();
  }

  private static List<Boolean> truths(StateGraph<Cluster, Event> graph, int question) {
    return IntStream.range(0, graph.size()).mapToObj(it -> graph.isTrue(question, it)).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"drain", "restarts-twice", "client-dies", "client-blacklisted"})
  @Sharded(4)
  void builtInPredicatesUnderNewNamesEqualTheirJavaVersions(String name) throws IOException {
    var builtIn = Invariants.all().filter(it -> it.kind() != Property.Kind.PROP).toJavaList();
    var formulas = new LinkedHashMap<String, String>();
    builtIn.forEach(it -> formulas.put("My" + it.name(), "TRUE /\\ " + it.name()));
    try (var own = new OwnModel(name, formulas, directory)) {
      var graph = own.explore(own.invariants().questions());
      var states = states(graph);
      var violated = new ArrayList<String>();
      for (int i = 0; i < builtIn.size(); i++) {
        var property = builtIn.get(i);
        var expected = states.stream().map(it -> property.holds(own.model, it)).toList();
        assertEquals(expected, truths(graph, i), property.name());
        assertEquals(Collections.frequency(expected, true), graph.verdicts().get(i).states());
        if (property.kind() == Property.Kind.INV && expected.contains(false)) {
          violated.add(property.name());
        }
      }
      assertTrue(!violated.isEmpty(), "the model has no violating state");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"client-back", "session-race", "restarts-twice", "client-gather"})
  @Sharded(4)
  void generatedInvariantsEqualTlcOnWholeStates(String name) throws IOException {
    var model = ModelFile.find(Installation.models(), name).model(Protocol.SEED);
    var codec = ClusterCodec.remembering();
    var whole = states(OwnModel.explore(model, List.of())).stream().map(codec::encode).toList();
    var generator =
        new RandomInvariants(new SplittableRandom(TestSeed.VALUE + name.hashCode()), whole);
    var formulas = new LinkedHashMap<String, String>();
    IntStream.range(0, GENERATED_PER_MODEL).forEach(i -> formulas.put("Inv" + i, generator.next()));
    try (var own = new OwnModel(name, formulas, directory)) {
      var questions = own.invariants().questions();
      var graph = own.explore(questions);
      int varying = 0;
      for (int i = 0; i < questions.size(); i++) {
        var invariant = questions.get(i).name();
        var expected = ofTlc(own.tlc(), invariant, whole);
        assertEquals(expected, truths(graph, i), formulas.get(invariant));
        assertEquals(Collections.frequency(expected, true), graph.verdicts().get(i).states());
        varying += new HashSet<>(expected).size() - 1;
      }
      assertTrue(varying >= GENERATED_PER_MODEL / 5, "only " + varying + " invariants vary");
    }
  }

  /// The reference is TLC's value of the condition alone, in each whole state.
  @ParameterizedTest
  @ValueSource(strings = {"client-back", "restarts-twice"})
  @Sharded(2)
  void aGeneratedConditionIsReportedIfAndOnlyIfItIsNeverTrue(String name) throws IOException {
    var model = ModelFile.find(Installation.models(), name).model(Protocol.SEED);
    var codec = ClusterCodec.remembering();
    var whole = states(OwnModel.explore(model, List.of())).stream().map(codec::encode).toList();
    var random = new SplittableRandom(TestSeed.VALUE + name.hashCode());
    // Only TLC can turn a set into a string, and such a condition gets no warning.
    var conditions =
        Stream.generate(new RandomInvariants(random, whole)::next)
            .filter(it -> !it.contains("ToString"))
            .iterator();
    var formulas = new LinkedHashMap<String, String>();
    for (int i = 0; i < GENERATED_PER_MODEL; i++) {
      formulas.put("P" + i, (i % 2 == 0 ? "" : "~") + conditions.next());
      var form = GUARDS.get(random.nextInt(GUARDS.size()));
      formulas.put("Inv" + i, form.replace("$P", "P" + i).replace("$Q", "(0 \\in DOMAIN mds)"));
    }
    try (var own = new OwnModel(name, formulas, directory)) {
      var guarded = formulas.keySet().stream().filter(it -> it.startsWith("Inv")).toList();
      var invariants = own.invariants().only(guarded);
      var verdicts = own.explore(invariants.questions()).verdicts();
      var reported = invariants.vacuities().stream().map(Vacuity::invariant).toList();
      var answers = new HashSet<Boolean>();
      for (int i = 0; i < guarded.size(); i++) {
        if (verdicts.get(i).holds()) { // otherwise TLC cannot evaluate the condition
          boolean arises = ofTlc(own.tlc(), "P" + i, whole).contains(true);
          assertEquals(
              arises ? 0 : 1,
              Collections.frequency(reported, "Inv" + i),
              formulas.get("Inv" + i) + " with " + formulas.get("P" + i));
          answers.add(arises);
        }
      }
      assertEquals(Set.of(false, true), answers);
    }
  }

  /// Returns TLC's verdict on each state, which is false where TLC cannot evaluate the invariant.
  private static List<Boolean> ofTlc(SpecService tlc, String invariant, List<Value> states) {
    try {
      return tlc.valuesInEach(List.of(invariant), states).stream()
          .map(it -> it.getFirst().equals(Bool.TRUE))
          .toList();
    } catch (TlcException _) {
      return states.size() == 1
          ? List.of(false)
          : states.stream().map(it -> ofTlc(tlc, invariant, List.of(it)).getFirst()).toList();
    }
  }

  @Test
  void tlcTakesAnInvariantThatTheEvaluatorCannotComputeAndTheUserHearsOfIt() throws IOException {
    var formulas = new LinkedHashMap<String, String>();
    formulas.put("Dropping", "\\A r \\in Ranks : Drop(mds[r].exports, {\"/a\"}) = Empty");
    formulas.put("Timed", "JavaTime > 0 /\\ mds[0].lastTid = 0");
    try (var own = new OwnModel("cancel", formulas, directory)) {
      var invariants = own.invariants();
      var graph = own.explore(invariants.questions());
      var whole = states(graph).stream().map(ClusterCodec.remembering()::encode).toList();

      assertEquals(ofTlc(own.tlc(), "Dropping", whole), truths(graph, 0));
      assertEquals(ofTlc(own.tlc(), "Timed", whole), truths(graph, 1));
      var slow = own.notes.stream().filter(it -> it.contains("only TLC evaluates")).toList();
      assertEquals(1, slow.size(), own.notes::toString);
      assertTrue(slow.getFirst().contains("Timed has JavaTime,"), slow::toString);
    }
  }

  /// The evaluator gets the formula of another invariant.
  @Test
  void tlcNoticesAWrongAnswerOfTheEvaluator() throws IOException {
    var formulas = new LinkedHashMap<>(Map.of("Early", "mds[0].lastTid = 0"));
    try (var own = new OwnModel("handover", formulas, directory)) {
      var spec =
          own.tlc().resolved(new ExportRequest(List.of("Early"), List.of(), List.of(), "", ""));
      spec.formulas().put("Early", new Formula.Truth(true));
      var wrong = new EvaluatedInvariants(spec, own::tlc);
      var graph =
          own.explore(
              List.of(
                  Question.ofState(
                      "Early", Question.Kind.INVARIANT, it -> wrong.holds("Early", it))));

      assertTrue(graph.verdicts().getFirst().holds());
      var message = wrong.review().orElseThrow().toString();
      assertTrue(message.contains("the evaluator gives TRUE, and TLC gives FALSE"), message);
    }
  }
}
