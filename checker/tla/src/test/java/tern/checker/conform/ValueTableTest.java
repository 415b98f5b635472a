package tern.checker.conform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.Tuple0;
import io.vavr.Tuple2;
import io.vavr.collection.Array;
import io.vavr.collection.Multimap;
import io.vavr.collection.Seq;
import io.vavr.collection.TreeMultimap;
import io.vavr.control.Option;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.checker.value.Diff;
import tern.checker.value.Value;
import tern.tla.trace.ValueReader;
import tern.tla.translate.ByName;
import tern.tla.translate.JavaValues;

/// Converts values in both directions, for each type of the table.
final class ValueTableTest {
  @Retention(RetentionPolicy.RUNTIME)
  @interface InSpec {
    String value();
  }

  enum Colour {
    red
  }

  record Epoch(int value) {}

  record Term(int value) {}

  record Log(List<Integer> entries) {}

  record Parity(int n) {
    Parity {
      n = n % 2;
    }
  }

  sealed interface Order {}

  record Freeze(int attempt) implements Order {}

  /// Each method has a type as its result, and a value of that type.
  interface Accepted {
    @InSpec("{1, 2}")
    Set<Integer> set();

    @InSpec("{1, 2}")
    SortedSet<Integer> sortedSet();

    @InSpec("{\"red\"}")
    EnumSet<Colour> enumSet();

    @InSpec("{1, 2}")
    Collection<Integer> collection();

    @InSpec("{1}")
    Optional<Integer> optional();

    @InSpec("<<2, 1>>")
    Deque<Integer> deque();

    @InSpec("<<2, 1>>")
    ArrayDeque<Integer> arrayDeque();

    @InSpec("[a |-> 1]")
    NavigableMap<String, Integer> sortedMap();

    @InSpec("<<5, 6>>")
    ConcurrentHashMap<Integer, Integer> mapFromOne();

    @InSpec("{1, 2}")
    io.vavr.collection.Set<Integer> vavrSet();

    @InSpec("{1, 2}")
    io.vavr.collection.SortedSet<Integer> vavrSortedSet();

    @InSpec("{1, 2}")
    io.vavr.collection.TreeSet<Integer> vavrTreeSet();

    @InSpec("{1, 2}")
    io.vavr.collection.LinkedHashSet<Integer> vavrLinkedSet();

    @InSpec("[a |-> 1]")
    io.vavr.collection.SortedMap<String, Integer> vavrSortedMap();

    @InSpec("[a |-> 1]")
    io.vavr.collection.LinkedHashMap<String, Integer> vavrLinkedMap();

    @InSpec("(<<1, 2>> :> 0)")
    io.vavr.collection.TreeMap<Tuple2<Integer, Integer>, Integer> links();

    @InSpec("<<2, 1>>")
    io.vavr.collection.Queue<Integer> vavrQueue();

    @InSpec("<<2, 1>>")
    Seq<Integer> seq();

    @InSpec("<<2, 1>>")
    Array<Integer> array();

    @InSpec("{}")
    Option<Integer> none();

    @InSpec("{<<1>>}")
    Option<List<Integer>> some();

    @InSpec("<<>>")
    Tuple0 unit();

    @InSpec("<<1, \"red\">>")
    Tuple2<Epoch, Colour> pair();

    @InSpec("[a |-> {1, 2}]")
    Multimap<String, Integer> ofSets();

    @InSpec("[a |-> <<2, 2, 1>>]")
    TreeMultimap<String, Integer> ofSequences();

    @InSpec("3")
    Epoch plain();

    @InSpec("<<3>>")
    Epoch tuple();

    @InSpec("[value |-> 3]")
    Epoch record();

    @InSpec("<<7>>")
    Log log();

    @InSpec("{1, 2}")
    Set<Epoch> plainElements();
  }

  interface Refused {
    @InSpec("{1, 2}")
    Optional<Integer> twoInAnOptional();

    @InSpec("<<1, 2, 3>>")
    Tuple2<Integer, Integer> longTuple();

    @InSpec("<<2, 1>>")
    PriorityQueue<Integer> heap();

    @InSpec("<<2, 1>>")
    io.vavr.collection.PriorityQueue<Integer> reordered();

    @InSpec("{1, 2}")
    SortedSet<Epoch> withoutOrder();

    @InSpec("{[n |-> 1], [n |-> 3]}")
    Set<Parity> normalised();

    @InSpec("{[value |-> 1, x |-> 1], [value |-> 1, x |-> 2]}")
    Set<Epoch> merged();

    @InSpec("1")
    Freeze tagged();
  }

  static Stream<Method> accepted() {
    return Stream.of(Accepted.class.getMethods());
  }

  static Stream<Method> refused() {
    return Stream.of(Refused.class.getMethods());
  }

  private static Value sample(Method row) {
    return ValueReader.parse(row.getAnnotation(InSpec.class).value());
  }

  @ParameterizedTest
  @MethodSource("accepted")
  void aDriverAcceptsWhatTheComparisonAccepts(Method row) {
    var value = sample(row);
    var built = new JavaValues().toJava(row.getGenericReturnType(), value);
    assertTrue(row.getReturnType().isInstance(built));
    assertEquals(value, ByName.strictInferring().value(built, () -> Stream.of(value)));
    assertEquals(value, new JavaValues().toSpec(built, value));
  }

  @ParameterizedTest
  @MethodSource("refused")
  void anObjectWithAnotherValueIsRefused(Method row) {
    assertThrows(
        IllegalArgumentException.class,
        () -> new JavaValues().toJava(row.getGenericReturnType(), sample(row)));
  }

  @Test
  void aTraceKeepsItsRecordsAndPairs() {
    assertEquals("[value |-> 3]", ByName.total().value(new Epoch(3)).toString());
    assertEquals(
        "<<<<\"a\", 1>>>>", ByName.total().value(TreeMultimap.withSet().of("a", 1)).toString());
  }

  @Test
  void twoPlainClassesAtOnePlaceAreRefused() {
    record State(Object stamp) {}
    var names = ByName.strictInferring();
    var state = ValueReader.parse("[stamp |-> 1]");
    assertEquals(state, names.state(new State(new Epoch(1)), () -> Stream.of(state)));
    assertThrows(
        IllegalArgumentException.class,
        () -> names.state(new State(new Term(1)), () -> Stream.of(state)));
  }

  @Test
  void aValueWithoutATranslationIsNamedWithItsField() {
    record State(List<PriorityQueue<Integer>> jobs) {}
    var state = new State(List.of(new PriorityQueue<>()));
    assertEquals(
        "State.jobs: cannot translate PriorityQueue to a TLA+ value",
        assertThrows(IllegalArgumentException.class, () -> new ByName<>().state(state))
            .getMessage());
  }

  @Test
  void nilIsNotTakenForAnEmptyOption() {
    record State(Epoch epoch, Option<String> owner) {}
    var spec = ValueReader.parse("[epoch |-> 0, owner |-> \"Nil\"]");
    var ours =
        ByName.strictInferring()
            .state(new State(new Epoch(0), Option.none()), () -> Stream.of(spec));
    var differences = Diff.between(spec, ours);
    assertEquals("[owner: \"Nil\" vs {}]", differences.toString());
    var hints =
        MismatchHints.of(new Mismatch.Beginning(List.of(spec), ours, differences), Unmatched.NONE);
    assertTrue(hints.getFirst().contains("variables(...)"), hints::toString);
  }
}
