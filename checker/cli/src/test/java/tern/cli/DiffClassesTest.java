package tern.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Step;
import tern.cli.MainTest.Outcome;
import tern.harness.StateMachine;

/// Tests that `tern diff` does not call different classes equal.
final class DiffClassesTest {
  record Cell(Object value) {}

  /// A machine that ends after one step, with this fatal failure unless it is `none`.
  public record Failing(String failure) implements StateMachine<Cell, String> {
    @Override
    public Cell initial() {
      return new Cell("me@1");
    }

    @Override
    public List<Step<Cell, String>> steps(Cell now) {
      return now.equals(initial()) ? List.of(new Step<>("End", new Cell("over"))) : List.of();
    }

    @Override
    public Optional<String> failure(Cell now) {
      return Optional.of(failure).filter(it -> !it.equals("none") && !now.equals(initial()));
    }
  }

  /// A value without `toString`, whose hash does not tell it from others.
  static final class Token {
    private final int number;

    Token(int number) {
      this.number = number;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Token token && token.number == number;
    }

    @Override
    public int hashCode() {
      return 7;
    }
  }

  public record Holder(int state, int event) implements StateMachine<Cell, Cell> {
    @Override
    public Cell initial() {
      return cell(state);
    }

    @Override
    public List<Step<Cell, Cell>> steps(Cell now) {
      return List.of(new Step<>(cell(event), now));
    }

    private static Cell cell(int token) {
      return new Cell(token == 0 ? "empty" : new Token(token));
    }
  }

  private static void assertDiff(int status, String text, Class<?> type, String a, String b) {
    Outcome outcome = MainTest.tern("diff", type.getName(), a, b);
    assertEquals(status, outcome.status(), outcome.toString());
    assertTrue((outcome.out() + outcome.err()).contains(text), outcome.toString());
  }

  @Test
  void aFatalFailureIsADifference() {
    assertDiff(1, "fatal failure Lost", Failing.class, "failure=none", "failure=Lost");
    assertDiff(1, "fatal failure Lost", Failing.class, "failure=Lost", "failure=Torn");
    assertDiff(0, "", Failing.class, "failure=Lost", "failure=Lost");
  }

  @Test
  void valuesWithoutToStringAreRefused() {
    var error = "cannot compare values of " + Token.class.getName();
    assertDiff(2, error, Holder.class, "state=1,event=0", "state=2,event=0");
    assertDiff(2, error, Holder.class, "state=0,event=1", "state=0,event=2");
  }

  public record Ring(int first) implements StateMachine<Cell, String> {
    @Override
    public Cell initial() {
      return new Cell(first);
    }

    @Override
    public List<Step<Cell, String>> steps(Cell now) {
      return List.of(new Step<>("Pass", new Cell(1 - (int) now.value())));
    }
  }

  @Test
  void theInitialStatesAreCompared() {
    assertDiff(1, "Init only under first=1", Ring.class, "first=0", "first=1");
  }

  sealed interface Request {}

  record Lock(String type) implements Request {}

  record Unlock(String type) implements Request {}

  interface Phase {}

  record Committed() implements Phase {}

  record Aborted() implements Phase {}

  /// A machine whose only step stores one of several records.
  public record Choice(int index) implements StateMachine<Cell, Cell> {
    @Override
    public Cell initial() {
      return new Cell("empty");
    }

    @Override
    public List<Step<Cell, Cell>> steps(Cell now) {
      var values =
          List.of(new Lock("r"), new Lock("w"), new Unlock("r"), new Committed(), new Aborted());
      var next = new Cell(values.get(index));
      return now.equals(initial()) ? List.of(new Step<>(next, next)) : List.of();
    }
  }

  @Test
  void recordsDifferByTheirClassAndByAComponentNamedType() {
    assertDiff(1, "Lock(type=w)", Choice.class, "index=0", "index=1");
    assertDiff(1, "Unlock(type=r)", Choice.class, "index=0", "index=2");
    assertDiff(1, "Aborted", Choice.class, "index=3", "index=4");
  }
}
