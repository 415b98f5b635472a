import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import tern.checker.engine.Step;
import tern.checker.tlc.ActionCall;
import tern.checker.tlc.TraceStep;
import tern.checker.value.Value;
import tern.harness.Fuzz;
import tern.harness.Schedule;
import tern.harness.StateMachine;
import tern.jqwik.Behaviours;
import tern.jqwik.Schedules;
import tern.spec.Behaviour;
import tern.spec.Spec;

/** Runs one of the properties below, each of which fails, and prints what happens afterwards. */
public class Failing {
  static final AtomicInteger CONNECTIONS = new AtomicInteger();

  public static void main(String[] names) throws Exception {
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(selectClass(Class.forName("Failing$" + names[0])))
            .configurationParameter("jqwik.shrinking.bounded.seconds", "1")
            .configurationParameter("jqwik.database", "");
    var listener = new SummaryGeneratingListener();
    LauncherFactory.create().execute(request.build(), listener);
    int connections = CONNECTIONS.get();
    Thread.sleep(1_000);
    System.out.println("failed: " + listener.getSummary().getTestsFailedCount());
    System.out.println("later drivers: " + (CONNECTIONS.get() - connections));
  }

  record Counter() implements StateMachine<Integer, String> {
    public Integer initial() {
      return 0;
    }

    public List<Step<Integer, String>> steps(Integer n) {
      return List.of(new Step<>("Up", n + 1));
    }
  }

  static class DrawnLimit {
    @Provide
    Arbitrary<Schedule<Integer, String>> schedules() {
      return Arbitraries.integers()
          .between(3, 6)
          .flatMap(k -> Schedules.of(Fuzz.of(new Counter()).always("Few", n -> n < k), 100));
    }

    @Property(seed = "1")
    void staysSmall(@ForAll("schedules") Schedule<Integer, String> schedule) {
      schedule.requireHolds();
    }
  }

  static class UnreadViolation {
    @Provide
    Arbitrary<Schedule<Integer, String>> schedules() {
      return Schedules.of(Fuzz.of(new Counter()).always("Few", n -> n < 3), 20);
    }

    @Property(seed = "1", tries = 20)
    boolean hasSteps(@ForAll("schedules") Schedule<Integer, String> schedule) {
      return !schedule.steps().isEmpty();
    }
  }

  static class HiddenField {
    static class Remembering implements StateMachine<Integer, String> {
      int highest;

      public Integer initial() {
        return 0;
      }

      public List<Step<Integer, String>> steps(Integer n) {
        highest = Math.max(highest, n);
        return List.of(new Step<>("Up", n + 1));
      }
    }

    @Provide
    Arbitrary<Schedule<Integer, String>> schedules() {
      return Schedules.of(Fuzz.of(new Remembering()).always("Any", n -> true), 20);
    }

    @Property(seed = "1", tries = 20)
    void holds(@ForAll("schedules") Schedule<Integer, String> schedule) {
      schedule.requireHolds();
    }
  }

  static Value state(int rows) {
    return Value.record(Map.of("rows", Value.of(rows)));
  }

  static List<TraceStep> steps(Value state) {
    int rows = IntStream.range(0, 999).filter(i -> state(i).equals(state)).sum();
    return List.of(
        new TraceStep(new ActionCall("Insert", List.of()), state(rows + 1)),
        new TraceStep(new ActionCall("Read", List.of()), state));
  }

  static final Spec STORE = Spec.of("Store", List.of(state(0)), Failing::steps);

  /** A driver that is slow to connect, and loses its 26th row. */
  public static class Driver {
    public record Seen(int rows) {}

    private int rows;

    public Driver() throws InterruptedException {
      Thread.sleep(300);
      CONNECTIONS.incrementAndGet();
    }

    public void insert() {
      rows = Math.min(rows + 1, 25);
    }

    public void read() {}

    public Seen observe() {
      return new Seen(rows);
    }
  }

  static class NoStep {
    @Provide
    Arbitrary<Behaviour> behaviours() {
      return Behaviours.of(Spec.of("Stuck", List.of(state(0)), state -> List.of()), 100);
    }

    @Property(tries = 2)
    void followsItsSpec(@ForAll("behaviours") Behaviour behaviour) {
      behaviour.replayOn(
          new Object() {
            public Driver.Seen observe() {
              return new Driver.Seen(0);
            }
          });
    }
  }

  static class SlowDriver {
    @Provide
    Arbitrary<Behaviour> behaviours() {
      return Behaviours.of(STORE, 100);
    }

    @Property(seed = "1")
    void followsItsSpec(@ForAll("behaviours") Behaviour behaviour) throws InterruptedException {
      behaviour.replayOn(new Driver());
    }
  }

  static class SlowDriverWithDrawnLength {
    @Provide
    Arbitrary<Behaviour> behaviours() {
      return Arbitraries.integers().between(90, 100).flatMap(it -> Behaviours.of(STORE, it));
    }

    @Property(seed = "1")
    void followsItsSpec(@ForAll("behaviours") Behaviour behaviour) throws InterruptedException {
      behaviour.replayOn(new Driver());
    }
  }
}
