package tern.ceph.trace.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tern.ceph.Walk;
import tern.ceph.codec.SmallModel;
import tern.ceph.trace.describe.KernelMachine;
import tern.checker.value.Fn;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Tuple;
import tern.checker.value.Value;
import tern.checker.value.ValueJson;
import tern.tla.trace.NamedCall;
import tern.tla.trace.Trace;
import tern.tla.trace.TraceFormatException;
import tern.tla.trace.ValuePath;

/// Reads the traces that TLC writes with `-dumpTrace json`.
final class TlcJsonTraceTest {
  private static final ValuePath WALK =
      Walk.of(
              new KernelMachine(
                  SmallModel.of("oneCaps").with("Exports", 1).with("Requests", 1).model()),
              20,
              new Random(2))
          .behaviour();

  /// Formats a value as TLC does: a set as a list, a function as an object.
  private static String json(Value value) {
    return switch (value) {
      case SetOf set -> json(set.elements());
      case Tuple tuple -> json(tuple.elements());
      case Fn function ->
          function.keys().stream()
              .map(key ->
                  "\"%s\": %s"
                      .formatted(
                          key instanceof Str name ? name.text() : key,
                          json(function.get(key).orElseThrow())))
              .collect(Collectors.joining(", ", "{", "}"));
      default -> ValueJson.toJson(value).toString();
    };
  }

  private static String json(List<Value> elements) {
    return elements.stream()
        .map(TlcJsonTraceTest::json)
        .collect(Collectors.joining(", ", "[", "]"));
  }

  private static String state(int number) {
    return "[%d, %s]".formatted(number, json(WALK.state(number - 1)));
  }

  private static String step(int from, int to) {
    NamedCall call = WALK.moves().get(from - 1).call();
    return "[%s, {\"name\": \"%s\", \"location\": {\"beginLine\": 1}}, %s]"
        .formatted(state(from), call == null ? "Next" : call.action(), state(to));
  }

  /// Returns a dump of the first `states` states. Unless `next` is 0, the last state loops back to
  /// state `next`.
  private static String dump(int states, int next) {
    List<String> told = new ArrayList<>();
    List<String> steps = new ArrayList<>();
    for (int i = 1; i <= states; i++) {
      told.add(state(i));
      if (i < states) {
        steps.add(step(i, i + 1));
      }
    }
    if (next > 0) {
      steps.add(step(states, next));
    }
    return "{\"action\": [%s],\n\"state\": [%s]}"
        .formatted(String.join(", ", steps), String.join(",\n", told));
  }

  private static ValuePath behaviour(int steps) {
    return new ValuePath(
        WALK.initial(),
        WALK.moves().subList(0, steps).stream()
            .map(move ->
                new ValuePath.Move(
                    move.call() == null ? null : new NamedCall(move.call().action()), move.next()))
            .toList());
  }

  @Test
  void theStatesAreThoseOfTheSpec() {
    int all = WALK.moves().size();
    assertEquals(behaviour(all), ValuePath.of(TraceFile.parse("t", dump(all + 1, 0))));
    String newer = "{\"vars\": [\"mds\"], \"counterexample\": " + dump(3, 0) + "}";
    assertEquals(behaviour(2), ValuePath.of(TraceFile.parse("t", newer)));
  }

  @Test
  void theStepThatClosesALoopIsPartOfTheCycle() {
    Trace lasso = TraceFile.parse("t", dump(4, 2));
    assertEquals(OptionalInt.of(3), lasso.repeated());
    assertEquals(5, lasso.steps().size());
    assertEquals(lasso.steps().get(1).state(), lasso.steps().getLast().state());
    Trace resting = TraceFile.parse("t", dump(4, 4));
    assertEquals(OptionalInt.of(0), resting.repeated());
    assertEquals(4, resting.steps().size());
  }

  @Test
  void aStateThatIsMissingIsReportedWithItsLine() {
    String text = dump(3, 0).replace("\n" + state(2) + ",", "");
    assertEquals(
        "t:3: expected state 2, found state 3",
        assertThrows(TraceFormatException.class, () -> TraceFile.parse("t", text)).getMessage());
  }
}
