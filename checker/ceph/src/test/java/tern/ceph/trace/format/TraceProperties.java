package tern.ceph.trace.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import tern.binding.report.TraceConclusion;
import tern.ceph.Walk;
import tern.ceph.codec.SmallModel;
import tern.ceph.explain.TraceConclusions;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.describe.Participant;
import tern.ceph.trace.describe.StepDescription;
import tern.ceph.trace.describe.TraceDescription;
import tern.checker.value.Difference;
import tern.checker.value.Int;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.engine.report.Paper;
import tern.tla.trace.Fields;
import tern.tla.trace.NamedCall;
import tern.tla.trace.NdjsonTrace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;

/// Writes random walks of the kernel in each format, then reads, replays and describes them.
final class TraceProperties {
  private static final List<KernelMachine> MACHINES =
      Stream.of("bound", "oneCaps", "oneWaits", "attempts", "enclosing", "bystander", "away")
          .map(TraceProperties::machine)
          .toList();

  private static final TraceHeader HEAD =
      new TraceHeader("a model", "seed", List.of(), new TreeMap<>(), null);

  private static KernelMachine machine(String shape) {
    return new KernelMachine(
        SmallModel.of(shape)
            .with("Exports", 2)
            .with("Pins", 1)
            .with("Locks", 1)
            .with("Waiters", 1)
            .with("Trims", 1)
            .with("Stops", 1)
            .with("Drains", 1)
            .with("Snapshots", 1)
            .model());
  }

  @Provide
  Arbitrary<Walk> walks() {
    return Combinators.combine(
            Arbitraries.of(MACHINES), Arbitraries.integers().between(0, 40), Arbitraries.longs())
        .as((machine, length, seed) -> Walk.of(machine, length, new Random(seed)));
  }

  @Property(tries = 25)
  @Tag("exhaustive")
  void everyFormatIsReplayed(@ForAll("walks") Walk walk) {
    TraceReplay.Agreement agreement = new TraceReplay.Agreement(walk.behaviour());
    assertEquals(agreement, walk.replay(NdjsonTrace.write(HEAD, walk.behaviour(), true)));
    if (!walk.moves().isEmpty()) {
      assertEquals(agreement, walk.replay(NdjsonTrace.write(HEAD, walk.behaviour(), false)));
    }
    assertSameStates(walk, walk.replay(TraceFormat.itf(account(walk))));
    assertSameStates(walk, walk.replay(Written.itf(walk.behaviour())));
    assertSameStates(walk, walk.replay(Written.tlc(walk.behaviour())));
  }

  private static ExplainedTrace account(Walk walk) {
    return new ExplainedTrace(
        HEAD, null, walk.behaviour(), List.of(), new TraceConclusion(false, "The end."));
  }

  /// Compares only states: two actions may lead to the same state, so the replay of a trace without
  /// action names may choose another action.
  private static void assertSameStates(Walk walk, TraceReplay.Outcome outcome) {
    assertInstanceOf(TraceReplay.Agreement.class, outcome, outcome.toString());
    assertEquals(
        walk.moves().stream().map(ValuePath.Move::next).toList(),
        outcome.behaviour().moves().stream().map(ValuePath.Move::next).toList());
  }

  @Property(tries = 25)
  @Tag("exhaustive")
  void aStateThatIsAlteredIsFound(
      @ForAll("walks") Walk walk, @ForAll @IntRange(max = 1000) int where) {
    if (walk.moves().isEmpty()) {
      return;
    }
    int altered = where % walk.moves().size();
    List<ValuePath.Move> moves = new ArrayList<>(walk.moves());
    ValuePath.Move move = moves.get(altered);
    moves.set(altered, new ValuePath.Move(move.call(), withLastTid(move.next(), 77)));
    TraceReplay.Outcome outcome =
        walk.replay(
            NdjsonTrace.write(HEAD, new ValuePath(walk.behaviour().initial(), moves), true));
    TraceReplay.Divergence divergence = assertInstanceOf(TraceReplay.Divergence.class, outcome);
    assertEquals(altered + 1, divergence.step());
    assertEquals(altered + 3, divergence.line());
    assertEquals(walk.moves().subList(0, altered), divergence.behaviour().moves());
    Value actual = Fields.field(Fields.at(Fields.field(move.next(), "mds"), 0), "lastTid");
    assertTrue(
        divergence.differences().contains(new Difference("mds[0].lastTid", Int.of(77), actual)),
        divergence.toString());
  }

  private static Value withLastTid(Value state, int tid) {
    TreeMap<Value, Value> variables = new TreeMap<>(Fields.mappings(state));
    TreeMap<Value, Value> mds = new TreeMap<>(Fields.mappings(Fields.field(state, "mds")));
    TreeMap<Value, Value> r0 = new TreeMap<>(Fields.mappings(Fields.at(Value.function(mds), 0)));
    r0.put(Value.of("lastTid"), Int.of(tid));
    mds.put(Int.of(0), Value.function(r0));
    variables.put(Value.of("mds"), Value.function(mds));
    return Value.function(variables);
  }

  @Property(tries = 25)
  @Tag("exhaustive")
  void aTextThatIsCutOffIsNotReadAsALongerTrace(
      @ForAll("walks") Walk walk, @ForAll @IntRange(min = 1, max = 999) int where) {
    for (String text : List.of(Written.tlc(walk.behaviour()), Written.itf(walk.behaviour()))) {
      String cut = text.substring(0, (int) (text.length() * (long) where / 1000));
      try {
        assertTrue(TraceFile.parse("t", cut).steps().size() <= walk.moves().size() + 1);
      } catch (TraceFormatException e) {
        assertTrue(String.valueOf(e.getMessage()).matches("(?s)t:\\d+: .*"), e.getMessage());
      }
    }
  }

  @Example
  void anUnnamedStepThatOnlySpendsBudgetChangesNothing() {
    var walk =
        IntStream.range(0, 1_000)
            .mapToObj(seed -> Walk.of(MACHINES.get(2), 25, new Random(seed)))
            .filter(it ->
                TraceDescription.of(it.behaviour()).steps().stream()
                    .anyMatch(this::isUnheardSnapshot))
            .findFirst();
    aTraceIsDescribedWithoutItsActionNames(walk.orElseThrow());
  }

  private boolean isUnheardSnapshot(StepDescription scene) {
    return scene.title().startsWith("SendSnapUpdate") && scene.sent().isEmpty();
  }

  /// Checks that actions deduced from the states alone are correct, and that every step is
  /// described.
  @Property(tries = 25)
  @Tag("exhaustive")
  void aTraceIsDescribedWithoutItsActionNames(@ForAll("walks") Walk walk) {
    var steps = KernelMachine.path(walk.behaviour()).steps();
    List<StepDescription> named = TraceDescription.of(walk.behaviour()).steps();
    List<StepDescription> nameless =
        TraceDescription.of(
                new ValuePath(
                    walk.behaviour().initial(),
                    walk.moves().stream()
                        .map(move -> new ValuePath.Move(null, move.next()))
                        .toList()))
            .steps();
    assertEquals(walk.moves().size(), named.size());
    for (int i = 0; i < named.size(); i++) {
      StepDescription scene = named.get(i);
      assertEquals(String.valueOf(walk.moves().get(i).call()), scene.title());
      String deduced = nameless.get(i).title();
      assertTrue(
          deduced.equals(scene.title()) || deduced.startsWith("("), deduced + " " + scene.title());
      assertEquals(Participant.at(steps.get(i).event()), scene.actor());
      // Nothing in the states tells which node took a step that only spends budget.
      if (scene.arrival() != null || !scene.changes().equals(List.of(TraceDescription.NOTHING))) {
        assertEquals(scene.actor(), nameless.get(i).actor());
      }
      assertEquals(scene.changes(), nameless.get(i).changes());
      assertTrue(
          scene.changes().stream().noneMatch(line -> line.contains(" vs ")), scene.toString());
      assertTrue(!scene.reason().isEmpty(), scene.title());
      assertTrue(
          !scene.changes().isEmpty() || scene.arrival() != null || !scene.sent().isEmpty(),
          scene.toString());
    }
  }

  @Property(tries = 20)
  @Tag("exhaustive")
  void aDiagramKeepsToItsWidth(
      @ForAll("walks") Walk walk, @ForAll @IntRange(min = 80, max = 160) int width) {
    TraceConclusion ending = TraceConclusions.of(walk.behaviour(), "The end.");
    String diagram =
        Diagram.of(
            TraceDescription.of(walk.behaviour()),
            Legend.of(HEAD, "", walk.behaviour()),
            ending,
            new Paper(width, false));
    diagram
        .lines()
        .forEach(line -> assertTrue(line.length() <= width, line.length() + ": " + line));
    assertEquals(Optional.empty(), diagram.lines().filter(line -> line.endsWith(" ")).findFirst());
  }

  @Property(tries = 20)
  void aStateOfAnotherFormIsShownFieldByField(@ForAll("walks") Walk walk) {
    Value before = with(walk.behaviour().last(), "monitor", Value.of("idle"));
    Value rank = Value.record(Map.of("assertion", Value.of("Novel")));
    Value after = with(before, "mds", Value.function(Map.of(Int.of(0), rank)));
    var edited =
        new ValuePath(
            before,
            List.of(
                new ValuePath.Move(
                    new NamedCall("PublishEpoch"), with(before, "monitor", Value.of("busy"))),
                new ValuePath.Move(null, after)));
    TraceDescription story = TraceDescription.of(edited);
    assertEquals("PublishEpoch", story.steps().getFirst().title());
    assertEquals(List.of("monitor: \"idle\" → \"busy\""), story.steps().getFirst().changes());
    String diagram =
        Diagram.of(
            story, Legend.of(HEAD, "", edited), TraceConclusions.of(edited, ""), Paper.PLAIN);
    assertTrue(diagram.contains("do not match the kernel's"), diagram);
    assertTrue(diagram.endsWith("✗ r0 aborts on assertion Novel.\n"), diagram);
  }

  @Property(tries = 20)
  void aStateThatLacksARankIsShownFieldByField(@ForAll("walks") Walk walk) {
    Value before = walk.behaviour().last();
    Value first = Fields.at(Fields.field(before, "mds"), 0);
    Value after = with(before, "mds", Value.function(Map.of(Int.of(0), first)));
    TraceDescription story =
        TraceDescription.of(new ValuePath(before, List.of(new ValuePath.Move(null, after))));
    String change = story.steps().getFirst().changes().getFirst();
    assertTrue(change.startsWith("mds[1]: ") && change.endsWith(" → absent"), change);
  }

  private static Value with(Value state, String variable, Value value) {
    TreeMap<Value, Value> variables = new TreeMap<>(Fields.mappings(state));
    variables.put(Value.of(variable), value);
    return Value.function(variables);
  }

  /// Writes traces in the formats of other tools.
  private static final class Written {
    static String itf(ValuePath behaviour) {
      List<String> states =
          new ArrayList<>(List.of(ValueJson.toJson(behaviour.initial()).toString()));
      behaviour.moves().forEach(move -> states.add(ValueJson.toJson(move.next()).toString()));
      return "{\"vars\": [],\n\"states\": [" + String.join(",\n", states) + "]}";
    }

    static String tlc(ValuePath behaviour) {
      StringBuilder text = new StringBuilder("Error: Invariant X is violated.\n");
      state(text, 1, "<Initial predicate>", behaviour.initial());
      for (int i = 0; i < behaviour.moves().size(); i++) {
        ValuePath.Move move = behaviour.moves().get(i);
        NamedCall call = move.call();
        String name = call == null || i % 2 == 0 ? "Receive" : call.action();
        state(
            text, i + 2, "<" + name + " line 1, col 2 to line 3, col 4 of module M>", move.next());
      }
      return text + "17 states generated\n";
    }

    private static void state(StringBuilder text, int number, String title, Value state) {
      text.append("State ").append(number).append(": ").append(title).append('\n');
      Fields.mappings(state)
          .forEach((name, value) ->
              text.append("/\\ ")
                  .append(Fields.text(name))
                  .append(" = ")
                  .append(TlcText.of(value))
                  .append('\n'));
      text.append('\n');
    }
  }
}
