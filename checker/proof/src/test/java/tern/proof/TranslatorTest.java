package tern.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.z3.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tern.checker.value.Fn;
import tern.checker.value.Int;
import tern.checker.value.SetOf;
import tern.checker.value.Str;
import tern.checker.value.Value;
import tern.proof.ProofModule.Part;
import tern.proof.Symbolic.Members;
import tern.proof.Symbolic.PerRank;
import tern.proof.Symbolic.Term;
import tern.tla.tlc.NamedStep;
import tern.tla.tlc.SpecService;
import tern.tla.tlc.TlcJar;
import tern.tla.tlc.TlcOptions;
import tern.tla.tlc.TlcRun;
import tern.tla.tlc.TlcSpec;
import tern.tla.tlc.Verdict;
import tern.tla.trace.Fields;

/// Compares the translation with TLC, on states of three ranks. The samples are the steps of a few
/// behaviours and the steps that leave these, as they are and with values from other states.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TranslatorTest {
  private static final List<String> RANKS = List.of("r1", "r2", "r3");
  private static final String CONFIG =
      "INIT Init NEXT Next CONSTANT Ranks = {\"r1\", \"r2\", \"r3\"}";

  /// The number of true cases, and of false cases, for each action and each conjunct.
  private static final int CASES = 8;

  /// A migration, a crash of the importer, and a crash of the exporter. At first, r1 is the owner.
  private static final List<String> BEHAVIOURS =
      List.of(
          "Update Begin(r1,r2) SendData TakeData Log TakeAck Log TakeFinish Log Update Begin(r2,r3) SendData",
          "Begin(r1,r2) SendData TakeData Log TakeAck Log Crash(r2) Boot Suspect(r1,r2) Suspect(r3,r2) SendResolve(r1,r2) TakeResolve SendResolve(r3,r2) TakeResolve EndResolve",
          "Begin(r1,r2) SendData TakeData Log Crash(r1) Boot Suspect(r2,r1) SendResolve(r1,r2) TakeResolve Log SendRejoinAck(r2,r1) TakeRejoinAck EndRecovery(r1)");

  private final ProofModule module = new ProofModule(ProofModule.FILE);
  private final SpecService tlc =
      SpecService.open(TlcJar.bundled(), new TlcSpec(ProofModule.FILE, CONFIG), 1);
  private final SplittableRandom random = new SplittableRandom(Long.getLong("oracle.seed", 1));
  private final List<Pair> walked = walk();

  private record Pair(String action, Value from, Value to) {}

  @AfterAll
  void stopTlc() {
    tlc.close();
  }

  @Test
  void tlcConfirmsTheTheoremsForSmallConstants() throws IOException {
    var config = Files.readString(ProofModule.FILE.resolveSibling("ManyMigrationsProof.cfg"));
    var spec = new TlcSpec(ProofModule.FILE, config);
    var result = TlcRun.run(TlcJar.bundled(), spec, TlcOptions.workers(1));
    assertEquals(new Verdict.Holds(), result.verdict());
    assertEquals(15_612, result.distinct());
  }

  @Test
  void theHypothesisOfEachActionHoldsOnAStepThatTlcHasFound() {
    var any = walked.getFirst();
    Function<Translator, Stream<Part>> cases =
        it -> ProofModule.cases(it, module.hypothesis("Preserved"));
    for (var action : names(any.from, cases)) {
      var step = first(walked, it -> it.action.equals(action), action);
      assertTrue(holds(action, step.from, step.to, cases), action);
    }
  }

  @Test
  void bothAgreeOnWhichPairsOfStatesAreStepsOfEachAction() {
    Function<Translator, Stream<Part>> actions =
        it -> ProofModule.cases(it, module.definition("Next"));
    for (var action : names(walked.getFirst().from, actions)) {
      var steps = walked.stream().filter(it -> it.action.equals(action)).toList();
      compare(
          action,
          () -> nearby(pick(steps)),
          pair ->
              successors(pair.from).stream()
                  .anyMatch(it -> it.action().name().equals(action) && it.state().equals(pair.to)),
          pair -> holds(action, pair.from, pair.to, actions));
    }
  }

  @Test
  void bothAgreeOnEachConjunctOfTheInvariantAndOnTheProperties() {
    Function<Translator, Stream<Part>> conjuncts =
        scope ->
            Stream.of("Inv", "OneOwnerInv", "AcknowledgedInv", "TypeOK")
                .flatMap(it -> ProofModule.conjuncts(scope, module.definition(it), it));
    for (var name : names(walked.getFirst().from, conjuncts)) {
      compare(
          name,
          () -> name.equals("TypeOK") ? mistyped(pick(walked).to) : mixed(pick(walked).to),
          state -> tlc.values(List.of(name), state).equals(List.of(Value.of(true))),
          state -> holds(name, state, state, conjuncts));
    }
  }

  /// Draws samples until TLC has called enough of them true and false, and requires z3 to agree.
  private static <T> void compare(
      String name, Supplier<T> samples, Predicate<T> byTlc, Predicate<T> byZ3) {
    var found = Map.of(true, new HashSet<T>(), false, new HashSet<T>());
    for (int i = 0; found.values().stream().anyMatch(it -> it.size() < CASES); i++) {
      assertNotEquals(20_000, i, "too few true or false cases of " + name);
      var sample = samples.get();
      boolean truth = byTlc.test(sample);
      var alike = Objects.requireNonNull(found.get(truth));
      if (alike.size() < CASES && alike.add(sample)) {
        assertEquals(truth, byZ3.test(sample), () -> name + " on " + sample);
      }
    }
  }

  /// Returns every step from each state of the [#BEHAVIOURS].
  private List<Pair> walk() {
    var steps = new LinkedHashSet<Pair>();
    for (var behaviour : BEHAVIOURS) {
      var state =
          first(tlc.initialStates(), it -> at(it, "log", "r1").equals(Value.of("owned")), "Init");
      for (var call : behaviour.split(" ", -1)) {
        var from = state;
        var next = successors(from).stream().filter(it -> !it.state().equals(from)).toList();
        next.forEach(it -> steps.add(new Pair(it.action().name(), from, it.state())));
        state =
            first(next, it -> it.action().toString().replaceAll("[\" ]", "").startsWith(call), call)
                .state();
      }
    }
    return List.copyOf(steps);
  }

  private static <T> T first(List<T> options, Predicate<T> wanted, String name) {
    return options.stream()
        .filter(wanted)
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " is impossible"));
  }

  private List<NamedStep> successors(Value state) {
    return tlc.namedSteps(List.of(state)).getFirst();
  }

  /// Changes both states of a step in the same way, which may falsify a guard, or only the second.
  private Pair nearby(Pair step) {
    var change = change();
    var from = random.nextInt(3) > 0 ? change.apply(step.from) : step.from;
    return new Pair(step.action, from, change.apply(step.to));
  }

  private Value mixed(Value state) {
    for (int i = random.nextInt(4); i > 0; i--) {
      state = change().apply(state);
    }
    return state;
  }

  /// Returns a random change, which copies a variable or one rank's part of it from another state.
  private UnaryOperator<Value> change() {
    var other = pick(walked).to;
    var name = pick(List.copyOf(Fields.names(other)));
    if (!Fields.isFunction(Fields.field(other, name))) {
      return state -> with(state, name, Fields.field(other, name));
    }
    var rank = pick(RANKS);
    var part = at(other, name, pick(RANKS));
    return state -> with(state, name, with(Fields.field(state, name), rank, part));
  }

  private static Value at(Value state, String variable, String rank) {
    return Fields.field(Fields.field(state, variable), rank);
  }

  private Value mistyped(Value state) {
    return switch (random.nextInt(3)) {
      case 0 -> with(state, "todo", Fields.field(state, "phase"));
      case 1 -> with(state, "version", Value.of(-1));
      default -> state;
    };
  }

  private static Value with(Value record, String name, Value value) {
    var fields = new HashMap<>(Fields.mappings(record));
    fields.put(Value.of(name), value);
    return Value.function(fields);
  }

  private <T> T pick(List<T> options) {
    return options.get(random.nextInt(options.size()));
  }

  private static List<String> names(Value state, Function<Translator, Stream<Part>> parts) {
    return parts.apply(scope(state, state)).map(Part::name).toList();
  }

  /// Returns z3's verdict on the named part of a formula, for two given states.
  private static boolean holds(
      String name, Value from, Value to, Function<Translator, Stream<Part>> parts) {
    var scope = scope(from, to);
    var part = parts.apply(scope).filter(it -> it.name().equals(name)).toList().getFirst();
    var status = Z3.check(scope.signature().script(part.formula()));
    assertNotEquals(Status.UNKNOWN, status, name);
    return status == Status.SATISFIABLE;
  }

  private static Translator scope(Value from, Value to) {
    var signature = new Signature(RANKS);
    return new Translator(
        signature,
        (name, primed) -> {
          var value = constant(signature, Fields.field(primed ? to : from, name));
          return value instanceof Members set ? new Members(message(), set.has()) : value;
        });
  }

  private static Symbolic constant(Signature signature, Value value) {
    return switch (value) {
      case Int(int number) ->
          new Term(Symbolic.INT, number < 0 ? "(- " + -number + ")" : "" + number);
      case Str(var text) -> RANKS.contains(text) ? rank(text) : signature.string(text);
      case SetOf set ->
          new Members(
              Signature.ANY_RANK,
              signature
                  .setOf(set.elements().stream().map(it -> constant(signature, it)).toList())
                  .has());
      case Fn record when Fields.get(record, "type").isPresent() -> {
        var fields = new TreeMap<String, Symbolic>();
        Fields.names(record).forEach(it -> fields.put(it, constant(signature, record.field(it))));
        yield new Symbolic.Fields(fields);
      }
      default ->
          new PerRank(r -> {
            var result = constant(signature, Fields.field(value, RANKS.getFirst()));
            for (var other : RANKS.subList(1, RANKS.size())) {
              var there = constant(signature, Fields.field(value, other));
              result = Symbolic.choose(Symbolic.formula("=", r, rank(other)), there, result);
            }
            return result;
          });
    };
  }

  /// Returns the shape of a message, which an empty `msgs` does not show.
  private static Symbolic message() {
    var fields = new TreeMap<String, Symbolic>(Map.of("type", new Term(Symbolic.TEXT, "")));
    List.of("from", "to").forEach(it -> fields.put(it, Signature.ANY_RANK));
    List.of("sender", "receiver", "version")
        .forEach(it -> fields.put(it, new Term(Symbolic.INT, "")));
    return new Symbolic.Fields(fields);
  }

  private static Term rank(String name) {
    return new Term(Symbolic.RANK, name);
  }
}
