package tern.harness;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.explore.Limits;
import tern.engine.explore.StaleReport;
import tern.engine.explore.Stop;
import tern.engine.run.CheckListener;
import tern.engine.run.LimitAdvice;

/// The results of [Check#dropStaleMessages] on small systems, each made for one rule.
class StaleMessagesTest {
  private static final int BAD = -1;

  /// Returns a system in which the actor `s` sends messages to the actor `r`.
  private static <S> ActorSystem<String> sending(
      List<String> messages,
      Actor<S, String> receiver,
      BiConsumer<Actors<String>, ActorGroup<S>> more) {
    return system -> {
      system.add("s", Scripted.sender(messages));
      more.accept(system, system.add("r", receiver));
    };
  }

  private static void neverBad(Actors<String> system, ActorGroup<Integer> receiver) {
    system.always("Good", it -> it.state(receiver) != BAD);
  }

  private static void inOrder(Actors<String> system, ActorGroup<Integer> receiver) {
    neverBad(system.ordered(), receiver);
  }

  private static Check<World<String>, ActorEvent> reduced(ActorSystem<String> system) {
    return Check.of(system).dropStaleMessages();
  }

  private static StaleReport<?, ?> report(Result<?, ?> result) {
    return result.graph().staleReport().orElseThrow();
  }

  private static List<String> trace(Result<?, ?> result) {
    var steps = result.violations().getFirst().path().steps();
    return steps.stream().map(it -> it.event().toString()).toList();
  }

  private static Set<Object> worlds(Result<?, ?> result) {
    var graph = result.graph();
    return IntStream.range(0, graph.size()).mapToObj(graph::state).collect(toSet());
  }

  private static List<String> numbers(int count) {
    return IntStream.range(0, count).mapToObj(String::valueOf).toList();
  }

  @Test
  void ignoredMessagesMakeNoStates() {
    var system =
        sending(numbers(8), new Scripted<>(0, (n, message, me) -> n), StaleMessagesTest::neverBad);
    assertEquals(1 + 256, Check.of(system).run().states());
    assertEquals(
        """
        Stale messages were dropped, and states are counted without them.
        2 states, 1 step, depth 2: the property holds\
        """,
        reduced(system).run().toString());
  }

  /// Returns a receiver that ignores `open` until it has taken `key`, and then goes bad.
  private static Scripted<Integer> locked() {
    return new Scripted<>(
        0,
        (n, message, me) -> {
          if (message.equals("key")) {
            return 1;
          }
          return n == 1 ? BAD : me.ignore();
        });
  }

  @Test
  void aMessageThatIsUsedLaterRefutesItsDrop() {
    var result =
        reduced(sending(List.of("open", "key"), locked(), StaleMessagesTest::neverBad)).run();
    assertEquals(
        List.of("s: Send", "r receives key from s", "r receives open from s"), trace(result));
    assertEquals(2, report(result).round());
  }

  @Test
  void theDropsAreCheckedAtALimitOnDepth() {
    var system =
        sending(
            List.of("open", "key"),
            locked(),
            (actors, receiver) -> {
              actors.add("clock", Scripted.counter(9, (n, message, me) -> n));
              neverBad(actors, receiver);
            });
    assertEquals(3, trace(reduced(system).maxDepth(4).run()).size());
    assertThrows(UnboundedException.class, reduced(system).maxDepth(3)::run);
  }

  @Test
  void theDropsAreCheckedBeforeALowLimitOnStates() {
    var system =
        sending(
            List.of("open", "key"),
            locked(),
            (actors, receiver) -> {
              actors.add("clock", Scripted.counter(999, (n, message, me) -> n));
              neverBad(actors, receiver);
            });
    assertEquals(3, trace(reduced(system).maxStates(200).run()).size());
  }

  /// Returns a system whose receiver must take `first` between `gate` and `second`, although it
  /// ignores `first` at the start.
  ///
  /// @param overtaken the handler of `second`, should that overtake `first`
  private static ActorSystem<String> gated(Scripted.Receiver<Integer> overtaken) {
    var receiver =
        new Scripted<Integer>(
            0,
            (n, message, me) ->
                switch (message) {
                  case "gate" -> 1;
                  case "first" -> n == 1 ? 2 : n;
                  default -> n == 1 ? overtaken.receive(n, message, me) : 3;
                });
    return sending(List.of("gate", "first", "second"), receiver, StaleMessagesTest::inOrder);
  }

  @Test
  void aWrongDropFromAQueueCausesNoViolation() {
    List<Scripted.Receiver<Integer>> handlers =
        List.of(
            (n, message, me) -> BAD,
            (n, message, me) -> {
              throw new AssertionError("overtaken");
            },
            (n, message, me) -> {
              me.spend("an undeclared budget");
              return n;
            });
    for (var handler : handlers) {
      var result = reduced(gated(handler)).untilFirst().run();
      assertTrue(result.holds(), result::toString);
      assertEquals(2, report(result).round());
      assertEquals(List.of("round 1", "round 2"), progress(gated(handler)));
    }
  }

  @Test
  void theStatesAfterAWrongDropFromAQueueDoNotCountAgainstTheLimit() {
    // The drop follows the last check before the limit, which is at 20 states.
    var sender =
        new Scripted<Integer>(
            0,
            (n, message, me) -> n,
            (n, steps) -> {
              if (n <= 30) {
                steps.add(
                    "Count",
                    me -> {
                      if (n == 30) {
                        Stream.of("gate", "first", "second")
                            .forEach(it -> me.send(me.address("r"), it));
                      }
                      return n + 1;
                    });
              }
            });
    var receiver =
        new Scripted<Integer>(
            0,
            (n, message, me) ->
                switch (message + n) {
                  case "gate0" -> 1;
                  case "second0" -> me.later();
                  case "first1" -> 2;
                  case "second1" -> me.choose(IntStream.range(3, 300).boxed().toList());
                  default -> me.ignore();
                });
    ActorSystem<String> system =
        actors -> {
          actors.add("s", sender);
          inOrder(actors, actors.add("r", receiver));
        };
    assertTrue(reduced(system).maxStates(200).run().holds());
  }

  @Test
  @Tag("exhaustive")
  void aCallThatNoRunMakesMayHang() {
    var release = new Semaphore(0);
    var system =
        gated((n, message, me) -> {
          release.acquireUninterruptibly();
          return n;
        });
    try {
      assertTrue(reduced(system).maxTime(Duration.ofSeconds(1)).run().holds());
    } finally {
      release.release(Integer.MAX_VALUE);
    }
  }

  /// A state with a flag that `equals` ignores.
  private record Flagged(int phase, boolean flag) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Flagged it && it.phase == phase;
    }

    @Override
    public int hashCode() {
      return phase;
    }
  }

  @Test
  void aValueAfterAWrongDropFromAQueueDoesNotStandForAnEqualOne() {
    for (boolean flag : List.of(true, false)) {
      var receiver =
          new Scripted<Flagged>(
              new Flagged(0, false),
              (state, message, me) ->
                  switch (message + state.phase) {
                    case "gate0" -> new Flagged(1, false);
                    case "second0" -> me.later();
                    case "first1" -> new Flagged(2, flag);
                    case "second1" -> new Flagged(2, !flag); // no run makes this call
                    default -> me.ignore();
                  });
      var system =
          sending(
              List.of("gate", "first", "second"),
              receiver,
              (actors, it) -> actors.ordered().always("Clear", world -> !world.state(it).flag));
      assertEquals(!flag, reduced(system).run().holds());
      assertEquals(!flag, reduced(system).untilFirst().run().holds());
    }
  }

  /// Returns the rounds and the violations that a search reports while it runs.
  private static List<String> progress(ActorSystem<String> system) {
    var reports = new ArrayList<String>();
    var listener =
        new CheckListener<World<String>, ActorEvent>() {
          @Override
          public void at(int states, int waiting, long transitions, int depth) {}

          @Override
          public void beginRound(int number) {
            reports.add("round " + number);
          }

          @Override
          public void found(Violation<World<String>, ActorEvent> violation) {
            reports.add(violation.property());
          }
        };
    var _ = reduced(system).threads(2).run(listener);
    return reports;
  }

  @Test
  void aViolationIsReportedAtOnceAndOnlyOnce() {
    var system =
        sending(
            List.of("open", "key"),
            locked(),
            (actors, receiver) -> actors.always("Locked", it -> it.state(receiver) == 0));
    assertEquals(List.of("round 1", "Locked", "round 2"), progress(system));
  }

  @Test
  void aDeferredMessageStillBlocksItsQueue() {
    var receiver =
        new Scripted<Integer>(0, (n, message, me) -> message.equals("a") ? me.later() : BAD);
    assertTrue(
        reduced(sending(List.of("a", "b"), receiver, StaleMessagesTest::inOrder)).run().holds());
  }

  @Test
  void aCounterexampleDeliversTheDroppedMessagesThatAreAheadInAQueue() {
    var receiver = new Scripted<>(0, (n, message, me) -> message.equals("c") ? BAD : n);
    var system = sending(List.of("a", "b", "c", "d"), receiver, StaleMessagesTest::inOrder);
    var result = reduced(system).run();
    assertEquals(Check.of(system).run().violations(), result.violations());
    assertEquals(3, result.states());
  }

  @Test
  void aCounterexampleEndsWhereTheThrowingDeliveryIsEnabled() {
    var receiver = new Scripted<>(0, (n, message, me) -> 0 / (message.equals("b") ? n : 1));
    var system = sending(List.of("a", "b"), receiver, StaleMessagesTest::inOrder);
    assertEquals(List.of("s: Send", "r receives a from s"), trace(reduced(system).run()));
  }

  @Test
  void anExceptionAndItsCounterexampleComeFromOneRound() {
    // The first round drops `m`, and so throws only at 5.
    var receiver =
        new Scripted<Integer>(
            0,
            (n, message, me) -> n == 1 ? BAD : n,
            (n, steps) ->
                steps.add(
                    "Count",
                    me -> {
                      if (n == BAD || n == 5) {
                        throw new IllegalStateException("at " + n);
                      }
                      return n + 1;
                    }));
    ActorSystem<String> system =
        sending(
            List.of("m"),
            receiver,
            (actors, it) ->
                actors.bound(
                    world -> world.state(it) == 0 || world.states(Boolean.class).getFirst()));
    var violation = reduced(system).run().violations().getFirst();
    var end = Walk.along(system, violation.path());
    var thrown = assertThrows(IllegalStateException.class, end::steps);
    assertTrue(violation.what().contains(": " + thrown.getMessage() + ","), violation::what);
  }

  @Test
  void everyMessageIsStaleAfterAFinalCrash() {
    var receiver = new Scripted<>(0, (n, message, me) -> n + 1);
    var system = sending(numbers(3), receiver, (actors, it) -> actors.ordered().crashes(1, it));
    var graph = reduced(system).run().graph();
    var crashed =
        IntStream.range(0, graph.size())
            .mapToObj(graph::state)
            .filter(it -> it.left("crashes") == 0);
    assertEquals(List.of(0), crashed.map(World::inFlight).distinct().toList());
  }

  @Test
  void aHandlerThatThrowsOnlyDuringTheCheckIsNoViolation() {
    // The message `a` is gone by the time that `b` has changed the state.
    var receiver =
        new Scripted<>(
            0,
            (n, message, me) -> {
              if (n == 1 && message.equals("a")) {
                throw new AssertionError("out of order");
              }
              return message.equals("b") ? 1 : n;
            });
    var result = reduced(sending(List.of("a", "b"), receiver, StaleMessagesTest::inOrder)).run();
    assertTrue(result.holds(), result::toString);
    assertEquals(2, report(result).round());
  }

  /// Returns a receiver that takes the numbers below `count` in ascending order, and then goes bad.
  private static Scripted<Integer> ascending(int count) {
    return new Scripted<>(
        0,
        (n, message, me) -> {
          if (Integer.parseInt(message) != n) {
            return me.later();
          }
          return n + 1 == count ? BAD : n + 1;
        });
  }

  @Test
  void nothingIsDroppedAfterEightRefutedRounds() {
    var violated = reduced(sending(numbers(12), ascending(12), StaleMessagesTest::neverBad)).run();
    assertEquals(13, trace(violated).size());
    assertEquals(9, report(violated).round());
    assertEquals(
        """
        Stale messages were kept but not delivered, as the rounds that dropped them did not settle.
        14 states, 13 steps, depth 14: the property holds\
        """,
        reduced(sending(numbers(12), ascending(13), StaleMessagesTest::neverBad)).run().toString());
  }

  private enum Letter {
    IGNORED,
    UNSENT
  }

  private record SelfTalker() implements Actor<Boolean, Letter> {
    @Override
    public Boolean start(Context<Letter> me) {
      me.send(me.self(), Letter.IGNORED);
      return true;
    }

    @Override
    public Boolean receive(Boolean state, Address from, Letter letter, Context<Letter> me) {
      return me.ignore();
    }
  }

  @Test
  void anIdleMessageCountsAsDeliveredAndLost() {
    ActorSystem<Letter> system =
        actors -> {
          actors.add("a", new SelfTalker());
          actors.loses(1).always("True", it -> true);
        };
    assertEquals(List.of("ReceiveUNSENT"), Check.of(system).run().neverHappened());
    assertEquals(
        List.of("ReceiveUNSENT"), Check.of(system).dropStaleMessages().run().neverHappened());
  }

  @Test
  void equalStatesThatTreatAMessageDifferentlyAreKeptApart() {
    for (var fatal : List.of("ab", "ba")) {
      var receiver =
          new Scripted<Set<String>>(
              Set.of(),
              (seen, message, me) -> {
                var next = new LinkedHashSet<>(seen);
                if (!message.equals("probe") || String.join("", seen).equals(fatal)) {
                  next.add(message);
                }
                return Collections.unmodifiableSet(next);
              });
      var system =
          sending(
              List.of("a", "b", "probe"),
              receiver,
              (actors, it) -> actors.always("Unprobed", world -> world.state(it).size() < 3));
      assertEquals(Check.of(system).run().violations(), reduced(system).run().violations());
      assertFalse(reduced(system).run().holds());
    }
  }

  private static Set<String> ordered(String... elements) {
    return Collections.unmodifiableSet(new LinkedHashSet<>(List.of(elements)));
  }

  @Test
  void aMessageThatOnlyReordersASetIsNotIdle() {
    var receiver =
        new Scripted<Set<String>>(
            ordered("a", "b"),
            (set, message, me) -> {
              if (message.equals("swap")) {
                return set.isEmpty() ? set : ordered("b", "a");
              }
              return String.join("", set).equals("ba") ? ordered() : set;
            });
    var system =
        sending(
            List.of("swap", "probe"),
            receiver,
            (actors, it) -> actors.always("Full", world -> !world.state(it).isEmpty()));
    assertEquals(3, trace(reduced(system).run()).size());
  }

  @Test
  void equalStatesThatBehaveAlikeStayMerged() {
    var receiver =
        new Scripted<Set<String>>(
            ordered(),
            (seen, message, me) -> {
              var next = new LinkedHashSet<>(seen);
              next.add(message);
              return message.equals("noise") ? seen : Collections.unmodifiableSet(next);
            });
    var result = reduced(sending(List.of("a", "b", "noise"), receiver, (actors, it) -> {})).run();
    assertEquals(5, result.states());
    assertEquals(List.of(), result.warnings());
  }

  /// An actor that sends itself two equal sets, and goes bad if it then receives the second.
  private record Repeater() implements Actor<Integer, Set<String>> {
    @Override
    public Integer start(Context<Set<String>> me) {
      me.send(me.self(), ordered("a", "b"));
      return 0;
    }

    @Override
    public void steps(Integer phase, Steps<Integer, Set<String>> steps) {
      if (phase == 0) {
        steps.add(
            "Repeat",
            me -> {
              me.send(me.self(), ordered("b", "a"));
              return 1;
            });
      }
    }

    @Override
    public Integer receive(Integer phase, Address from, Set<String> set, Context<Set<String>> me) {
      if (phase != 1) {
        return me.ignore();
      }
      return String.join("", set).equals("ba") ? BAD : 2;
    }
  }

  @Test
  void anIdleMessageMayBeLostToMakeRoomForAnEqualOne() {
    ActorSystem<Set<String>> system =
        actors -> {
          var repeater = actors.add("a", new Repeater());
          actors.persistent().loses(1).always("Good", it -> it.state(repeater) != BAD);
        };
    assertEquals(3, trace(Check.of(system).dropStaleMessages().run()).size());
  }

  /// An actor that chooses an order, and then sends itself a fixed set and one in that order. It
  /// goes bad if it receives the second set in reverse.
  private record Chooser() implements Actor<Chooser.State, Set<String>> {
    record State(int phase, Set<String> order) {}

    @Override
    public State start(Context<Set<String>> me) {
      return new State(0, Set.of());
    }

    @Override
    public void steps(State state, Steps<State, Set<String>> steps) {
      switch (state.phase) {
        case 0 -> {
          steps.add("Forward", me -> new State(1, ordered("a", "b")));
          steps.add("Reverse", me -> new State(1, ordered("b", "a")));
        }
        case 1, 2 ->
            steps.add(
                "Send",
                me -> {
                  me.send(me.self(), state.phase == 1 ? ordered("a", "b") : state.order);
                  return new State(state.phase + 1, state.order);
                });
        case 3 ->
            steps.add("Read", me -> new State(state.order.iterator().next().charAt(0), Set.of()));
        default -> {}
      }
    }

    @Override
    public State receive(State state, Address from, Set<String> set, Context<Set<String>> me) {
      if (state.phase < 3) {
        return me.ignore();
      }
      return new State(String.join("", set).equals("ba") ? BAD : 4, Set.of());
    }
  }

  @Test
  void equalMessagesOfEqualStatesStillExcludeEachOtherOnAPersistentNetwork() {
    IntFunction<ActorSystem<Set<String>>> losing =
        losses ->
            actors -> {
              var chooser = actors.add("a", new Chooser());
              actors
                  .persistent()
                  .loses(losses)
                  .always("Good", it -> it.state(chooser).phase != BAD);
            };
    var result = Check.of(losing.apply(1)).dropStaleMessages().run();
    assertEquals(Verdict.VIOLATED, result.verdict());
    assertEquals(Check.of(losing.apply(1)).run().violations(), result.violations());
    assertThrows(
        InvalidProtocolException.class, Check.of(losing.apply(0)).dropStaleMessages()::run);
  }

  @Test
  void aMessageIsKeptThroughoutACycleThatLeadsToItsUse() {
    int cycle = 6; // the states below it form the cycle, and it is the only one that takes `m`
    for (int exit : IntStream.range(0, cycle).toArray()) {
      var receiver =
          new Scripted<Integer>(
              0,
              (n, message, me) -> n == cycle ? n + 1 : me.later(),
              (n, steps) -> {
                if (n < cycle) {
                  steps.add("Turn", me -> (n + 1) % cycle);
                }
                if (n == exit) {
                  steps.add("Leave", me -> cycle);
                }
              });
      var system = sending(List.of("m"), receiver, StaleMessagesTest::neverBad);
      var result = reduced(system).threads(1).run();
      assertEquals(worlds(Check.of(system).run()), worlds(result));
      assertEquals(2, report(result).round());
    }
  }

  /// Returns a system whose receiver counts up to `last`, beside an actor that counts up to 150.
  private static ActorSystem<String> large(int last, Scripted.Receiver<Integer> receiver) {
    return sending(
        List.of("m"),
        Scripted.counter(last, receiver),
        (actors, it) -> {
          actors.add("clock", Scripted.counter(150, (n, message, me) -> n));
          neverBad(actors, it);
        });
  }

  @Test
  void aRoundGoesOnAfterACheckThatRefutesNothing() {
    var result = reduced(large(50, (n, message, me) -> n)).run();
    assertEquals(2 * 51 * 151, result.states());
    assertEquals(1, report(result).round());
  }

  /// An actor that sends its address to the actor `r`.
  private record Caller() implements Actor<Boolean, Address> {
    @Override
    public Boolean start(Context<Address> me) {
      me.send(me.address("r"), me.self());
      return true;
    }

    @Override
    public Boolean receive(Boolean state, Address from, Address message, Context<Address> me) {
      return me.ignore();
    }
  }

  /// An actor that lists the addresses that it receives.
  private record Register() implements Actor<List<Address>, Address> {
    @Override
    public List<Address> start(Context<Address> me) {
      return List.of();
    }

    @Override
    public List<Address> receive(
        List<Address> callers, Address from, Address caller, Context<Address> me) {
      return Stream.concat(callers.stream(), Stream.of(caller)).toList();
    }
  }

  @Test
  void aRoundWithoutDropsDoesNotEnumerateTheRenamings() {
    ActorSystem<Address> system =
        actors -> {
          actors.addSymmetric("c", 12, new Caller());
          actors.add("r", new Register());
        };
    var check = Check.of(system).dropStaleMessages().symmetry().maxTime(Duration.ofSeconds(10));
    assertEquals(13, check.run().states());
  }

  @Test
  void theRoundsDoNotDependOnTheThreads() {
    var system = large(150, (n, message, me) -> n == 20 || n == 120 ? n + 2 : n);
    var result = reduced(system).threads(1).run();
    assertTrue(report(result).round() > 1);
    var parallel = reduced(system).threads(4).run();
    assertEquals(result.toString(), parallel.toString());
    assertEquals(report(result).round(), report(parallel).round());
  }

  @Test
  void aLimitOnStatesOrMemoryGivesNoPass() {
    var system = large(150, (n, message, me) -> n);
    var states = assertThrows(UnboundedException.class, reduced(system).maxStates(12_000)::run);
    assertTrue(states.toString().contains("the limit of 12,000 states"), states::toString);
    var tiny = new Limits(Limits.MAX_STATES, Duration.ofMinutes(1), /* heap= */ 1);
    var memory = assertThrows(UnboundedException.class, reduced(system).within(tiny)::run);
    assertTrue(memory.toString().contains("the heap's limit"), memory::toString);
  }

  /// An actor that sends a message to the actor `r` at its start.
  private record EarlySender() implements Actor<Boolean, String> {
    @Override
    public Boolean start(Context<String> me) {
      me.send(me.address("r"), "m");
      return true;
    }

    @Override
    public Boolean receive(Boolean sent, Address from, String message, Context<String> me) {
      return me.ignore();
    }
  }

  @Test
  void theDropsAreCheckedAtTheLimitOnStates() {
    ActorSystem<String> system =
        actors -> {
          actors.add("s", new EarlySender());
          actors.add("client", 5, Scripted.counter(6, (n, message, me) -> n));
          var receiver = Scripted.counter(7, (n, message, me) -> n == 7 ? BAD : me.ignore());
          neverBad(actors, actors.add("r", receiver));
        };
    int needed = Check.of(system).untilFirst().run().graph().size();
    int limit = 10 * (needed / 10 + 1); // the only pause is then at a tenth of it
    assertEquals(8, trace(reduced(system).untilFirst().maxStates(limit).run()).size());
  }

  @Test
  void aLimitOnTimeReportsOnlyTheConfirmedDepth() {
    var time = Duration.ofMillis(200);
    var check =
        reduced(large(150, (n, message, me) -> n))
            .always(
                "Slow",
                world -> {
                  if (world.states(Integer.class).equals(List.of(20, 20))) {
                    LockSupport.parkNanos(time.toNanos());
                  }
                  return true;
                });
    var result = check.threads(1).maxTime(time).run((found, waiting, transitions, depth) -> {});
    var advice = result.advice(LimitAdvice.Caller.TEST, List.of()).orElseThrow();
    assertEquals(1, result.graph().depth());
    assertEquals(1, advice.depth());
    assertTrue(advice.levels().size() <= 2, advice::toString);
  }

  @Test
  void aRoundThatIsRefutedAtAPauseDoesNotCountAmongTheEight() {
    var system =
        sending(
            numbers(12),
            ascending(13),
            (actors, it) -> actors.add("clock", Scripted.counter(60, (n, message, me) -> n)));
    var result = reduced(system).maxStates(1_000).run();
    assertEquals(10, report(result).round());
    assertFalse(report(result).dropped());
  }

  @Test
  void oneLineSaysThatTheRoundsHaveGivenWay() {
    List<Consumer<Actors<Set<String>>>> networks =
        List.of(Actors::ordered, it -> it.persistent().loses(1));
    for (var network : networks) {
      ActorSystem<Set<String>> system =
          actors -> {
            var chooser = actors.add("a", new Chooser());
            network.accept(actors);
            actors.always("Good", it -> it.state(chooser).phase != BAD);
          };
      var plain = Check.of(system).run().toString().lines().toList();
      var lines =
          new ArrayList<>(Check.of(system).dropStaleMessages().run().toString().lines().toList());
      lines.removeAll(plain);
      assertEquals(1, lines.size(), lines::toString);
      assertTrue(lines.getFirst().contains("not dropped"), lines::toString);
    }
  }

  @Test
  void anExceptionThatAnEmptyBudgetPreventsDoesNotEndTheRounds() {
    var values = numbers(3);
    var writer =
        new Scripted<Integer>(
            0,
            (n, message, me) -> n,
            (n, steps) ->
                steps.add(
                    "Write",
                    me -> {
                      me.spend("writes");
                      me.send(me.self(), values.get(n));
                      return n + 1;
                    }));
    var noisy =
        new Scripted<Integer>(
            0,
            (n, message, me) -> n,
            (n, steps) -> {
              writer.steps(Math.min(n, values.size()), steps);
              if (n == values.size()) {
                steps.add("Rest", me -> n + 1);
              }
            });
    ActorSystem<String> system =
        actors -> {
          actors.add("w", noisy);
          actors.ordered().budget("writes", values.size()).always("True", it -> true);
        };
    assertEquals(List.of(), Check.of(system).run().warnings());
    var result = reduced(system).run();
    assertEquals(List.of(), result.warnings());
    assertEquals(5, result.states());
  }

  @Test
  void aLimitInALaterRoundKeepsAnEarlierViolation() {
    // Only the second round takes `open`, and then reaches the limit before the clock is at 10.
    var receiver =
        new Scripted<Integer>(
            0,
            (n, message, me) -> {
              if (message.equals("key")) {
                return 1;
              }
              return n == 1 ? me.choose(IntStream.range(2, 1_200).boxed().toList()) : n;
            });
    var system =
        sending(
            List.of("open", "key"),
            receiver,
            (actors, it) -> {
              var clock = actors.add("clock", Scripted.counter(10, (n, message, me) -> n));
              actors.always("Early", world -> world.state(clock) < 10);
              actors.always("Small", world -> world.state(it) < 1_199);
            });
    var result = reduced(system).maxStates(1_000).run();
    assertEquals(Collections.nCopies(10, "clock: Count"), trace(result));
    assertEquals(List.of("Small"), result.undecided());
    assertEquals(Optional.of(Stop.STATES), result.graph().stopped());
    assertEquals(2, result.graph().completeDepth()); // as far as the drops are confirmed
  }

  @Test
  @Tag("exhaustive")
  void theTimeLimitInterruptsTheCheckOfTheDrops() {
    // The search meets the message only at 0, but its check would take an hour.
    var receiver =
        Scripted.counter(
            3_600,
            (n, message, me) -> {
              LockSupport.parkNanos(n == 0 ? 0 : Duration.ofSeconds(1).toNanos());
              return n;
            });
    var system =
        sending(
            List.of("m"),
            receiver,
            (actors, it) ->
                neverBad(
                    actors.bound(
                        world -> world.state(it) == 0 || world.states(Boolean.class).getFirst()),
                    it));
    var error =
        assertThrows(UnboundedException.class, reduced(system).maxTime(Duration.ofSeconds(1))::run);
    assertTrue(error.toString().contains("the time limit of 1 s"), error::toString);
  }
}
