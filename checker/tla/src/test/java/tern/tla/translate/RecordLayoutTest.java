package tern.tla.translate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vavr.control.Option;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tern.checker.value.Fn;
import tern.harness.SpecTag;
import tern.tla.trace.ValueReader;

/// Tests how the spec's values decide the translation of records.
final class RecordLayoutTest {
  record State(Object x) {}

  record Pair(int left, Object right) {}

  enum Node {
    n1,
    n2
  }

  sealed interface Message {
    record Prepare(int bal) implements Message {}

    record Accept(int bal, Pair val) implements Message {}

    sealed interface Vote extends Message {}

    record Yes(Node by) implements Vote {}

    record No(Node by) implements Message {}

    @SpecTag("?")
    record Ask(int bal) implements Message {}
  }

  /// Asserts the translation of `java` as a variable whose value in the spec is `sample`.
  private static void assertTranslation(String expected, Object java, String sample) {
    var state = ValueReader.parse("[x |-> " + sample + "]");
    var value = (Fn) ByName.inferringFromSample().apply(new State(java), state);
    assertEquals(ValueReader.parse(expected), value.field("x"));
  }

  private static void assertMatches(Object java, String spec) {
    assertTranslation(spec, java, spec);
  }

  @Test
  void aRecordIsATupleWhereTheSpecHasOne() {
    assertMatches(List.of(new Pair(0, Node.n1), new Pair(1, Node.n2)), "<<<<0, n1>>, <<1, n2>>>>");
    assertMatches(Map.of(new Pair(0, 1), Set.of(Node.n1)), "(<<0, 1>> :> {n1})");
    assertMatches(Map.of(Node.n1, new Pair(0, 1)), "(n1 :> <<0, 1>>)");
    assertTranslation("<<0, 1>>", new Pair(0, 1), "<<5, 5>>");
  }

  @Test
  void aComparisonTranslatesAnOptionalToASet() {
    var java = new State(List.of(Optional.empty(), Optional.of(new Pair(0, 1)), Option.of(2)));
    var spec = ValueReader.parse("[x |-> <<{}, {<<0, 1>>}, {2}>>]");
    assertEquals(spec, ByName.strictInferring().state(java, () -> Stream.of(spec)));
    assertEquals(ValueReader.parse("{2}"), new ByName<>().value(Optional.of(2)));
  }

  @Test
  void aTupleElsewhereOrOfAnotherSizeDoesNotDecideALayout() {
    var record = "[left |-> 0, right |-> <<0, 1>>]";
    assertMatches(new Pair(0, List.of(0, 1)), record);
    assertTranslation(record, new Pair(0, List.of(0, 1)), "<<0, 1, 2>>");
    assertTranslation(
        "{" + record + "}", Set.of(new Pair(0, List.of(0, 1))), "{<<0, 1>>, " + record + "}");
  }

  @Test
  void aFunctionOnAnIntervalIsAMapOrAList() {
    assertMatches(Map.of(1, Node.n2, 2, Node.n1), "<<n2, n1>>");
    assertMatches(List.of(Node.n2, Node.n1), "(1 :> n2 @@ 2 :> n1)");
    assertMatches(List.of(Map.of(), List.of()), "<<<<>>, <<>>>>");
  }

  @Test
  void theComponentsOfARecordIdentifyItsTag() {
    assertMatches(
        Set.of(new Message.Prepare(1), new Message.Accept(1, new Pair(2, 3)), new Message.Ask(1)),
        """
        {[mtype |-> "1a", bal |-> 1], [mtype |-> "2a", bal |-> 1, val |-> <<2, 3>>],
         [mtype |-> "?", bal |-> 1]}
        """);
    assertMatches(new Message.Accept(1, new Pair(2, 3)), "<<\"2a\", 1, <<2, 3>>>>");
    assertMatches(new Message.Prepare(1), "[bal |-> 1]");
  }

  @Test
  void similarRecordsAreToldApartOnlyByTheirNames() {
    var yes = new Message.Yes(Node.n1);
    assertMatches(
        Set.of(yes, new Message.No(Node.n1)),
        "{[m |-> \"yes\", by |-> n1], [m |-> \"no\", by |-> n1]}");
    for (var tag : List.of("no", "y")) {
      assertTranslation("[m |-> Yes, by |-> n1]", yes, "[m |-> %s, by |-> n1]".formatted(tag));
    }
    assertTranslation("[type |-> Yes, by |-> n1]", yes, "[by |-> n1]");
  }

  @Test
  void aLayoutIsFixedByTheFirstSampleThatFits() {
    var names = ByName.inferringFromSample();
    var values =
        Stream.of("0", "<<0, 1>>", "[left |-> 0, right |-> 1]")
            .map(it ->
                names.apply(new State(new Pair(0, 1)), ValueReader.parse("[x |-> " + it + "]")))
            .map(it -> ((Fn) it).field("x").toString());
    assertEquals(List.of("[left |-> 0, right |-> 1]", "<<0, 1>>", "<<0, 1>>"), values.toList());
  }

  @Test
  void aDeclaredTagIsNeverReplaced() {
    assertTranslation("[m |-> \"?\", bal |-> 1]", new Message.Ask(1), "[m |-> Ask, bal |-> 1]");
    assertTranslation(
        "[m |-> Prepare, bal |-> 1]", new Message.Prepare(1), "[m |-> \"?\", bal |-> 1]");
  }

  sealed interface Lock {
    record Take(String type) implements Lock {}

    record Drop(String type) implements Lock {}
  }

  @Test
  void aTagNeverReplacesAComponent() {
    var take = new Lock.Take("read");
    assertMatches(take, "[type |-> read]");
    assertMatches(take, "[kind |-> Take, type |-> read]");
    assertTranslation("[type |-> read]", take, "[type |-> Take]");
    assertEquals(ValueReader.parse("[type |-> read]"), new ByName<>().value(take));
    assertEquals(ValueReader.parse("[type |-> Take]"), ByName.total().value(take));
  }

  @Test
  void keysAndMembersMustStayDistinct() {
    Map.of(Set.of(1, 1L), "members of a set", Map.of(1, "a", 1L, "b"), "keys of a map")
        .forEach((java, parts) ->
            assertEquals(
                "two " + parts + " are both translated to 1: each needs a value of its own",
                assertThrows(IllegalArgumentException.class, () -> new ByName<>().value(java))
                    .getMessage()));
  }

  @Test
  void aFieldThatAPlainRecordLacksIsNoTag() {
    assertTranslation(
        "[left |-> 0, right |-> 1]", new Pair(0, 1), "[left |-> 0, right |-> 1, owner |-> n1]");
  }
}
