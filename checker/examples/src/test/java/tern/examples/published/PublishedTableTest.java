package tern.examples.published;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tern.engine.text.Text;
import tern.harness.ActorSystem;
import tern.harness.Check;
import tern.harness.Fuzz;
import tern.harness.UnboundedException;
import tern.jqwik.Schedules;

/// Prints the manual's table of the searches that find each published bug, and compares the manual
/// with it. The protocols are unfixed, and have the sizes of [PublishedBugsTest].
///
/// Without `-Dpublished.slow=true`, it measures only the first row.
@Tag("exhaustive")
class PublishedTableTest {
  private static final int SEEDS = 3;
  private static final int FUZZ_EVENTS = 300_000;
  private static final int TRIES = 1_000;
  private static final int STEPS = 400;

  /// The tries of the tutorial's property, each of which is one run of [Fuzz].
  private static final int FUZZ_TRIES = 20;

  record Bug(String name, ActorSystem<?> protocol) {}

  private static final List<Bug> BUGS =
      List.of(
          new Bug("Kafka's leader epochs", new KafkaEpoch(2, 2, 3, false)),
          new Bug("Paxos", new PaxosPromise()),
          new Bug("Zab", new ZabSync(3, 3, 1, 1, false)),
          new Bug("Viewstamped Replication", new Vr(3, 1, 1, 2, false)),
          new Bug("Raft's membership changes", new Reconfig(4, 4, 3, 2, false)),
          new Bug("Zyzzyva", new Zyzzyva(3, false)));

  static List<Bug> bugs() {
    return Boolean.getBoolean("published.slow") ? BUGS : BUGS.subList(0, 1);
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void theManualHasTheMeasuredRow(Bug bug) throws IOException {
    var row = row(bug);
    System.out.println(row);
    var manual = Path.of(System.getProperty("tern.home"), "docs/performance.md");
    assertTrue(Files.readAllLines(manual).contains(row), row);
  }

  private static String row(Bug bug) {
    var protocol = bug.protocol;
    return Stream.of(
            bug.name,
            statesToBug(check(protocol)),
            statesToBug(check(protocol).dropStaleMessages()),
            hits(seed -> fuzzFinds(protocol, seed)),
            hits(seed -> fuzzUnderJqwikFinds(protocol, seed)),
            hits(seed -> schedulesFind(protocol, seed)))
        .collect(joining(" | ", "| ", " |"));
  }

  private static Check<?, ?> check(ActorSystem<?> protocol) {
    var check = Check.of(protocol).untilFirst();
    return protocol instanceof Reconfig ? check.symmetry() : check;
  }

  private static String statesToBug(Check<?, ?> check) {
    try {
      var result = check.run();
      return result.holds() ? "missed" : Text.count(result.states(), "state");
    } catch (UnboundedException reachedLimit) {
      return "missed";
    }
  }

  private static String hits(LongPredicate finds) {
    return LongStream.rangeClosed(1, SEEDS).filter(finds).count() + " of " + SEEDS;
  }

  private static boolean fuzzFinds(ActorSystem<?> protocol, long seed) {
    return !Fuzz.of(protocol).seed(seed).threads(1).events(FUZZ_EVENTS).untilFirst().run().holds();
  }

  private static boolean fuzzUnderJqwikFinds(ActorSystem<?> protocol, long seed) {
    var seeds = Arbitraries.randomValue(Random::nextLong).generator(FUZZ_TRIES);
    return seeds.stream(new Random(seed))
        .limit(FUZZ_TRIES)
        .anyMatch(it -> !Fuzz.of(protocol).seed(it.value()).untilFirst().run().holds());
  }

  private static <M> boolean schedulesFind(ActorSystem<M> protocol, long seed) {
    var schedules = Schedules.of(Fuzz.of(protocol), STEPS).generator(TRIES);
    return schedules.stream(new Random(seed)).limit(TRIES).anyMatch(it -> !it.value().holds());
  }
}
