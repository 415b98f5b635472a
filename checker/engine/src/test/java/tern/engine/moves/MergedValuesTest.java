package tern.engine.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import tern.engine.system.MergedValues;

class MergedValuesTest {
  // The two strings have one hash code.
  private static final List<String> FORWARDS = List.of("Aa", "BB");
  private static final List<String> BACKWARDS = FORWARDS.reversed();

  private static void assertPromised(boolean expected, Function<List<String>, Object> build) {
    var merged = new MergedValues();
    assertEquals(expected, merged.add("it", build.apply(FORWARDS), build.apply(BACKWARDS)));
  }

  @Test
  void aHashCollectionPromisesNoOrder() {
    assertPromised(false, HashSet::new);
    assertPromised(false, it -> Collections.unmodifiableSet(new HashSet<>(it)));
    assertPromised(false, io.vavr.collection.HashSet::ofAll);
  }

  @Test
  void anyOtherCollectionDoes() {
    assertPromised(true, LinkedHashSet::new);
    assertPromised(true, it -> Collections.unmodifiableSet(new LinkedHashSet<>(it)));
    assertPromised(true, io.vavr.collection.LinkedHashSet::ofAll);
    assertPromised(true, ImmutableSet::copyOf);
  }

  private record State(List<Set<String>> sets) {
    State(List<String> hashed, List<String> linked) {
      this(List.of(new HashSet<>(hashed), new LinkedHashSet<>(linked)));
    }
  }

  @Test
  void aPromisedOrderIsNoticedAfterThatOfAHashCollection() {
    var merged = new MergedValues();
    var codec = new StateVectorCodec<>(new State(FORWARDS, FORWARDS), merged);
    codec.write(new State(FORWARDS, FORWARDS), new int[2], codec.noParts());
    codec.write(new State(BACKWARDS, FORWARDS), new int[2], codec.noParts());
    assertEquals("State.sets", merged.names());
    assertEquals(Optional.empty(), merged.promisedNames());
    codec.write(new State(FORWARDS, BACKWARDS), new int[2], codec.noParts());
    assertEquals(Optional.of("State.sets"), merged.promisedNames());
  }
}
