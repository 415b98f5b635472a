package tern.harness;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import tern.checker.engine.InvalidProtocolException;

class HistoryVariableTest {
  /// The messages of Kafka's replication before KIP-101, for one record and one change of leader.
  private enum Message {
    RECORD,
    FETCHED,
    COMMITTED
  }

  /// A replica. Its log has the record or is empty, and its high watermark may cover the record.
  /// Only a replica that the leader has seen in sync may become leader.
  private record Replica(boolean leads, boolean inSync, boolean has, boolean committed) {}

  private record Broker(boolean truncates) implements Actor<Replica, Message> {
    @Override
    public Replica start(Context<Message> me) {
      boolean leads = me.self().index() == 1;
      if (leads) {
        me.broadcast(me.peers(), Message.RECORD);
      }
      return new Replica(leads, leads, leads, false);
    }

    @Override
    public Replica receive(Replica it, Address from, Message message, Context<Message> me) {
      if (it.leads != (message == Message.FETCHED)) {
        return me.ignore();
      }
      if (message != Message.COMMITTED) {
        me.send(from, it.leads ? Message.COMMITTED : Message.FETCHED);
      }
      return new Replica(
          it.leads, true, it.has || message == Message.RECORD, message != Message.RECORD);
    }

    @Override
    public void steps(Replica it, Steps<Replica, Message> steps) {
      if (!it.leads && it.inSync) {
        steps.addOptional("Lead", me -> new Replica(true, true, it.has, it.committed));
      }
    }

    @Override
    public Replica restart(Replica it, Context<Message> me) {
      return truncates && !it.leads
          ? new Replica(false, it.inSync, it.committed, it.committed)
          : it;
    }
  }

  private record Kafka(boolean truncates) implements ActorSystem<Message> {
    @Override
    public void define(Actors<Message> system) {
      var all = system.add("broker", 2, new Broker(truncates));
      system.ordered().restarts(1);
      var acked =
          system
              .history("acked", false)
              .onChange(all, (was, broker, before, after) -> was || after.committed);
      system.always(
          "AckedSurvives",
          world -> !world.history(acked) || world.countIf(all, it -> it.leads && !it.has) == 0);
    }
  }

  @Test
  void aPropertyOfAcknowledgedRecordsNeedsNoMessageOfItsOwn() {
    Check.of(new Kafka(false)).requireHolds();
    var violation = Check.of(new Kafka(true)).run().violations().getFirst();
    assertEquals("✗ AckedSurvives does not hold after 5 steps", violation.what());
    assertTrue(violation.text().contains("acked: false → true"), violation::text);
    assertTrue(violation.text().contains("• acked: true"), violation::text);
    assertEquals(true, violation.path().last().variables().get("acked"));
    var found = Fuzz.of(new Kafka(true)).seed(1).events(2_000).run().violations();
    assertEquals(5, requireNonNull(found.get("AckedSurvives")).steps().size());
  }

  /// Sends itself 1 and 2. It ignores 1, and handles any other number with `effects`.
  private record Echo(Consumer<Context<Integer>> effects) implements Actor<Integer, Integer> {
    @Override
    public Integer start(Context<Integer> me) {
      List.of(1, 2).forEach(it -> me.send(me.self(), it));
      return 0;
    }

    @Override
    public Integer receive(Integer state, Address from, Integer number, Context<Integer> me) {
      if (number == 1) {
        return me.ignore();
      }
      effects.accept(me);
      return number;
    }
  }

  @Test
  void aVariableSeesTheEventsOfAStepInOrder() {
    ActorSystem<Integer> echo =
        system -> {
          var actor =
              system.add(
                  "echo",
                  new Echo(me -> {
                    me.record("hello");
                    me.send(me.self(), 1);
                  }));
          system
              .history("log", List.<String>of())
              .onChange(actor, (log, it, before, after) -> Copy.with(log, before + " to " + after))
              .onSend(Integer.class, (log, it) -> Copy.with(log, "sent " + it.message()))
              .onSend(String.class, (log, it) -> List.of())
              .onReceive(Integer.class, (log, it) -> Copy.with(log, "got " + it.message()))
              .onRecord(String.class, Copy::with);
          system.always("Busy", world -> world.inFlight() > 0);
        };
    assertEquals(
        List.of("sent 1", "sent 2", "got 2", "hello", "sent 1", "0 to 2"),
        Check.of(echo).run().violations().getFirst().path().last().variables().get("log"));
  }

  /// Begins to write 1, which another client reads, and then ends its operation with `end`.
  private static boolean isLinearizable(Consumer<Actor.Context<Integer>> end) {
    Consumer<Actor.Context<Integer>> read =
        me -> {
          me.invoke(new Register.Read<>());
          me.complete(1);
        };
    record Writer(Consumer<Context<Integer>> end) implements Actor<Integer, Integer> {
      @Override
      public Integer start(Context<Integer> me) {
        me.invoke(new Register.Write<>(1));
        me.send(me.self(), 0);
        return 0;
      }

      @Override
      public Integer receive(Integer state, Address from, Integer message, Context<Integer> me) {
        end.accept(me);
        return state;
      }
    }
    ActorSystem<Integer> clients =
        system -> {
          system.history("sent", 0).onSend(Integer.class, (count, it) -> count + 1);
          system.linearizable("Linearizable", new Register<>(0));
          system.add("writer", new Writer(end));
          system.add("reader", new Echo(read));
        };
    return Check.of(clients).run().holds();
  }

  @Test
  void anActorsFailedWriteCannotBeRead() {
    assertTrue(isLinearizable(Actor.Context::abandon));
    assertFalse(isLinearizable(Actor.Context::fail));
  }

  private static void assertRefused(String message, Consumer<Actors<Integer>> declare) {
    ActorSystem<Integer> echo =
        system -> {
          system.add("echo", new Echo(me -> me.record("hello")));
          declare.accept(system);
        };
    var e = assertThrows(InvalidProtocolException.class, () -> Check.of(echo).run());
    assertTrue(e.toString().contains(message), e::toString);
  }

  @Test
  void mistakesInDeclaringOrUpdatingAHistoryVariableAreRefused() {
    assertRefused("which no history variable observes", system -> system.history("seen", Set.of()));
    assertRefused(
        "sent is changed in place",
        system ->
            system
                .history("sent", new ArrayList<Integer>())
                .onSend(
                    Integer.class,
                    (all, it) -> {
                      all.add(it.message());
                      return all;
                    }));
    assertRefused("are named echo", system -> system.history("echo", 0));
    assertRefused("Tern uses that name", system -> system.history("network", 0));
    assertRefused(
        "changes the state that it is given",
        system ->
            system
                .history("seen", new ArrayList<String>())
                .onRecord(
                    String.class,
                    (all, it) -> {
                      all.add(it);
                      return all;
                    }));
  }
}
