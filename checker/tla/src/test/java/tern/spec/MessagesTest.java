package tern.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the depth of random behaviours, and the layout of failures, on a spec with messages.
final class MessagesTest {
  /// The deliveries in a row after which a round is complete.
  private static final int HOPS = 12;

  private static Spec relay;

  @BeforeAll
  static void writeSpec(@TempDir Path directory) throws IOException {
    relay =
        SmallSpecs.of(
            directory,
            """
            VARIABLES network, server
            Letter(round, hop) == [round |-> round, hop |-> hop, text |-> "Please pass this letter on"]
            Init == network = {} /\\ server = [round |-> 0, hops |-> 0]
            Timeout(i) == /\\ server' = [round |-> server.round + 1, hops |-> 0]
                          /\\ network' = {Letter(server.round + 1, 1)}
            Deliver(m) == /\\ server' = [server EXCEPT !.hops = m.hop]
                          /\\ network' = {Letter(m.round, m.hop + 1)}
            Restart(i) == server' = [round |-> server.round + 1, hops |-> 0] /\\ network' = {}
            Next == \\/ \\E i \\in 1..3 : Timeout(i) \\/ Restart(i)
                    \\/ \\E m \\in network : Deliver(m)
            """);
  }

  record Letter(int round, int hop, String text) {}

  static class Relay {
    final Set<Letter> network = new HashSet<>();
    int round;

    void timeout(int server) {
      restart(server);
      network.add(new Letter(round, 1, "Please pass this letter on"));
    }

    void restart(int server) {
      round++;
      network.clear();
    }

    void deliver(Letter letter) {
      network.remove(letter);
      network.add(new Letter(letter.round(), nextHop(letter), letter.text()));
    }

    int nextHop(Letter letter) {
      return letter.hop() + 1;
    }

    Map<String, Object> observe() {
      return Map.of("network", network);
    }
  }

  static final class SkipsAHop extends Relay {
    @Override
    int nextHop(Letter letter) {
      return letter.hop() + 2;
    }
  }

  @Test
  @Tag("exhaustive")
  void aThirdOfRandomBehavioursDeliverManyMessagesInARowDespiteTimeouts() {
    try (var series = relay.series()) {
      long deep =
          LongStream.range(0, 100)
              .filter(seed -> series.draw(seed, 20).toString().contains("hop |-> " + HOPS))
              .count();
      assertTrue(deep >= 33, "deep behaviours: " + deep);
    }
  }

  @Test
  @Tag("exhaustive")
  void aCoverOfAnEndlessSpecDeliversManyMessagesInARow() {
    var furthest = new AtomicInteger();
    class Counting extends Relay {
      @Override
      int nextHop(Letter letter) {
        furthest.accumulateAndGet(letter.hop(), Math::max);
        return super.nextHop(letter);
      }
    }
    relay.test(Counting::new, 1, 1); // one trace, which belongs to the cover
    assertTrue(furthest.get() >= HOPS, "hops: " + furthest);
  }

  @Test
  @Tag("exhaustive")
  void aFailureFitsThePageAndShowsTheServerBeforeTheMessages() {
    var behaviour =
        relay.behaviour(
            "Timeout(1), Deliver([round |-> 1, hop |-> 1, text |-> \"Please pass this letter on\"])");
    var failure = assertThrows(AssertionError.class, () -> behaviour.replayOn(new SkipsAHop()));
    assertEquals(
        """
        SkipsAHop differs from Small.tla after 2 steps:
           0  Init
                [network |-> {}, server |-> [hops |-> 0, round |-> 0]]
           1  Timeout(1)
                server.round = 1
                network + {[hop |-> 1, round |-> 1, text |-> "Please pass this letter on"]}
           2  Deliver([hop |-> 1, round |-> 1, text |-> "Please pass this letter on"])
                server.hops = 1
                network - {[hop |-> 1, round |-> 1, text |-> "Please pass this letter on"]}
                network + {[hop |-> 2, round |-> 1, text |-> "Please pass this letter on"]}
        In step 2:
          network: only the spec has {[hop |-> 2, round |-> 1, text |-> "Please pass this letter on"]}; only
            the code has {[hop |-> 3, round |-> 1, text |-> "Please pass this letter on"]}
            the most similar two differ in hop: 2 in the spec, 3 in the code
        Final state of the spec: [network |-> {[hop |-> 2, round |-> 1, text |-> "Please pass this letter
            on"]}, server |-> [hops |-> 1, round |-> 1]]
        """,
        String.valueOf(failure.getMessage()).split("Replay: ", -1)[0]);
  }
}
