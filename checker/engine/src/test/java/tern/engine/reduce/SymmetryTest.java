package tern.engine.reduce;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Step;
import tern.harness.Actor;
import tern.harness.Actor.Context;
import tern.harness.ActorSystem;
import tern.harness.Address;
import tern.harness.Check;
import tern.harness.Copy;
import tern.harness.StateMachine;
import tern.harness.Symmetric;
import tern.harness.Walk;

class SymmetryTest {
  /// Counters that each count up to their own limit. A step is named after its counter.
  record Counters(List<Integer> limits)
      implements StateMachine<List<Integer>, String>, Symmetric<List<Integer>> {
    Counters(Integer... limits) {
      this(List.of(limits));
    }

    @Override
    public List<Integer> initial() {
      return limits.stream().map(limit -> 0).toList();
    }

    @Override
    public List<Step<List<Integer>, String>> steps(List<Integer> now) {
      var steps = new ArrayList<Step<List<Integer>, String>>();
      for (int i = 0; i < now.size(); i++) {
        if (now.get(i) < limits.get(i)) {
          var next = new ArrayList<>(now);
          next.set(i, now.get(i) + 1);
          steps.add(new Step<>("Inc(" + i + ")", List.copyOf(next)));
        }
      }
      return steps;
    }

    @Override
    public List<Integer> representative(List<Integer> state) {
      return state.stream().sorted().toList();
    }
  }

  /// An actor that may point to one member of its group, and then tells that member.
  record Pointer(boolean sends) implements Actor<Optional<Address>, String> {
    @Override
    public Optional<Address> start(Context<String> me) {
      return Optional.empty();
    }

    @Override
    public void steps(Optional<Address> now, Steps<Optional<Address>, String> steps) {
      if (now.isEmpty()) {
        steps.add(
            "Point",
            me -> {
              var target = me.choose(me.group("p"));
              if (sends) {
                me.send(target, "first");
                me.send(target, "second");
              }
              return Optional.of(target);
            });
      }
    }

    @Override
    public Optional<Address> receive(
        Optional<Address> now, Address from, String message, Context<String> me) {
      return now;
    }
  }

  /// An actor that has one step of its own, and ignores all messages.
  record Stepper<S>(Function<Address, S> first, BiFunction<S, Context<String>, S> step)
      implements Actor<S, String> {
    @Override
    public S start(Context<String> me) {
      return first.apply(me.self());
    }

    @Override
    public void steps(S now, Steps<S, String> steps) {
      steps.add("Step", me -> step.apply(now, me));
    }

    @Override
    public S receive(S now, Address from, String message, Context<String> me) {
      return me.ignore();
    }
  }

  private static final Stepper<Integer> UP_TO_9 =
      new Stepper<>(self -> 0, (n, me) -> n < 9 ? n + 1 : me.later());

  private static String refusal(Check<?, ?> check) {
    return String.valueOf(assertThrows(InvalidProtocolException.class, check::run).getMessage());
  }

  @Test
  void aDeclaredSymmetryReducesOnlyOnRequest() {
    var counters = new Counters(3, 3, 3);
    assertEquals(64, Check.of(counters).run().states());
    var reduced = Check.of(counters).symmetry().run();
    assertEquals(20, reduced.states());
    assertTrue(reduced.toString().contains("counted up to symmetry"), reduced.toString());
  }

  @Test
  void aCounterexampleConsistsOfRealSteps() {
    var result =
        Check.of(new Counters(3, 3, 3)).always("Low", it -> !it.contains(3)).symmetry().run();
    var path = result.violations().getFirst().path();
    assertEquals("Inc(0), Inc(0), Inc(0)", path.toString());
    assertEquals(List.of(3, 0, 0), path.last());
  }

  @Test
  void boundsAndDeadlocksWorkUnderSymmetry() {
    var bounded = Check.of(new Counters(9, 9)).bound(it -> !it.contains(2)).noDeadlock().symmetry();
    assertEquals(3, bounded.requireHolds().states());
    var stuck = Check.of(new Counters(1, 1)).noDeadlock().symmetry().run();
    assertEquals("Inc(0), Inc(1)", stuck.violations().getFirst().path().toString());
  }

  @Test
  void asymmetricStepsAreRefused() {
    var message = refusal(Check.of(new Counters(3, 2, 2)).symmetry());
    assertTrue(message.startsWith("the symmetry of Counters does not hold"), message);
    assertTrue(message.contains("only the first has a step like Inc("), message);
  }

  @Test
  void anAsymmetricPropertyIsRefusedRatherThanMissed() {
    var check = Check.of(new Counters(2, 2)).always("Behind", it -> it.get(0) <= it.get(1));
    assertTrue(refusal(check.symmetry()).contains("Behind has different values"));
  }

  @Test
  void aRepresentativeFunctionThatMergesDifferentStatesIsRefused() {
    var check = Check.of(new Counters(3)).symmetry(it -> List.of(Math.min(it.getFirst(), 2)));
    assertTrue(refusal(check).contains("does not hold"));
  }

  @Test
  void aRepresentativeFunctionThatThrowsIsRefusedAndIsNoViolation() {
    var check = Check.of(new Counters(1)).symmetry(it -> List.of(1 / (1 - it.getFirst())));
    assertTrue(refusal(check).startsWith("the symmetry's function fails"));
  }

  @Test
  void livenessIsListedAsNotChecked() {
    var check = Check.of(new Counters(1, 1)).always("Any", it -> true);
    var result = check.eventually("Never", it -> false).symmetry().run();
    assertEquals(1, result.properties());
    assertEquals(List.of("Never"), result.undecided());
    assertTrue(
        result.toString().contains("liveness is not checked under symmetry reduction: Never"));
  }

  /// The expected counts are those of partial functions on unlabelled points (OEIS A126285).
  @ParameterizedTest
  @CsvSource({"1, 2", "2, 6", "3, 16", "4, 45"})
  void actorsHaveOneStateForEachClassOfEquivalentStates(int actors, int shapes) {
    ActorSystem<String> system = it -> it.addSymmetric("p", actors, new Pointer(false));
    assertEquals(shapes, Check.of(system).symmetry().run().states());
  }

  @Test
  void messagesAreRenamedOnEveryNetwork() {
    List<ActorSystem<String>> systems =
        List.of(
            it -> it.ordered().addSymmetric("p", 2, new Pointer(true)),
            it -> it.unordered().addSymmetric("p", 2, new Pointer(true)),
            it -> it.persistent().addSymmetric("p", 2, new Pointer(true)));
    for (var system : systems) {
      var graph = Check.of(system).run().graph();
      // Each actor has the same k histories, so k states are their own mirror images.
      int k = (int) Math.round(Math.sqrt(graph.size()));
      assertEquals(k * k, graph.size());
      assertEquals(k * (k + 1) / 2, Check.of(system).symmetry().run().states());
    }
  }

  @Test
  void aCounterexampleOfActorsIsAShortestRealOne() {
    ActorSystem<String> system =
        it -> {
          var all = it.addSymmetric("p", 3, new Pointer(true));
          it.always(
              "NoPermutation",
              w ->
                  w.states(all).values().stream().flatMap(Optional::stream).collect(toSet()).size()
                      < 3);
        };
    var path = Check.of(system).symmetry().run().violations().getFirst().path();
    assertEquals(3, path.length());
    assertEquals(path.last(), Walk.along(system, path).state());
  }

  @Test
  void anActorThatDependsOnItsNumberIsRefused() {
    var numbered =
        new Actor<Integer, String>() {
          @Override
          public Integer start(Context<String> me) {
            me.send(me.self(), "go");
            return 0;
          }

          @Override
          public Integer receive(Integer now, Address from, String message, Context<String> me) {
            return me.self().index();
          }
        };
    ActorSystem<String> system = it -> it.addSymmetric("p", 3, numbered);
    assertTrue(refusal(Check.of(system).symmetry()).contains("refer to them only by address"));
  }

  /// Only one member ever moves, and the representatives give it only one of the names.
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void anAsymmetryInOneRareStateIsRefused(int odd) {
    var actor =
        new Stepper<Integer>(
            self -> 0,
            (n, me) -> {
              if (n != 0) {
                return n == 4217 && me.self().index() == odd ? -1 : me.later();
              }
              me.spend("picks");
              return me.choose(IntStream.range(4000, 4300).boxed().toList());
            });
    ActorSystem<String> system = it -> it.budget("picks", 1).addSymmetric("p", 3, actor);
    var message = refusal(Check.of(system).symmetry());
    assertTrue(message.contains("p" + odd + " in state 4217"), message);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aPropertyOfOneMemberIsRefused(int odd) {
    ActorSystem<String> system =
        it -> {
          var all = it.addSymmetric("p", 3, UP_TO_9);
          it.bound(w -> w.count(all, 0) >= 2);
          it.always("Low", w -> w.state(all, all.members().get(odd)) < 9);
        };
    assertTrue(refusal(Check.of(system).symmetry()).contains("Low has different values"));
  }

  @Test
  void onlyAGroupWithTooManyRenamingsWarnsOfASample() {
    for (int size : List.of(4, 5)) {
      ActorSystem<String> system = it -> it.addSymmetric("p", size, new Pointer(false));
      var result = Check.of(system).always("Any", w -> true).symmetry().run();
      assertEquals(size == 5, result.toString().contains("not proved"), result.toString());
    }
  }

  @Test
  void aPropertyOfStepsEndsWithTheRealStepThatItForbids() {
    ActorSystem<String> system =
        it -> {
          var all = it.addSymmetric("p", 3, UP_TO_9);
          it.everyStep("NoTie", (before, after) -> before.count(all, 2) + after.count(all, 2) < 3);
        };
    var path = Check.of(system).symmetry().run().violations().getFirst().path();
    assertEquals(4, path.length());
    assertEquals(path.last(), Walk.along(system, path).state());
    assertEquals(List.of(0, 2, 2), path.last().states(Integer.class).stream().sorted().toList());
  }

  private static ActorSystem<String> withSenders(
      BiFunction<Set<Address>, Address, Set<Address>> update) {
    return it -> {
      it.addSymmetric("p", 2, new Pointer(true));
      it.history("senders", Set.<Address>of())
          .onReceive(String.class, (all, mail) -> update.apply(all, mail.from()));
    };
  }

  @Test
  void aHistoryVariableIsRenamedAndTested() {
    var reduced = Check.of(withSenders(Copy::with)).symmetry().run();
    assertEquals(9 * 10 / 2, reduced.states());
    var biased = withSenders((all, from) -> from.index() == 1 ? Copy.with(all, from) : all);
    assertTrue(refusal(Check.of(biased).symmetry()).contains("senders in state"));
  }

  @Test
  @Tag("exhaustive")
  @Timeout(30)
  void interchangeablePairsAreNotTriedInEveryOrder() {
    var lobby =
        new Stepper<Set<Set<Address>>>(
            self -> Set.of(),
            (pairs, me) -> {
              var free = new ArrayList<>(me.group("p"));
              pairs.forEach(free::removeAll);
              var first = me.choose(free);
              free.remove(first);
              return Copy.with(pairs, Set.of(first, me.choose(free)));
            });
    ActorSystem<String> system =
        it -> {
          it.addSymmetric("p", 14, new Stepper<Integer>(self -> 0, (n, me) -> me.later()));
          it.add("lobby", lobby);
        };
    assertEquals(8, Check.of(system).symmetry().run().states());
  }

  @Test
  @SuppressWarnings({"NonApiType", "JdkObsolete"}) // the classes are the subject
  void renamingKeepsTheClassOfACollection() {
    record Held(ArrayList<Address> list, Deque<Address> deque, EnumMap<Thread.State, Address> map) {
      static Held of(Address it) {
        return new Held(
            new ArrayList<>(List.of(it)),
            new LinkedList<>(List.of(it)),
            new EnumMap<>(Map.of(Thread.State.NEW, it)));
      }
    }
    var other = new Address("p", 2, 1);
    assertEquals(
        Held.of(other), AddressRenaming.rename(Held.of(new Address("p", 1, 0)), it -> other));
  }

  @Test
  void anAddressInsideAnOrdinaryClassIsRefused() {
    final class Owner {
      @SuppressWarnings("UnusedVariable") // only its type matters
      final List<Address> addresses = List.of();
    }
    var error =
        assertThrows(
            InvalidProtocolException.class, () -> AddressRenaming.term(List.of(new Owner())));
    assertTrue(String.valueOf(error.getMessage()).contains("keep addresses in records"));
  }

  @Test
  void actorsWithoutASymmetricGroupAreRefused() {
    ActorSystem<String> system = it -> it.add("p", 2, new Pointer(false));
    assertEquals(
        "no group of actors is symmetric; add interchangeable actors with addSymmetric",
        refusal(Check.of(system).symmetry()));
  }
}
