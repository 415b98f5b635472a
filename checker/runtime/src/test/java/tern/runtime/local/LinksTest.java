package tern.runtime.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static tern.runtime.Fixtures.A;
import static tern.runtime.Fixtures.R0;
import static tern.runtime.Fixtures.R1;

import io.vavr.collection.Vector;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tern.runtime.Answer;
import tern.runtime.Fixtures;
import tern.runtime.Operation;
import tern.runtime.Parcel;
import tern.runtime.StopException;
import tern.runtime.wire.Bytes;
import tern.runtime.wire.WireException;

/// Tests the links between processes in bursts, after failures, and as callers come and go.
@Timeout(120)
class LinksTest {
  private static final Operation READ = new Operation.Read(A, Bytes.EMPTY);
  private static final Packet LONG =
      new Packet.Answered(1, new Answer.Done(Bytes.of(new byte[1 << 20])));

  private final List<String> warnings = new ArrayList<>();
  private final List<Sockets> processes = new ArrayList<>();
  private final List<Caller> callers = new ArrayList<>();
  private final List<Packet> arrived = new ArrayList<>();
  private final List<String> senders = new ArrayList<>();
  private final List<Answer> answers = new ArrayList<>();
  @TempDir private Path home = Path.of("");
  private boolean refusing;

  @AfterEach
  void closeAll() {
    processes.forEach(Sockets::close);
    callers.forEach(Caller::close);
  }

  private Site site() {
    var at = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    return new Site(Fixtures.MODEL, home, at, Disk.PLAIN, warnings::add);
  }

  private Sockets start(String name) {
    processes.add(new Sockets(site(), name, 2 << 20, (_, _) -> {}));
    processes.getLast().listen();
    return processes.getLast();
  }

  private Caller caller() {
    callers.add(site().caller());
    return callers.getLast();
  }

  private static Packet marker(int number) {
    return new Packet.Posted(new Parcel.Marker(R0, R1, number));
  }

  private void receive(String from, Packet packet) {
    if (refusing) {
      refusing = false;
      throw new WireException("refused by the test");
    }
    senders.add(from);
    arrived.add(packet);
  }

  private void pollUntil(BooleanSupplier done) {
    while (!done.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
      processes.forEach(it -> it.poll(1, this::receive));
      callers.forEach(it -> it.poll(0));
    }
  }

  @Test
  void aMessageReachesARankThatStoodStillDuringABurstOfCallers() {
    var r0 = start("r0");
    start("r1");
    for (int i = 0; i < 100; i++) {
      caller().ask("r1", READ, answers::add);
    }
    assertTrue(r0.send("r1", 1, marker(1)));
    pollUntil(() -> arrived.size() == 101);
    assertTrue(arrived.contains(marker(1)));
    assertEquals(List.of(), answers);
    assertEquals(List.of(), warnings);
  }

  @Test
  void messagesWaitUntilTheReceiverCanBeReached() throws IOException {
    var r0 = start("r0");
    start("r1");
    var hidden = Files.move(ListenAddress.file(home, "r1"), home.resolve("hidden"));
    r0.send("r1", 1, marker(1));
    r0.send("r1", 1, marker(2));
    assertEquals(List.of("r0 has no connection to r1: its address file is missing"), warnings);
    Files.move(hidden, ListenAddress.file(home, "r1"));
    pollUntil(() -> arrived.size() == 2);
    assertEquals(List.of(marker(1), marker(2)), arrived);
  }

  @Test
  void aLinkThatBrokeWithoutLossContinuesAfterAWarning() {
    var r0 = start("r0");
    var r1 = start("r1");
    for (int i = 1; i <= 2; i++) {
      r0.send("r1", 1, marker(i));
      pollUntil(() -> !arrived.isEmpty() && r0.isOpen("r1"));
      assertEquals(marker(i), arrived.removeFirst());
      r1.hangUp("r0");
      while (r0.isOpen("r1")) {
        r0.poll(1, this::receive);
      }
    }
    r0.send("r1", 1, marker(3));
    pollUntil(() -> !arrived.isEmpty());
    assertEquals(List.of(marker(3)), arrived);
    assertEquals("r0 has no connection to r1: the other end has closed it", warnings.getFirst());
  }

  private void assertReceiverStops() {
    assertEquals(
        "r1 has missed messages from r0, because their connection broke; restart r1 to recover",
        assertThrows(StopException.class, () -> pollUntil(() -> false)).getMessage());
  }

  @Test
  void aRankThatHasMissedAMessageStopsAndItsSuccessorIsReached() {
    var r0 = start("r0");
    start("r1");
    refusing = true;
    r0.send("r1", 1, marker(1));
    assertReceiverStops();
    processes.removeLast().close();
    start("r1");
    r0.send("r1", 2, marker(2));
    pollUntil(() -> !arrived.isEmpty());
    assertEquals(List.of(marker(2)), arrived);
  }

  @Test
  void aRankThatLeavesTooMuchUnreadIsReportedAndStopsWhenItResumes() {
    var r0 = start("r0");
    start("r1");
    while (warnings.isEmpty()) {
      r0.send("r1", 1, LONG);
    }
    assertTrue(warnings.getFirst().startsWith("r0 has no connection to r1: it has left "));
    assertReceiverStops();
  }

  @Test
  void aRankForgetsCallersThatHaveGone() {
    var r0 = start("r0");
    for (int i = 1; i <= 20; i++) {
      int count = i;
      caller().ask("r0", READ, answers::add);
      pollUntil(() -> senders.size() == count);
      if (i % 2 == 0) {
        r0.send(senders.getLast(), 0, new Packet.Answered(1, Answer.DONE));
        pollUntil(() -> answers.size() == count / 2);
      }
      callers.removeLast().close();
      r0.send(senders.getLast(), 0, new Packet.Answered(1, Answer.DONE));
    }
    pollUntil(() -> r0.peers() == 0);
    assertEquals(Vector.fill(10, Answer.DONE).asJava(), answers);
    assertEquals(List.of(), warnings);
  }

  @Test
  void aRankDeletesTheAddressOfACallerThatWasKilledButNotOfOneThatLives() {
    var r0 = start("r0");
    var live = start("user-live");
    live.send("r0", 0, new Packet.Asked(1, READ));
    start("user-killed").send("r0", 0, new Packet.Asked(1, READ));
    pollUntil(() -> senders.size() == 2);
    r0.hangUp("user-live");
    processes.removeLast().close();
    pollUntil(() -> r0.peers() == 0);
    assertTrue(Files.exists(ListenAddress.file(home, "user-live")));
    assertTrue(Files.notExists(ListenAddress.file(home, "user-killed")));
    assertEquals(List.of(), warnings);
  }

  @Test
  void aCallerThatReadsNoAnswersIsDisconnectedAndMayCallAgain() {
    var r0 = start("r0");
    var slow = caller();
    slow.ask("r0", READ, _ -> {});
    slow.ask("r0", READ, answers::add);
    pollUntil(() -> senders.size() == 2);
    while (warnings.isEmpty()) {
      r0.send(senders.getLast(), 0, LONG);
    }
    assertTrue(warnings.getFirst().startsWith("r0 disconnects user-"));
    pollUntil(() -> !answers.isEmpty());
    slow.ask("r0", READ, answers::add);
    pollUntil(() -> senders.size() == 3);
    r0.send(senders.getLast(), 0, new Packet.Answered(3, Answer.DONE));
    pollUntil(() -> answers.size() == 2);
    assertEquals(List.of(new Answer.Unknown(), Answer.DONE), answers);
  }

  @Test
  void aCallerRefusesAnOversizedWriteItself() {
    var write = new Operation.Write(A, Bytes.of(new byte[(1 << 20) + 1]));
    assertEquals(Operation.Write.TOO_LONG, caller().call("r0", write, Duration.ofSeconds(60)));
  }
}
