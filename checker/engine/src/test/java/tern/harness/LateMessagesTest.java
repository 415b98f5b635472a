package tern.harness;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// Tests that both [Fuzz] and a `Sampler` find the bugs that need one message to be slow.
final class LateMessagesTest {
  /// Closes after 10 seconds, and flushes each write after 1 second.
  private static final class Session {
    boolean isOpen = true;
    boolean hasLostWrite;

    Session(Simulator sim) {
      var client = sim.node("client");
      var server = sim.node("server");
      var network = sim.<String>orderedNetwork();
      server.schedule("Close", ofSeconds(10), () -> isOpen = false);
      network.listen(
          server,
          (from, write) -> {
            if (isOpen) {
              server.schedule("Flush", ofSeconds(1), () -> hasLostWrite = !isOpen);
            }
          });
      network.send(client, server, "Write");
    }
  }

  /// Reuses the id of a request that has timed out, so a late reply may answer a later request.
  private static final class Connection {
    private static final int IDS = 4;
    private static final int MAX_TIMEOUTS = 3;

    int requests;
    int timeouts;
    Optional<SimulatedNode.Alarm> pending = Optional.empty();
    boolean hasWrongReply;

    Connection(Simulator sim) {
      var client = sim.node("client");
      var server = sim.node("server");
      var network = sim.<Integer>unorderedNetwork();
      Runnable query =
          () -> {
            network.send(client, server, ++requests);
            pending = Optional.of(client.schedule("GiveUp", ofSeconds(2), this::giveUp));
          };
      client.step("Query", query).when(() -> pending.isEmpty() && timeouts < MAX_TIMEOUTS);
      network.listen(server, (from, request) -> network.send(server, client, request));
      network.listen(client, (from, request) -> receiveReplyTo(request));
    }

    private void giveUp() {
      pending = Optional.empty();
      timeouts++;
    }

    private void receiveReplyTo(int request) {
      if (pending.isPresent() && request % IDS == requests % IDS) {
        hasWrongReply = request != requests;
        pending.orElseThrow().cancel();
        pending = Optional.empty();
      }
    }
  }

  private static Fuzz<Session, SimulatedStep> sessions(Consumer<Simulator> declarations) {
    return Fuzz.simulate(
            sim -> {
              declarations.accept(sim);
              return new Session(sim);
            })
        .always("Durable", session -> !session.hasLostWrite)
        .seed(1);
  }

  private static boolean schedulesHold(Fuzz<?, ?> fuzz) {
    var sampler = fuzz.sampler();
    return new Random(1).longs(1_000).allMatch(seed -> sampler.draw(seed, 200).holds());
  }

  @Test
  void aMessageTakesTimeAlthoughTheCodeNeverAsksForTheClock() {
    var fuzz = sessions(sim -> {});
    var result = fuzz.untilFirst().run();
    assertFalse(result.holds());
    assertTrue(result.toString().contains("declare it with Simulator.waits"), result::toString);
    assertFalse(schedulesHold(fuzz));
  }

  @Test
  void aBoundOnDelaysCanBeDeclared() {
    var fuzz = sessions(sim -> sim.waits(Duration.ZERO)).events(5_000);
    assertTrue(fuzz.run().holds());
    assertTrue(schedulesHold(fuzz));
  }

  @Test
  void aFailureThatNeedsNoWaitDoesNotMentionWaits() {
    var result = sessions(sim -> {}).always("Open", session -> session.isOpen).events(500).run();
    var failure = String.valueOf(result.violations().get("Open"));
    assertEquals(1, failure.lines().filter(it -> it.startsWith("Again")).count());
    assertFalse(failure.contains("Simulator.waits"), failure);
  }

  @Test
  void oneReplyIsHeldBackWhileOthersPassIt() {
    var fuzz = Fuzz.simulate(Connection::new).always("OwnReply", it -> !it.hasWrongReply).seed(1);
    assertFalse(fuzz.untilFirst().run().holds());
    assertFalse(schedulesHold(fuzz));
  }
}
