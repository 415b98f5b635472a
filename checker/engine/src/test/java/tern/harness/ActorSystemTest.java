package tern.harness;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tern.checker.engine.InvalidProtocolException;
import tern.harness.Actor.Context;

class ActorSystemTest {
  /// Static, since a protocol may not change a variable that it has captured.
  private static final AtomicInteger EVALUATIONS = new AtomicInteger();

  /// An actor that sends the given messages to `sink` at the start.
  private record Source(List<String> messages) implements Actor<String, String> {
    @Override
    public String start(Context<String> me) {
      messages.forEach(it -> me.send(me.address("sink"), it));
      return "";
    }

    @Override
    public String receive(String state, Address from, String message, Context<String> me) {
      return me.ignore();
    }
  }

  /// An actor that joins the first three messages that it receives. It drops `x`, takes `z` only
  /// after another message, and keeps nothing durable.
  private record Sink() implements Actor<String, String> {
    @Override
    public String start(Context<String> me) {
      return "";
    }

    @Override
    public String receive(String state, Address from, String message, Context<String> me) {
      if (state.length() == 3 || (state.isEmpty() && message.equals("z"))) {
        return me.later();
      }
      return message.equals("x") ? me.ignore() : state + message;
    }
  }

  /// An actor that has one step from the state 0.
  private record Once(Function<Context<String>, Object> step) implements Actor<Object, String> {
    @Override
    public Object start(Context<String> me) {
      return 0;
    }

    @Override
    public void steps(Object state, Steps<Object, String> steps) {
      if (state.equals(0)) {
        steps.add("Go", step);
      }
    }

    @Override
    public Object receive(Object state, Address from, String message, Context<String> me) {
      return me.ignore();
    }
  }

  /// An actor that counts two timeouts, of which only the first is durable.
  private record Clock() implements Actor<Integer, String> {
    @Override
    public Integer start(Context<String> me) {
      me.setTimer("tick");
      me.setTimer("never");
      me.cancelTimer("never");
      return 0;
    }

    @Override
    public Integer timeout(Integer ticks, String timer, Context<String> me) {
      if (ticks == 0) {
        me.setTimer(timer);
      }
      return ticks + 1;
    }

    @Override
    public Integer restart(Integer before, Context<String> me) {
      return 10 + Math.min(before, 1);
    }

    @Override
    public Integer receive(Integer ticks, Address from, String message, Context<String> me) {
      return me.ignore();
    }
  }

  private static ActorSystem<String> system(ActorSystem<String> system) {
    return system;
  }

  private static ActorSystem<String> pipe(String messages, Consumer<Actors<String>> more) {
    return system -> {
      system.add(
          "source", new Source(List.of(messages.split("", -1)).subList(0, messages.length())));
      system.add("sink", new Sink());
      more.accept(system);
    };
  }

  private static List<World<String>> worlds(ActorSystem<String> system) {
    var graph = Check.of(system).run().graph();
    return IntStream.range(0, graph.size()).mapToObj(graph::state).toList();
  }

  /// Returns what the sink has received in the states with an empty network.
  private static Set<String> received(String messages, Consumer<Actors<String>> more) {
    return worlds(pipe(messages, more)).stream()
        .filter(it -> it.inFlight() == 0)
        .map(it -> it.states(String.class).getLast())
        .collect(toSet());
  }

  private static List<String> violated(ActorSystem<String> system) {
    return Check.of(system).run().violations().stream().map(Violation::property).toList();
  }

  private static String mistake(ActorSystem<String> system) {
    var error = assertThrows(InvalidProtocolException.class, () -> Check.of(system).run());
    return String.valueOf(error.getMessage());
  }

  private static String mistakeIn(Consumer<Context<String>> step) {
    return mistake(system -> {
      system.add(
          "a",
          new Once(me -> {
            step.accept(me);
            return 1;
          }));
      system.budget("tries", 2);
    });
  }

  @Test
  void theNetworkDeterminesTheOrdersOfArrival() {
    assertEquals(Set.of("ab"), received("ab", Actors::ordered));
    assertEquals(Set.of("ab", "ba"), received("ab", Actors::unordered));
    assertEquals(Set.of("aa"), received("aa", Actors::unordered));
    assertEquals(1 + 2 + 4 + 8, worlds(pipe("ab", Actors::persistent)).size());
  }

  @Test
  void faultsOfTheNetworkAreBounded() {
    assertEquals(Set.of("ab", "a", "b"), received("ab", it -> it.ordered().loses(1)));
    assertEquals(Set.of("ab", "aab", "abb"), received("ab", it -> it.ordered().duplicates(1)));
    assertEquals(Set.of("ab", "ba", "a", "b", ""), received("ab", it -> it.loses(2)));
  }

  @Test
  void anIgnoredMessageIsConsumedAndAPostponedOneWaits() {
    assertEquals(Set.of("a"), received("xa", Actors::ordered));
    assertEquals(Set.of("az"), received("za", Actors::unordered));
    assertEquals(1, worlds(pipe("za", Actors::ordered)).size());
  }

  @Test
  void aRestartLosesTheStateAndMayLoseMessages() {
    assertEquals(Set.of("ab", "a", "b", ""), received("ab", it -> it.ordered().restarts(1)));
    var schedule =
        Fuzz.of(pipe("ab", it -> it.ordered().restarts(1)))
            .replay(
                "sink crashes",
                "sink misses a from source",
                "sink restarts",
                "sink receives b from source");
    assertEquals(List.of("", "b"), schedule.states().getLast().states(String.class));
  }

  @Test
  void aCrashCancelsTimersAndKeepsOnlyTheDurableState() {
    var worlds = worlds(system -> system.restarts(1, system.add("clock", new Clock())));
    assertEquals(
        Set.of(0, 1, 2, 10, 11),
        worlds.stream().map(it -> it.states(Integer.class).getFirst()).collect(toSet()));
    assertEquals(3 + 3 + 2, worlds.size());
    assertEquals(
        "clock: 0, network: [], timers: [clock: {tick}], restarting: {}, spent: [restarts: 0]",
        worlds.getFirst().toString());
  }

  @Test
  void onlyTheNamedGroupsCrashEachWithinItsBudget() {
    var system =
        system(it -> {
          var some = it.add("some", 3, new Sink());
          var other = it.add("other", new Sink());
          it.add("safe", new Sink());
          it.crashes(2, some).crashes(1, other);
        });
    assertEquals((1 + 3 + 3) * 2, worlds(system).size());
    assertEquals(1, new Walk<>(system).state().left("crashes of other"));
  }

  @Test
  void everyCombinationOfChoicesIsExplored() {
    Function<Context<String>, Object> step =
        me -> {
          int first = me.choose(List.of(1, 2, 3));
          return 10 * first + me.choose(IntStream.range(1, first).boxed().toList());
        };
    assertEquals(
        List.of(0, 21, 31, 32),
        worlds(system -> system.add("a", new Once(step))).stream()
            .map(it -> it.states(Integer.class).getFirst())
            .toList());
  }

  @Test
  void choicesAtTheStartGiveSeveralInitialStates() {
    var chooser =
        new Actor<String, String>() {
          @Override
          public String start(Context<String> me) {
            me.send(me.self(), me.choose(List.of("a", "b")));
            return "";
          }

          @Override
          public String receive(String state, Address from, String message, Context<String> me) {
            return message;
          }
        };
    var system = system(it -> it.add("n", 2, chooser));
    var graph = Check.of(system).run().graph();
    assertEquals(List.of(4, 16), List.of(graph.starts(), graph.size()));
    var busy = Property.<World<String>>always("Busy", w -> w.inFlight() == 2);
    var text = Fuzz.of(system).check(busy).seed(1).events(50).run().toString();
    assertTrue(text.contains("Busy does not hold after 1 step\n"), text);
  }

  @Test
  void aDiagramNamesBudgetsAndTimers() {
    var system =
        system(it -> {
          var spender =
              new Once(me -> {
                me.spend("tries");
                return 1;
              });
          var all = it.add("a", 2, spender);
          it.add("clock", new Clock());
          it.budget("tries", 1).always("One", world -> world.count(all, 1) <= 1);
        });
    Check.of(system).requireHolds();
    var text = Fuzz.of(system).replay("a2: Go", "clock: timeout tick", "clock: timeout tick");
    assertTrue(text.toString().contains("• uses one of the tries (0 left)"), text::toString);
    assertTrue(text.toString().contains("• timer cleared: tick"), text::toString);
  }

  @Test
  void deliveriesAreFairButFaultsAreNot() {
    Consumer<Actors<String>> drains = it -> it.eventually("Drained", w -> w.inFlight() == 0);
    assertEquals(List.of(), violated(pipe("ab", drains)));
    assertEquals(List.of(), violated(pipe("a", drains.andThen(it -> it.restarts(1)))));
    assertEquals(List.of("Drained"), violated(pipe("z", drains.andThen(it -> it.loses(1)))));
    assertEquals(List.of("Drained"), violated(pipe("ab", drains.andThen(it -> it.crashes(1)))));
    assertEquals(
        List.of("Drained"),
        violated(pipe("ab", drains.andThen(it -> it.fair(Fairness.weak("Receivea"))))));
  }

  /// An actor that flips its state for as long as it chooses to.
  private record Flipper(boolean optional) implements Actor<Integer, String> {
    @Override
    public Integer start(Context<String> me) {
      return 0;
    }

    @Override
    public void steps(Integer state, Steps<Integer, String> steps) {
      if (optional) {
        steps.addOptional("Flip", me -> 1 - state);
      } else if (state < 2) {
        steps.add("Flip", me -> me.choose(List.of(1 - state, 2)));
      }
    }

    @Override
    public Integer receive(Integer state, Address from, String message, Context<String> me) {
      return me.ignore();
    }
  }

  @Test
  void eachActorIsFairButNeitherAChoiceNorAnOptionalStep() {
    var system =
        system(it -> {
          var all = it.add("a", 2, new Flipper(false));
          var idle = it.add("b", new Flipper(true));
          it.leadsTo("Moves", all, (w, a) -> w.state(all, a) == 0, (w, a) -> w.state(all, a) > 0);
          it.eventually("Ends", w -> w.count(all, 2) > 0);
          it.eventually("Flips", w -> w.state(idle) == 1);
        });
    assertEquals(List.of("Ends", "Flips"), violated(system));
  }

  @Test
  void theDefaultFairnessCanBeNamed() {
    var system =
        system(it -> {
          var all = it.add("a", 2, new Flipper(false));
          it.eventually("Moves", w -> w.state(all, all.members().getFirst()) > 0);
        });
    Check.of(system).fair(Fairness.byDefault()).requireHolds();
    Check.of(Unreliable.of(system, 1, Fault.LOSS)).fair(Fairness.byDefault()).requireHolds();
    var idle = Check.of(system(it -> it.add("a", new Flipper(true))));
    assertEquals(List.of(), idle.eventually("True", w -> true).run().warnings());
  }

  @Test
  void aBoundIsNoDeadlock() {
    assertEquals(List.of("NoDeadlock"), violated(pipe("a", Actors::noDeadlock)));
    assertEquals(List.of(), violated(pipe("a", it -> it.noDeadlock(w -> w.inFlight() == 0))));
    assertEquals(
        List.of(), violated(pipe("a", it -> it.noDeadlock().bound(w -> w.inFlight() > 0))));
  }

  /// An actor that passes a token to any other, which counts the hops.
  private record Relay() implements Actor<String, Integer> {
    @Override
    public String start(Context<Integer> me) {
      return me.self().index() == 1 ? receive("", me.self(), 0, me) : "";
    }

    @Override
    public String receive(String state, Address from, Integer hops, Context<Integer> me) {
      if (hops < 3) {
        me.send(me.choose(me.peers()), hops + 1);
      }
      return state;
    }
  }

  @Test
  void sixteenActorsAllTalkToEachOther() {
    for (boolean ordered : List.of(true, false)) {
      ActorSystem<Integer> system =
          it -> {
            it.add("relay", 16, new Relay());
            (ordered ? it.ordered() : it).always("OneToken", w -> w.inFlight() <= 1);
          };
      assertEquals(15 + 15 * 15 + 16 * 15 + 1, Check.of(system).requireHolds().states());
      Fuzz.of(system).seed(1).events(500).run().requireHolds();
    }
  }

  @Test
  void aPropertyIsEvaluatedOnceForEachValueThatItReads() {
    EVALUATIONS.set(0);
    var system =
        system(it -> {
          var first = it.add("first", new Flipper(true));
          it.add("other", 8, new Flipper(true));
          it.always("Small", w -> EVALUATIONS.incrementAndGet() > 0 && w.state(first) < 2);
        });
    assertEquals(512, Check.of(system).threads(1).requireHolds().states());
    assertTrue(EVALUATIONS.get() < 10, EVALUATIONS::toString);
  }

  @Test
  void theHistoryRecordsOnlyWhichOperationsPrecedeOthers() {
    var client =
        new Actor<Integer, String>() {
          @Override
          public Integer start(Context<String> me) {
            return 0;
          }

          @Override
          public void steps(Integer state, Steps<Integer, String> steps) {
            steps.add(
                "Next",
                me -> {
                  switch (state) {
                    case 0 -> me.invoke(new Register.Read<>());
                    case 1 -> me.complete(0);
                    default -> me.later();
                  }
                  return state + 1;
                });
          }

          @Override
          public Integer receive(Integer state, Address from, String message, Context<String> me) {
            return me.ignore();
          }
        };
    Function<Integer, ActorSystem<String>> reading =
        initial ->
            it -> {
              it.add("client", 2, client);
              it.linearizable("Linearizable", new Register<>(initial));
            };
    // Of the nine pairs of states, two have two histories each, and the last has three.
    assertEquals(9 + 2 + 2, Check.of(reading.apply(0)).requireHolds().states());
    var text = Check.of(reading.apply(1)).run().toString();
    assertTrue(text.contains("client1  ├─┤  Read returns 0  ✗"), text);
    assertFalse(text.contains("history\n"), text);
  }

  @Test
  void anOperationThatACrashInterruptsMayStillTakeEffect() {
    var client =
        new Once(me -> {
          if (me.self().index() == 1) {
            me.invoke(new Register.Write<>(1));
          } else {
            me.invoke(new Register.Read<>());
            me.complete(1);
          }
          return 1;
        });
    var system =
        system(it -> {
          it.add("client", 2, client);
          it.restarts(1).linearizable("Linearizable", new Register<>(0));
        });
    var schedule =
        Fuzz.of(system)
            .replay(
                "client1: Go", "client1 crashes", "client1 restarts", "client1: Go", "client2: Go");
    schedule.requireHolds();
    assertEquals(3, schedule.states().getLast().history().calls().size());
    assertFalse(Fuzz.of(system).replay("client2: Go").holds());
  }

  @Test
  void eachCheckDefinesTheSystemAfresh() {
    var actors = new AtomicInteger(1);
    var system = system(it -> it.add("a", actors.get(), new Flipper(true)));
    assertEquals(2, worlds(system).size());
    actors.set(2);
    assertEquals(4, worlds(system).size());
  }

  @Test
  void anExceptionIsAViolationWithItsPlace() {
    var system = system(it -> it.add("a", new Once(me -> List.of().getFirst())));
    var what = Check.of(system).run().violations().getFirst().what();
    assertTrue(what.contains("NoSuchElementException, at ActorSystemTest.java:"), what);
  }

  @Test
  void aStepThatAnEmptyBudgetDisablesCannotThrow() {
    var spender =
        new Once(me -> {
          me.spend("tries");
          return List.of().getFirst();
        });
    for (int tries : List.of(0, 1)) {
      var system =
          system(it -> {
            it.add("a", spender);
            it.budget("tries", tries).always("True", w -> true);
          });
      assertEquals(Collections.nCopies(tries, "throws NoSuchElementException"), violated(system));
      assertEquals(tries == 0, Fuzz.of(system).seed(1).events(50).run().violations().isEmpty());
    }
  }

  @Test
  void anActorThatChangesItsFieldsIsRefused() {
    var tally =
        new Actor<Boolean, String>() {
          private final Set<String> votes = new HashSet<>();

          @Override
          public Boolean start(Context<String> me) {
            return false;
          }

          @Override
          public Boolean receive(Boolean any, Address from, String vote, Context<String> me) {
            votes.add(vote);
            return !votes.isEmpty();
          }
        };
    var message =
        mistake(it -> {
          it.add("source", new Source(List.of("yes")));
          it.add("sink", tally);
        });
    assertTrue(message.startsWith("the actor sink changes one of its fields"), message);
  }

  @Test
  void aMistakeInAHandlerIsNamed() {
    assertEquals(
        "a1 asks for an actor named sink; the system has a1 to a9",
        mistake(it -> it.add("a", 9, new Source(List.of("m")))));
    assertEquals(
        "a asks for an actor named b, in the initial state; the system has a",
        mistakeIn(me -> me.address("b")));
    assertEquals(
        "a sends m to b, in the initial state; no actor has that address",
        mistakeIn(me -> me.send(new Address("b", 0, 0), "m")));
    assertTrue(mistakeIn(me -> me.group("as")).startsWith("a asks for a group named as"));
    assertEquals(
        "no budget is named trys, in the initial state; use tries, or declare it with budget(name, times)",
        mistakeIn(me -> me.spend("trys")));
    assertTrue(mistakeIn(me -> List.of(1, 2).forEach(it -> me.spend("tries"))).contains("twice"));
    assertTrue(mistakeIn(me -> me.setTimer("t")).contains("override timeout()"));
    assertTrue(mistakeIn(me -> me.invoke("op")).contains("declare linearizable"));
    assertTrue(mistakeIn(me -> me.complete("result")).contains("has none pending"));
    assertTrue(
        mistakeIn(
                me -> {
                  me.send(me.self(), "m");
                  me.ignore();
                })
            .startsWith("a calls ignore() after an effect"));
    assertTrue(
        mistakeIn(
                me -> {
                  while (me.choose(List.of(true, false))) {
                    me.cancelTimer("t");
                  }
                })
            .startsWith("a makes over 1,000 choices"));
  }

  @Test
  void aStateThatIsChangedInPlaceIsRefused() {
    var collector =
        new Actor<List<String>, String>() {
          @Override
          public List<String> start(Context<String> me) {
            me.send(me.self(), "m");
            return new ArrayList<>();
          }

          @Override
          public List<String> receive(
              List<String> state, Address from, String message, Context<String> me) {
            state.add(message);
            return state;
          }
        };
    var message = mistake(system -> system.add("a", collector));
    assertTrue(message.startsWith("the protocol changes the state that it is given"), message);
  }

  @Test
  void aMistakeInADeclarationIsNamed() {
    assertEquals("the system has no actors; add one in define()", mistake(Actors::ordered));
    assertTrue(mistake(pipe("", it -> it.add("sink", new Sink()))).startsWith("two actors are"));
    assertTrue(mistake(pipe("", it -> it.add("a b", new Sink()))).contains("cannot be named"));
    assertTrue(mistake(pipe("", it -> it.add("network", new Sink()))).contains("Tern uses"));
    assertTrue(mistake(pipe("", it -> it.add("a", -1, new Sink()))).contains("has -1 actors"));
    assertTrue(mistake(pipe("", it -> it.loses(-1))).startsWith("the budget losses is -1"));
    assertTrue(mistake(pipe("", it -> it.loses(1).loses(2))).contains("declared twice"));
    assertTrue(mistake(pipe("", it -> it.persistent().duplicates(1))).contains("persistent"));
    assertEquals(
        "two actors are named a1; rename one",
        mistake(it -> {
          it.add("a", 1, new Sink());
          it.add("a1", new Sink());
        }));
  }
}
