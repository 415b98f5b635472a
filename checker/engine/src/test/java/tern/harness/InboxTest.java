package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static tern.checker.engine.Link.Kind.BAG;
import static tern.checker.engine.Link.Kind.FIFO;
import static tern.checker.engine.Link.Kind.SET;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.NodeSystem;
import tern.engine.report.Paper;
import tern.harness.Mailboxes.Letter;

class InboxTest {
  /// Returns every sequence that the receiver can have recorded in a terminal state.
  private static Set<String> ends(NodeSystem<String, ?, ?, ?> system) {
    var graph = Check.of(system).run().graph();
    var ends = new TreeSet<String>();
    for (int state = 0; state < graph.size(); state++) {
      var successors = new ArrayList<Integer>();
      graph.forEachStep(state, (event, next) -> successors.add(next));
      if (successors.isEmpty()) {
        ends.add(graph.state(state));
      }
    }
    return ends;
  }

  private static Set<String> words(String words) {
    return Set.of(words.split(" "));
  }

  @Test
  void eachKindOfInboxAllowsItsOwnOrdersOfDelivery() {
    assertEquals(words("bax bxa xba"), ends(Mailboxes.of(FIFO, 9)));
    assertEquals(words("abx axb bax bxa xab xba"), ends(Mailboxes.of(BAG, 9)));
    assertEquals(words("aa ab ax ba bb bx xa xb xx"), ends(Mailboxes.of(SET, 2)));
  }

  @Test
  void equalMessagesInABagGiveOneStepAtATime() {
    var twice = new Mailboxes(2, BAG, 9, List.of(new Letter(0, "a"), new Letter(0, "a")));
    assertEquals(1, new Walk<>(twice).steps().size());
    assertEquals(2, Check.of(twice).run().graph().transitions());
    assertEquals(words("aa"), ends(twice));
  }

  @Test
  void aFaultConcernsTheMessagesOfOneSender() {
    var fifo = Mailboxes.of(FIFO, 9);
    var reliable = "bax bxa xba ";
    assertEquals(words(reliable + "ax xa bx xb ba"), ends(Unreliable.of(fifo, 1, Fault.LOSS)));
    assertEquals(words(reliable + "abx axb xab"), ends(Unreliable.of(fifo, 1, Fault.REORDER)));
    assertEquals(words(reliable + "x bx xb ba"), ends(Unreliable.of(fifo, 1, Fault.RESET)));
    assertEquals(
        words(reliable + "baxx bxax bxxa xbax xbxa xxba"),
        ends(Unreliable.of(fifo, 1, Fault.DUPLICATION).on(link -> link.from() == 1)));
    var set = new Mailboxes(2, SET, 2, List.of(new Letter(0, "a")));
    assertEquals(Set.of("", "a", "aa"), ends(Unreliable.of(set, 1, Fault.values())));
  }

  @Test
  void theFuzzerFindsAnOrderThatOnlyABagAllows() {
    var inOrder = Property.<String>always("InOrder", noted -> !noted.equals("xab"));
    var result = Fuzz.of(Mailboxes.of(BAG, 9)).check(inOrder).seed(1).events(1_000).run();
    assertEquals(3, result.violations().firstEntry().getValue().steps().size());
    result = Fuzz.of(Mailboxes.of(FIFO, 9)).check(inOrder).seed(1).events(1_000).run();
    assertEquals(Set.of(), result.violations().keySet());
  }

  private static <E> String diagram(NodeSystem<String, ?, ?, E> system, String... events) {
    var walk = new Walk<>(system);
    for (var event : events) {
      walk.take(
          walk.steps().stream().filter(it -> it.event().toString().equals(event)).toList().get(0));
    }
    return walk.diagram(-1, Paper.PLAIN);
  }

  @Test
  void aDiagramShowsTheSenderAndTheFateOfEachMessage() {
    var system = new Mailboxes(4, FIFO, 9, Mailboxes.of(FIFO, 9).letters());
    assertEquals(
        """
              correspondent0 correspondent1 receiver
              ├─╮            ├─╮            │   ▶ in flight at the start
          1   │ ├────────────b─┼───────────×│   Lose(0, 3)
              │ ╎            │ ╎            │   × b from correspondent0, sent at the start, is lost
          2   │ ╎            │ ╰────x──────+│   Duplicate(1, 3)
              │ ╎            │              │   + x from correspondent1, sent at the start, is duplicated
          3   │ ╰────────────a─────────────▶●   Note~1
              │              │              │   ◀ a from correspondent0, sent at the start
              │              │              │   • node:  → a
              │              │              │   Final state:
              │              │              │   • in flight: x from correspondent1 to receiver
              │              │              │   • in flight: x from correspondent1 to receiver
              │              │              │   • correspondent0:\s
              │              │              │   • correspondent1:\s
              │              │              │   • receiver: a
        """,
        diagram(
            Unreliable.of(system, 2, Fault.LOSS, Fault.DUPLICATION),
            "Lose(0, 3)",
            "Duplicate(1, 3)",
            "Note"));
  }

  @Test
  void aDiagramOfManyNodesOmitsThoseThatTakeNoPart() {
    var letters = List.of(3, 17, 20, 21, 30).stream().map(it -> new Letter(it, "a")).toList();
    var diagram = diagram(new Mailboxes(40, BAG, 9, letters), "Note", "Note", "Note", "Note");
    assertEquals(
        List.of(
            "      correspondent3  correspondent20 receiver",
            "              correspondent17 correspondent21"),
        diagram.lines().limit(2).toList());
  }

  @Test
  void messagesThatCannotBeSortedAreRefused() {
    var letters = List.of(new Letter(0, new Object()), new Letter(0, new Object()));
    var system = new Mailboxes(2, BAG, 9, letters);
    assertEquals(
        "two messages in an unordered channel cannot be sorted, as they differ only inside a"
            + " java.lang.Object; use records, enums, lists and sets in messages",
        assertThrows(InvalidProtocolException.class, () -> Check.of(system)).getMessage());
  }
}
