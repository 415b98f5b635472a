package tern.engine.reduce;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Check;
import tern.harness.Violation;

/// Tests the symmetry of actors whose state is a record with its own `equals`.
class OwnEqualsSymmetryTest {
  @SuppressWarnings("ArrayRecordComponent")
  record Bytes(byte[] data, @Nullable Address owner) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Bytes it
          && Arrays.equals(data, it.data)
          && Objects.equals(owner, it.owner);
    }

    @Override
    public int hashCode() {
      return Objects.hash(Arrays.hashCode(data), owner);
    }
  }

  record Writer(boolean signs) implements Actor<Bytes, Bytes> {
    @Override
    public Bytes start(Context<Bytes> me) {
      return new Bytes(new byte[0], signs ? me.self() : null);
    }

    @Override
    public Bytes receive(Bytes state, Address from, Bytes message, Context<Bytes> me) {
      return state;
    }

    @Override
    public void steps(Bytes state, Steps<Bytes, Bytes> steps) {
      for (byte value = 0; value < 2 && state.data.length < 2; value++) {
        var longer = Arrays.copyOf(state.data, state.data.length + 1);
        longer[longer.length - 1] = value;
        steps.add("Write" + value, _ -> new Bytes(longer, state.owner));
      }
    }
  }

  record Writers(boolean sign) implements ActorSystem<Bytes> {
    @Override
    public void define(Actors<Bytes> system) {
      var writers = system.addSymmetric("writer", 3, new Writer(sign));
      system.always("Short", world -> world.countIf(writers, it -> it.data.length > 2) == 0);
      system.always("NotAllFull", world -> world.countIf(writers, it -> it.data.length == 2) < 3);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRecordMayWrapAnArray(boolean sign) {
    var result = Check.of(new Writers(sign)).symmetry().threads(1).run();
    assertEquals(
        List.of("NotAllFull"), result.violations().stream().map(Violation::property).toList());
    assertTrue(result.states() < 7 * 7 * 7, result::toString);
  }
}
