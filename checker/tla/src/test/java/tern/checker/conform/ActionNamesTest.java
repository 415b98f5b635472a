package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tern.checker.engine.Step;
import tern.harness.StateMachine;

/// Tests that a class can name its events after the inner or the outer actions of a spec.
final class ActionNamesTest {
  private static final String DOOR =
      """
      ---- MODULE Door ----
      VARIABLE pc
      enter(self) == pc[self] = "enter" /\\ pc' = [pc EXCEPT ![self] = "leave"]
      leave(self) == pc[self] = "leave" /\\ pc' = [pc EXCEPT ![self] = "enter"]
      visitor(self) == enter(self) \\/ leave(self)
      Next == \\E self \\in {1} : visitor(self)
      Spec == pc = <<"enter">> /\\ [][Next]_pc
      Outside == pc[1] = "enter"
      ====
      """;
  private static final String MAIL =
      """
      ---- MODULE Mail ----
      VARIABLE unread
      Read(m) == unread' = unread \\ {m}
      Next == \\E m \\in unread : Read(m)
      Spec == unread = {1, 2} /\\ [][Next]_unread
      ====
      """;

  @TempDir private Path directory;

  record enter(int self) {}

  record leave(int self) {}

  record Read(int m) {}

  record Next() {}

  record Counters(List<String> pc) {}

  record Letters(Set<Integer> unread) {}

  record Door() implements StateMachine<Counters, Record> {
    @Override
    public Counters initial() {
      return new Counters(List.of("enter"));
    }

    @Override
    public List<Step<Counters, Record>> steps(Counters now) {
      return List.of(
          now.equals(initial())
              ? new Step<>(new enter(1), new Counters(List.of("leave")))
              : new Step<>(new leave(1), initial()));
    }
  }

  record Mail(IntFunction<Record> event) implements StateMachine<Letters, Record> {
    @Override
    public Letters initial() {
      return new Letters(Set.of(1, 2));
    }

    @Override
    public List<Step<Letters, Record>> steps(Letters now) {
      return now.unread().stream().map(m -> new Step<>(event.apply(m), without(now, m))).toList();
    }

    private static Letters without(Letters now, int m) {
      return new Letters(
          now.unread().stream().filter(it -> it != m).collect(Collectors.toUnmodifiableSet()));
    }
  }

  private Path write(String file, String text) throws IOException {
    return Files.writeString(directory.resolve(file), text);
  }

  @Test
  void eventsMayBeTheLabelsOfAProcess() throws IOException {
    var certificate = SameGraph.require(new Door(), write("Door.tla", DOOR));
    assertEquals(2, certificate.states());
    assertEquals(Map.of("enter", 1L, "leave", 1L), certificate.specActions());
  }

  @Test
  @Tag("exhaustive")
  void aCounterexampleNamesTheLabelsOfAnInstance() throws IOException {
    write("Door.tla", DOOR);
    write("Top.cfg", "SPECIFICATION Spec INVARIANT Outside");
    var module = write("Top.tla", "---- MODULE Top ----\nVARIABLE pc\nINSTANCE Door\n====");
    var error = assertThrows(AssertionError.class, () -> SameGraph.require(new Door(), module));
    var message = Failures.text(error);
    assertTrue(message.contains("\nDoor and Top.tla have the same state graph: 2 "), message);
    assertTrue(message.contains("1  enter(1)\n      • pc[1]: \"enter\" → \"leave\"\n"), message);
    assertTrue(message.contains("is false where pc[1] = \"leave\"\nDoor and"), message);
  }

  @Test
  @Tag("exhaustive")
  void anEventMayTakeItsParameterFromTheStateOrBeNamedNext() throws IOException {
    var module = write("Mail.tla", MAIL);
    var inner = SameGraph.require(new Mail(Read::new), module);
    assertEquals(4, inner.states());
    assertEquals(Map.of("Read", 4L), inner.specActions());
    assertEquals(
        Map.of("Next", 4L), SameGraph.require(new Mail(m -> new Next()), module).specActions());
  }

  @Test
  @Tag("exhaustive")
  void aParameterFromTheStateIsCompared() throws IOException {
    var module = write("Mail.tla", MAIL);
    var swapped = new Mail(m -> new Read(3 - m));
    var error = assertThrows(AssertionError.class, () -> SameGraph.require(swapped, module));
    var message = Failures.text(error);
    assertTrue(message.contains("Then Read(1) gives different states:\n"), message);
    assertTrue(message.contains("These steps differ only in their names."), message);
  }
}
