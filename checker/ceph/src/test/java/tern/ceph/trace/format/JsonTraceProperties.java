package tern.ceph.trace.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import tern.binding.report.TraceConclusion;
import tern.ceph.Walk;
import tern.ceph.codec.SmallModel;
import tern.ceph.trace.describe.KernelMachine;
import tern.checker.value.Value;
import tern.tla.trace.NamedCall;
import tern.tla.trace.NdjsonTrace;
import tern.tla.trace.RecordedStep;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.ValuePath;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Reads JSON traces that Tern wrote, after the kinds of edit that users make to such files.
final class JsonTraceProperties {
  private static final JsonMapper JSON = JsonMapper.shared();
  private static final TraceHeader HEAD = TraceHeader.of("seed", "MatchCancel");
  private static final KernelMachine MACHINE =
      new KernelMachine(
          SmallModel.of("oneCaps").with("Exports", 1).with("Pins", 1).with("Stops", 1).model());

  /// An edit that does not change the meaning of a trace in Tern's own format.
  enum Change {
    PRETTY(object -> JSON.writerWithDefaultPrettyPrinter().writeValueAsString(object) + "\n"),
    REVERSED(object -> reversed(object) + "\n"),
    BLANK_LINES(object -> "\n" + object + "\n \n"),
    WINDOWS(object -> object + "\r\n"),
    ONE_LINE(JsonNode::toString);

    @SuppressWarnings("ImmutableEnumChecker") // no function keeps anything
    private final java.util.function.Function<JsonNode, String> written;

    Change(java.util.function.Function<JsonNode, String> written) {
      this.written = written;
    }

    String of(String text) {
      return text.lines()
          .map(line -> written.apply(JSON.readTree(line)))
          .collect(Collectors.joining());
    }

    private static JsonNode reversed(JsonNode json) {
      if (!(json instanceof ObjectNode object)) {
        return json;
      }
      ObjectNode reversed = JSON.createObjectNode();
      new ArrayList<>(object.properties())
          .reversed()
          .forEach(field -> reversed.set(field.getKey(), reversed(field.getValue())));
      return reversed;
    }
  }

  /// Generates walks of the kernel: finite ones, ones whose last state is final, and ones with a
  /// loop.
  @Provide
  Arbitrary<ValuePath> behaviours() {
    return Combinators.combine(
            Arbitraries.integers().between(1, 12),
            Arbitraries.longs(),
            Arbitraries.integers().between(-2, 10))
        .as((length, seed, back) -> behaviour(length, new Random(seed), back));
  }

  private static ValuePath behaviour(int length, Random random, int back) {
    ValuePath walk = Walk.of(MACHINE, length, random).behaviour();
    int steps = walk.moves().size();
    if (back < 0 || back >= steps || walk.state(back).equals(walk.last())) {
      return new ValuePath(
          walk.initial(), walk.moves(), back == -1 ? OptionalInt.of(0) : OptionalInt.empty());
    }
    List<ValuePath.Move> moves = new ArrayList<>(walk.moves());
    moves.add(new ValuePath.Move(new NamedCall("PublishEpoch"), walk.state(back)));
    return new ValuePath(walk.initial(), moves, OptionalInt.of(steps + 1 - back));
  }

  private static String itf(ValuePath behaviour) {
    return TraceFormat.itf(
        new ExplainedTrace(
            HEAD, null, behaviour, List.of(), new TraceConclusion(false, "The end.")));
  }

  private static List<Value> states(ValuePath behaviour) {
    List<Value> states = new ArrayList<>(List.of(behaviour.initial()));
    behaviour.moves().forEach(move -> states.add(move.next()));
    return states;
  }

  @Property(tries = 25, seed = "1")
  void aWrittenTraceIsReadBack(@ForAll("behaviours") ValuePath behaviour) {
    Trace trace = TraceFile.parse("t", NdjsonTrace.write(HEAD, behaviour, true));
    assertEquals(HEAD, trace.head());
    assertEquals(behaviour, ValuePath.of(trace));
    Trace itf = TraceFile.parse("t", itf(behaviour));
    assertEquals(HEAD, itf.head());
    assertEquals(states(behaviour), states(ValuePath.of(itf)));
    assertEquals(behaviour.repeated(), itf.repeated());
  }

  @Property(tries = 30, seed = "1")
  @Tag("exhaustive")
  void aChangeOfLayoutChangesNothing(
      @ForAll("behaviours") ValuePath behaviour, @ForAll Change change, @ForAll boolean states) {
    String text = NdjsonTrace.write(HEAD, behaviour, states);
    Trace plain = TraceFile.parse("t", text);
    Trace changed = TraceFile.parse("t", change.of(text));
    assertEquals(withoutLines(plain), withoutLines(changed));
    assertEquals(
        plain.steps().stream().map(step -> String.valueOf(step.call())).toList(),
        changed.steps().stream().map(step -> String.valueOf(step.call())).toList());
    Trace itf = TraceFile.parse("t", itf(behaviour));
    for (UnaryOperator<JsonNode> other :
        List.<UnaryOperator<JsonNode>>of(json -> json, Change::reversed)) {
      String written = Change.PRETTY.written.apply(other.apply(JSON.readTree(itf(behaviour))));
      assertEquals(withoutLines(itf), withoutLines(TraceFile.parse("t", written)));
    }
  }

  private static Trace withoutLines(Trace trace) {
    return new Trace(
        trace.file(),
        1,
        trace.head(),
        trace.steps().stream().map(step -> new RecordedStep(1, step.call(), step.state())).toList(),
        trace.repeated());
  }

  @Property(tries = 30, seed = "1")
  void aKeyThatIsMisspeltIsReportedWithItsLine(
      @ForAll("behaviours") ValuePath behaviour, @ForAll @IntRange(max = 1000) int which) {
    String text = NdjsonTrace.write(HEAD, behaviour, false);
    Matcher key = Pattern.compile("\"\\w+\":").matcher(text);
    List<Integer> ends = new ArrayList<>();
    while (key.find()) {
      ends.add(key.end() - 2);
    }
    int end = ends.get(which % ends.size());
    int line = 1 + (int) text.substring(0, end).chars().filter(c -> c == '\n').count();
    assertRefused(text.substring(0, end) + "z" + text.substring(end), line);
  }

  private static void assertRefused(String text, int line) {
    String message =
        String.valueOf(
            assertThrows(TraceFormatException.class, () -> TraceFile.parse("t", text))
                .getMessage());
    assertTrue(message.matches("t:" + line + ": [^\n]{1,200}"), message);
  }

  @Property(tries = 60, seed = "1")
  @Tag("exhaustive")
  void aTruncatedTraceIsReadAsAPrefixOrReportedWithItsLastLine(
      @ForAll("behaviours") ValuePath behaviour, @ForAll @IntRange(max = 999) int where) {
    String text = NdjsonTrace.write(HEAD, behaviour, false);
    String cut = text.substring(0, 1 + text.length() * where / 1000);
    int lines = (int) cut.lines().count();
    if (lines > 1 && cut.stripTrailing().endsWith("}}")) {
      assertEquals(lines - 1, withoutClaim(cut).steps().size());
    } else {
      assertRefused(cut, lines);
    }
    String itf = itf(behaviour);
    String cutItf = itf.substring(0, 1 + (int) ((itf.length() - 3L) * where / 1000));
    assertRefused(cutItf, (int) cutItf.lines().count());
  }

  /// Parses a trace without its `repeated` field, which may exceed the number of remaining steps.
  private static Trace withoutClaim(String text) {
    return TraceFile.parse("t", text.replaceFirst(",\"repeated\":\\d+", ""));
  }
}
