package tern.spark;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.spark.TaskContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.engine.Bounded;
import tern.checker.engine.Step;
import tern.harness.Promises;
import tern.harness.Property;
import tern.harness.StateMachine;
import tern.harness.Symmetric;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

final class ExploreTest {
  private static final String HERE = "tern.spark.ExploreTest$";

  @TempDir Path temporary;

  record Bag(Set<Integer> items, Optional<String> last) {}

  /// Has two initial states, a bound, a step that throws, a violation, a deadlock and two goals.
  public record Bags() implements StateMachine<Bag, String>, Promises<Bag>, Bounded<Bag> {
    @Override
    public Bag initial() {
      return new Bag(Set.of(), Optional.empty());
    }

    @Override
    public List<Bag> initialStates() {
      return List.of(initial(), new Bag(Set.of(5), Optional.of("given")));
    }

    @Override
    public List<Step<Bag, String>> steps(Bag bag) {
      if (bag.items.equals(Set.of(1, 2))) {
        throw new IllegalStateException("both");
      }
      var steps = new ArrayList<Step<Bag, String>>();
      for (int item = 0; item < 5 && !bag.items.equals(Set.of(0, 5)); item++) {
        var items = new HashSet<>(bag.items);
        if (items.add(item)) {
          steps.add(new Step<>("Add", new Bag(Set.copyOf(items), Optional.of("item " + item))));
        }
      }
      return steps;
    }

    @Override
    public List<Predicate<Bag>> bounds() {
      return List.of(bag -> bag.items.size() < 4);
    }

    @Override
    public List<Property<Bag>> properties() {
      return List.of(
          Property.always("Apart", bag -> !bag.items.containsAll(Set.of(0, 3, 4))),
          Property.noDeadlock(),
          Property.sometimes("Three", bag -> bag.items.size() == 3),
          Property.sometimes("Nine", bag -> bag.items.contains(9)));
    }
  }

  record Pair(int left, int right) {}

  /// Two interchangeable counters, which may drift too far apart.
  public record Dials() implements StateMachine<Pair, String>, Promises<Pair>, Symmetric<Pair> {
    @Override
    public Pair initial() {
      return new Pair(0, 0);
    }

    @Override
    public List<Step<Pair, String>> steps(Pair it) {
      return List.of(
          new Step<>("Turn", new Pair((it.left + 1) % 5, it.right)),
          new Step<>("Turn", new Pair(it.left, (it.right + 1) % 5)));
    }

    @Override
    public Pair representative(Pair it) {
      return new Pair(Math.min(it.left, it.right), Math.max(it.left, it.right));
    }

    @Override
    public List<Property<Pair>> properties() {
      return List.of(Property.always("Close", it -> Math.abs(it.left - it.right) < 3));
    }
  }

  /// A value that is neither a record nor `Serializable`.
  static final class Opaque {
    @Override
    public boolean equals(Object other) {
      return other instanceof Opaque;
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  /// Has a value that cannot be encoded, but not in its initial state.
  public record Hides() implements StateMachine<List<Opaque>, String> {
    @Override
    public List<Opaque> initial() {
      return List.of();
    }

    @Override
    public List<Step<List<Opaque>, String>> steps(List<Opaque> state) {
      return List.of(new Step<>("Hide", List.of(new Opaque())));
    }
  }

  /// Counts to 5, and fails one task while [#FAILS] is set. One task runs any [#MEANWHILE].
  public record Counts() implements StateMachine<Integer, String> {
    static final AtomicBoolean FAILS = new AtomicBoolean();
    static final Queue<Runnable> MEANWHILE = new ConcurrentLinkedQueue<>();

    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public List<Step<Integer, String>> steps(Integer count) {
      if (count == 3 && TaskContext.get() != null && FAILS.getAndSet(false)) {
        throw new NoClassDefFoundError("org/example/Missing");
      }
      if (count == 3 && TaskContext.get() != null) {
        Optional.ofNullable(MEANWHILE.poll()).ifPresent(Runnable::run);
      }
      return count < 5 ? List.of(new Step<>("Count", count + 1)) : List.of();
    }
  }

  /// Reaches one set in two orders.
  public record Orders() implements StateMachine<Set<Integer>, String> {
    @Override
    public Set<Integer> initial() {
      return new LinkedHashSet<>();
    }

    @Override
    public List<Step<Set<Integer>, String>> steps(Set<Integer> items) {
      var steps = new ArrayList<Step<Set<Integer>, String>>();
      for (int item = 0; item < 2; item++) {
        var more = new LinkedHashSet<>(items);
        more.add(item);
        steps.add(new Step<>("Add" + item, more));
      }
      return steps;
    }
  }

  private static Cli local(String arguments) {
    return Cli.run(("explore " + arguments).split(" "));
  }

  private static Cli onSpark(String arguments) {
    return local(arguments + " --spark local[2]");
  }

  /// Returns a report without the parts that may differ between equally correct searches.
  private static JsonNode comparable(Cli run) {
    var json = (ObjectNode) JsonMapper.shared().readTree(run.out());
    assertTrue(json.has("kernel"), run.err());
    json.remove("memory");
    json.withObjectProperty("kernel").remove("seconds");
    for (var violation : json.path("violations")) {
      ((ObjectNode) violation).put("trace", violation.path("trace").size());
    }
    return json;
  }

  private static void assertRefused(Cli run, String reason) {
    assertEquals(2, run.status(), run.out());
    assertEquals(1, run.err().lines().count(), run.err());
    assertTrue(run.err().contains(reason), run.err());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cancel",
        HERE + "Bags",
        "paxos --set skipsFirstPhase=true",
        HERE + "Dials --symmetry"
      })
  void givesTheLocalCountsViolationsAndLengthsOfTraces(String model) {
    var expected = local(model + " --json");
    var actual = onSpark(model + " --json");
    assertEquals(1, expected.status(), expected.err());
    assertEquals(comparable(expected), comparable(actual));
    assertEquals(1, actual.status());
  }

  @Test
  void saysThatLivenessIsNotChecked() {
    var run = onSpark("two-phase-commit --set managers=2");
    assertEquals(2, run.status(), run.err());
    assertTrue(run.out().contains("; not decided: NobodyWaits"), run.out());
    assertEquals(0, onSpark("two-phase-commit --set managers=2 --skip NobodyWaits").status());
  }

  @Test
  void continuesFromTheLastWholeLevel() throws IOException {
    var command = HERE + "Bags --json --work-dir " + temporary;
    var stopped = comparable(onSpark(command + " --max-states 20"));
    assertEquals("states", stopped.path("stopped").asString());
    assertEquals(3, stopped.path("completeDepth").asInt());
    // The driver was lost before it had marked level 3 as finished.
    Files.move(temporary.resolve("level-3.done"), temporary.resolve("draft-1"));
    var first = Files.getLastModifiedTime(temporary.resolve("level-2.done"));
    assertEquals(comparable(local(HERE + "Bags --json")), comparable(onSpark(command)));
    assertEquals(first, Files.getLastModifiedTime(temporary.resolve("level-2.done")));
  }

  @Test
  void theNameOfTheDirectoryIsNoPattern() throws IOException {
    var other = Files.createDirectories(temporary.resolve("work1/level-1")).resolve("states");
    Files.writeString(other, "of another search");
    var run = onSpark(HERE + "Bags --json --work-dir " + temporary.resolve("work[1]"));
    assertEquals(comparable(local(HERE + "Bags --json")), comparable(run));
    assertTrue(Files.exists(other));
  }

  @Test
  void continuesAfterATaskHasFailed() {
    var command = HERE + "Counts --work-dir " + temporary;
    Counts.FAILS.set(true);
    assertRefused(onSpark(command), "the executors lack the class org.example.Missing");
    assertFalse(Files.exists(temporary.resolve("level-4.done")));
    var run = onSpark(command);
    assertTrue(run.out().startsWith("6 states, 5 steps, depth 6"), run.out() + run.err());
  }

  @Test
  void refusesASecondDriverWhileTheFirstGoesOn() {
    var command = HERE + "Counts --work-dir " + temporary;
    var second = new CompletableFuture<Cli>();
    Counts.MEANWHILE.add(() -> second.completeAsync(() -> onSpark(command)).join());
    var first = onSpark(command);
    assertRefused(second.resultNow(), "is in use by another search");
    assertTrue(first.out().startsWith("6 states, 5 steps, depth 6"), first.out() + first.err());
    assertEquals(List.of(), locks());
  }

  @Test
  void aDriverThatWasTakenForLostFinishesNoLevel() {
    Counts.MEANWHILE.add(() -> locks().forEach(it -> assertTrue(it.delete())));
    assertRefused(onSpark(HERE + "Counts --work-dir " + temporary), "is in use by another search");
    assertFalse(Files.exists(temporary.resolve("level-5.done")));
  }

  @Test
  @Tag("exhaustive")
  void continuesAlthoughALostDriverHasLeftItsLock() throws IOException {
    var command = HERE + "Counts --work-dir " + temporary;
    assertRefused(onSpark(command + " --max-states 2"), "incomplete");
    Files.createFile(temporary.resolve("driver-lost"));
    var run = onSpark(command);
    assertTrue(run.out().startsWith("6 states, 5 steps, depth 6"), run.out() + run.err());
    assertEquals(List.of(), locks());
  }

  private List<File> locks() {
    return List.of(
        requireNonNull(temporary.toFile().listFiles((_, name) -> name.startsWith("driver-"))));
  }

  @Test
  void refusesTheDirectoryOfAnotherSearch() throws IOException {
    var directory = " --max-states 1 --work-dir " + temporary;
    assertTrue(onSpark("cancel" + directory).err().contains("stopped by --max-states"));
    assertRefused(onSpark("handover" + directory), "the model is cancel (seed) there");
    assertRefused(onSpark("cancel --set MaxPins=7" + directory), "MaxPins is");
    Files.delete(temporary.resolve("search"));
    assertRefused(onSpark("cancel" + directory), "holds other files");
  }

  @Test
  void keepsTheDirectoryOfAnotherVersionAndStartsAgain() throws IOException {
    var released = Path.of("../cli/src/test/resources/released/3c3f7c36/spark");
    var work = temporary.resolve("work");
    List<Path> names;
    try (var files = Files.walk(released)) {
      names = files.map(released::relativize).toList();
    }
    for (var name : names) {
      Files.copy(released.resolve(name), work.resolve(name));
    }
    Files.createDirectory(temporary.resolve("work.old"));
    assertRefused(onSpark("handover --work-dir " + work), "belongs to another search");

    var command = "cancel --protocol sound --json --work-dir " + work;
    var run = onSpark(command);
    assertTrue(run.err().matches(".*another version of Tern.* kept as work.old2\n"), run.err());
    assertEquals(comparable(local("cancel --protocol sound --json")), comparable(run));
    for (var name : names) {
      var kept = temporary.resolve("work.old2").resolve(name);
      assertTrue(Files.isDirectory(kept) || Files.mismatch(released.resolve(name), kept) == -1);
    }
    assertEquals("", onSpark(command).err());
  }

  @Test
  void continuesAfterTheDiskWasFull() {
    var hadoop = SparkConnection.of("local[2]").context().hadoopConfiguration();
    hadoop.set("fs.small.impl", SmallDisk.class.getName());
    var command = HERE + "Bags --json --work-dir small://" + temporary;
    for (int files : new int[] {0, 1, 2, 5, 4}) {
      SmallDisk.ROOM.set(files);
      assertRefused(onSpark(command), temporary + ": No space left on device");
    }
    assertTrue(Files.exists(temporary.resolve("level-1.done")));
    SmallDisk.ROOM.set(Integer.MAX_VALUE);
    assertEquals(comparable(local(HERE + "Bags --json")), comparable(onSpark(command)));
  }

  @Test
  void refusesADamagedLevel() throws IOException {
    var command = HERE + "Counts --work-dir " + temporary;
    assertRefused(onSpark(command + " --max-states 2"), "incomplete");
    try (Stream<Path> files = Files.list(temporary.resolve("level-2"))) {
      var file = files.findFirst().orElseThrow();
      byte[] bytes = Files.readAllBytes(file);
      bytes[bytes.length - 5] ^= 1;
      Files.write(file, bytes);
    }
    assertRefused(onSpark(command), "is damaged");
  }

  @Test
  void refusesAClassWhoseStatesCannotBeEncoded() {
    assertRefused(onSpark(HERE + "Hides"), "it holds a " + HERE + "Opaque");
  }

  @Test
  void refusesEqualStatesThatDiffer() {
    assertRefused(onSpark(HERE + "Orders"), "order");
  }

  @Test
  void refusesOptionsThatDoNotApply() {
    assertRefused(onSpark("cancel --threads 2"), "--threads cannot be combined with --spark");
    assertRefused(onSpark("paxos --symmetry"), "--symmetry for actors does not run on Spark");
    assertRefused(local("cancel --work-dir levels"), "--work-dir requires --spark");
    assertRefused(local("cancel --spark spark://127.0.0.1:1"), "needs --work-dir");
  }
}
