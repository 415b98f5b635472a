package tern.ceph.model.predicate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.ceph.codec.ModelIdentifiers;
import tern.ceph.codec.SmallModel;
import tern.ceph.trace.describe.DeliveryLog;
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Cluster;
import tern.kernel.session.Call;
import tern.kernel.session.Client;

/// Checks for every message type of the kernel that each clause of a `message` claim is either
/// evaluated correctly or rejected by the parser.
final class SituationMessageTest {
  private static final Cluster START = Cluster.initial(SmallModel.of("client").model());

  private static final Rank R0 = new Rank(0);
  private static final Rank R1 = new Rank(1);
  private static final Client C1 = new Client("c1");
  private static final Pattern DIR = Pattern.compile("/d\\d+");
  private static final Vocabulary VOCABULARY =
      new Vocabulary(
          new ModelIdentifiers(
              2, Set.of("c1"), Stream.iterate(1, i -> i + 1).limit(20).map(i -> "/d" + i).toList()),
          Set.of("Audit"),
          Set.of("RestInv"));

  static Stream<Class<?>> types() {
    return Stream.of(Message.class, Call.class).flatMap(SituationMessageTest::leaves);
  }

  private static Stream<Class<?>> leaves(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(SituationMessageTest::leaves)
        : Stream.of(type);
  }

  /// The result of evaluating a predicate on a state.
  private enum Answer {
    TRUE,
    FALSE,
    REFUSED
  }

  private static Answer ask(Cluster state, String text) {
    try {
      PredicateInput view = new PredicateInput(state, property -> fail(property));
      return Situation.parse(text, VOCABULARY).test().test(view) ? Answer.TRUE : Answer.FALSE;
    } catch (Situation.BadSituation _) {
      return Answer.REFUSED;
    }
  }

  @ParameterizedTest
  @MethodSource("types")
  void aboutMatchesTheDirectoriesPrintedForAMessage(Class<?> type) throws Exception {
    Object message = new Sample(true).of(type);
    Cluster state = underWay(message);
    String name = "message " + type.getSimpleName();
    assertEquals(Answer.TRUE, ask(state, name));
    List<String> told =
        DIR.matcher(
                new DeliveryLog(state).inFlight().getFirst().about().replaceAll(", bounds .*", ""))
            .results()
            .map(dir -> dir.group())
            .toList();
    for (String dir : told) {
      assertEquals(Answer.TRUE, ask(state, name + " about " + dir), dir);
    }
    assertEquals(told.isEmpty() ? Answer.REFUSED : Answer.FALSE, ask(state, name + " about /d20"));
  }

  @ParameterizedTest
  @MethodSource("types")
  void sayingAcceptsBothYesAndNoOrNeither(Class<?> type) throws Exception {
    Cluster yes = underWay(new Sample(true).of(type));
    Cluster no = underWay(new Sample(false).of(type));
    String saying = "message " + type.getSimpleName() + " saying ";
    Answer answer = ask(yes, saying + "yes");
    if (answer == Answer.REFUSED) {
      assertEquals(Answer.REFUSED, ask(no, saying + "no"));
      assertTrue(Stream.of("success", "pinned").noneMatch(fields(type)::contains), type.toString());
    } else {
      assertEquals(
          List.of(Answer.TRUE, Answer.FALSE, Answer.FALSE, Answer.TRUE),
          List.of(
              answer, ask(yes, saying + "no"), ask(no, saying + "yes"), ask(no, saying + "no")));
    }
  }

  @ParameterizedTest
  @MethodSource("types")
  void fromAndToMatchTheSenderAndReceiver(Class<?> type) throws Exception {
    Cluster state = underWay(new Sample(true).of(type));
    String name = "message " + type.getSimpleName();
    List<String> found = new ArrayList<>();
    for (String from : List.of("r0", "r1", "c1")) {
      for (String to : List.of("r0", "r1", "c1")) {
        if (ask(state, name + " from " + from + " to " + to) == Answer.TRUE) {
          found.add(from + " " + to);
        }
      }
      assertEquals(
          ask(state, name + " from " + from) == Answer.TRUE,
          found.stream().anyMatch(ends -> ends.startsWith(from)));
    }
    assertEquals(1, found.size(), found.toString());
    boolean toRank = found.getFirst().endsWith("r0") || found.getFirst().endsWith("r1");
    assertEquals(toRank ? Answer.TRUE : Answer.REFUSED, ask(state, name + " to any"));
    assertEquals(toRank ? Answer.REFUSED : Answer.TRUE, ask(state, name + " to c1"));
  }

  private static List<String> fields(Class<?> type) {
    return Arrays.stream(type.getRecordComponents()).map(RecordComponent::getName).toList();
  }

  /// Returns a state in which only `message` is in flight, from r0 to r1 or between r0 and c1.
  private static Cluster underWay(Object message) {
    var net = START.net();
    var calls = START.calls();
    switch (message) {
      case Message m -> net = net.put(R0, net.get(R0).get().put(R1, Vector.of(m)));
      case Call.FromClient c -> calls = line(new Calls.Line(Vector.of(c), Vector.empty()));
      case Call c -> calls = line(new Calls.Line(Vector.empty(), Vector.of(c)));
      default -> throw new AssertionError(message);
    }
    return new Cluster(
        START.mds(), net, START.maps(), START.monitor(), START.clients(), calls, START.budget());
  }

  private static TreeMap<Client, TreeMap<Rank, Calls.Line>> line(Calls.Line line) {
    return START.calls().put(C1, START.calls().get(C1).get().put(R0, line));
  }

  /// Builds sample values of the kernel's types, with a different directory in each field. If
  /// `full` is set, flags are true and collections have an element; otherwise they are false and
  /// empty.
  private static final class Sample {
    private final boolean full;
    private int dirs;

    Sample(boolean full) {
      this.full = full;
    }

    Object of(Type type) throws ReflectiveOperationException {
      if (type instanceof ParameterizedType generic) {
        return collection(generic);
      }
      if (type.equals(int.class) || type.equals(Integer.class)) {
        return 1;
      }
      if (type.equals(boolean.class)) {
        return full;
      }
      if (type.equals(Dir.class)) {
        dirs++;
        return new Dir("/d" + dirs);
      }
      if (type.equals(Client.class)) {
        return C1;
      }
      if (type.equals(Rank.class)) {
        return R0;
      }
      var components = ((Class<?>) type).getRecordComponents();
      var values = new Object[components.length];
      for (int i = 0; i < values.length; i++) {
        values[i] = of(components[i].getGenericType());
      }
      var types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class[]::new);
      return ((Class<?>) type).getDeclaredConstructor(types).newInstance(values);
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // keys and elements are comparable
    private Object collection(ParameterizedType type) throws ReflectiveOperationException {
      var parts = type.getActualTypeArguments();
      Comparator order = Comparator.naturalOrder();
      if (type.getRawType().equals(TreeSet.class)) {
        return full ? TreeSet.of(order, of(parts[0])) : TreeSet.empty(order);
      }
      assertEquals(TreeMap.class, type.getRawType());
      return full ? TreeMap.of(order, of(parts[0]), of(parts[1])) : TreeMap.empty(order);
    }
  }
}
