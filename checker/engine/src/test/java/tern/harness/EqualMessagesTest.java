package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Values that `equals` takes for one, although a protocol can tell them apart, hide no violation.
class EqualMessagesTest {
  /// An actor that sends itself messages, and keeps the text of the first to arrive.
  private record Echo(List<?> messages) implements Actor<String, Object> {
    @Override
    public String start(Context<Object> me) {
      messages.forEach(it -> me.send(me.self(), it));
      return "";
    }

    @Override
    public String receive(String first, Address from, Object message, Context<Object> me) {
      return first.isEmpty() ? message.toString() : first;
    }
  }

  private static final class Reply {
    private final int id;
    private @Nullable String text;

    Reply(int id) {
      this.id = id;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Reply reply && id == reply.id;
    }

    @Override
    public int hashCode() {
      return id;
    }

    @Override
    public String toString() {
      text = text == null ? "Reply" + id : text;
      return text;
    }
  }

  private static final class Block {
    private final String hash;

    Block(String hash) {
      this.hash = hash;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Block;
    }

    @Override
    public int hashCode() {
      return 0;
    }

    @Override
    public String toString() {
      return hash;
    }
  }

  private abstract static class Vote {
    @Override
    public boolean equals(Object other) {
      return other instanceof Vote;
    }

    @Override
    public int hashCode() {
      return 0;
    }

    @Override
    public String toString() {
      return getClass().getSimpleName();
    }
  }

  private static final class Yes extends Vote {}

  private static final class No extends Vote {}

  private static Set<String> ignoringCase(String element) {
    var set = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    set.add(element);
    return set;
  }

  private static ActorSystem<Object> neverFirst(String text, Object... messages) {
    return system -> {
      var echo = system.add("echo", new Echo(List.of(messages)));
      system.always("NeverFirst", world -> !world.state(echo).equals(text));
    };
  }

  private static void assertFound(ActorSystem<Object> system) {
    assertFalse(Check.of(system).run().holds());
    assertFalse(Fuzz.of(system).seed(1).events(200).run().holds());
  }

  @Test
  void sortedSetsWhoseComparatorTakesTwoElementsForOneAreBothDelivered() {
    for (var text : List.of("[a]", "[A]")) {
      var system = neverFirst(text, ignoringCase("a"), ignoringCase("A"));
      assertFound(system);
      assertFound(actors -> system.define(actors.persistent()));
    }
  }

  @Test
  void theFuzzerTakesAStepThatReplacesAnElementWithOneThatSortsAlike() {
    var machine = new Machine<>(ignoringCase("a"), set -> Machine.go(ignoringCase("A")));
    var fuzz = Fuzz.of(machine).always("Lower", set -> set.toString().equals("[a]"));
    assertFalse(fuzz.seed(1).events(50).run().holds());
  }

  @Test
  void subclassesThatInheritOneEqualsAreBothDelivered() {
    assertFound(neverFirst("Yes", new Yes(), new No()));
    assertFound(neverFirst("No", new Yes(), new No()));
  }

  @Test
  void aFinalFieldNamedHashIsNoCache() {
    for (var text : List.of("a", "b")) {
      var system = neverFirst(text, new Block("a"), new Block("b"));
      assertFound(actors -> system.define(actors.unordered()));
    }
  }

  @Test
  void aMessageMayCacheItsText() {
    var system = neverFirst("Reply3", new Reply(1), new Reply(2), new Reply(1));
    assertEquals(List.of(), Check.of(system).requireHolds().warnings());
  }
}
