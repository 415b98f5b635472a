package tern.harness;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tern.checker.engine.InvalidProtocolException;
import tern.checker.engine.Step;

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
  void aFunctionThatMergesDifferentStatesIsRefused() {
    var check = Check.of(new Counters(3)).symmetry(it -> List.of(Math.min(it.getFirst(), 2)));
    assertTrue(refusal(check).contains("does not hold"));
  }

  @Test
  void aFunctionThatThrowsIsNoViolation() {
    var check = Check.of(new Counters(1)).symmetry(it -> List.of(1 / (1 - it.getFirst())));
    assertTrue(refusal(check).startsWith("the symmetry's function fails"));
  }

  @Test
  void livenessIsRefused() {
    assertEquals(
        "symmetry reduction cannot check the liveness property Done; check liveness without the"
            + " reduction",
        refusal(Check.of(new Counters(1, 1)).eventually("Done", it -> true).symmetry()));
  }

  /// The expected counts are those of partial functions on unlabelled points (OEIS A126285).
  @ParameterizedTest
  @CsvSource({"1, 2", "2, 6", "3, 16", "4, 45"})
  void actorsHaveOneStateForEachShape(int actors, int shapes) {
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
