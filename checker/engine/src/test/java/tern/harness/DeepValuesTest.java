package tern.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.Stream;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Step;

/// Tests values that are nested deeply, or are endless.
class DeepValuesTest {
  private static final int TOO_DEEP = 200_000;

  /// A linked log, none of whose methods is recursive.
  private static final class Log {
    final int length;
    final @Nullable Log rest;

    Log(@Nullable Log rest) {
      this.length = rest == null ? 0 : rest.length + 1;
      this.rest = rest;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Log it && length == it.length && (rest == null) == (it.rest == null);
    }

    @Override
    public int hashCode() {
      return length;
    }
  }

  private static Machine<Log> loading(int entries) {
    return new Machine<>(
        new Log(null),
        now -> {
          var log = now;
          for (int i = 0; i < entries; i++) {
            log = new Log(log);
          }
          return now.length == 0 ? Machine.go(log) : List.of();
        });
  }

  private record Chain(@Nullable Chain rest) {}

  private static void assertRefused(Executable search) {
    var error = assertThrows(InvalidProtocolException.class, search);
    assertTrue(error.toString().contains("nested too deeply"), error::toString);
  }

  @Test
  void aSuccessorThatIsTooDeepIsRefusedAndIsNoViolation() {
    assertEquals(2, Check.of(loading(500)).always("True", _ -> true).requireHolds().states());
    assertRefused(() -> Check.of(loading(TOO_DEEP)).always("True", _ -> true).run());
    assertRefused(() -> Fuzz.of(loading(TOO_DEEP)).always("True", _ -> true).events(10).run());
  }

  @Test
  void anInitialStateThatIsTooDeepIsRefused() {
    var chain = new Chain(null);
    for (int i = 0; i < TOO_DEEP; i++) {
      chain = new Chain(chain);
    }
    var machine = new Machine<>(chain, _ -> Machine.go(new Chain(null)));
    assertRefused(() -> Check.of(machine).always("True", _ -> true).run());
    assertRefused(() -> Fuzz.of(machine).always("True", _ -> true).events(10).run());
  }

  private static final class Backoff implements StateMachine<Integer, String> {
    Stream<Integer> delays = Stream.iterate(1, it -> Math.min(2 * it, 64));

    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer tries) {
      return tries < 3 ? List.of(new Step<>("Wait" + delays.get(tries), tries + 1)) : List.of();
    }
  }

  @Test
  void aProtocolMayHaveAnEndlessStreamAmongItsConstants() {
    assertEquals(4, Check.of(new Backoff()).always("Few", it -> it <= 3).requireHolds().states());
  }

  @Test
  void aProtocolMayNotReplaceSuchAStream() {
    var backoff = new Backoff();
    var check =
        Check.of(backoff)
            .always(
                "Advances",
                _ -> {
                  backoff.delays = Stream.continually(1);
                  return true;
                });
    var error = assertThrows(InvalidProtocolException.class, check::run);
    assertTrue(error.toString().contains("has changed a field"), error::toString);
  }
}
