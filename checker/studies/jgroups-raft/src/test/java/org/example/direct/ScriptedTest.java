package org.example.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shows each defect without Tern, with the library's own threads and log. Each test asserts the
 * faulty outcome, so it fails once the defect is repaired.
 */
class ScriptedTest {
  private ScriptedNetwork network;
  private Member a;
  private Member b;
  private Member c;

  @BeforeEach
  void startServers(@TempDir Path directory) throws Exception {
    network = new ScriptedNetwork(directory);
    a = network.start("A");
    b = network.start("B");
    c = network.start("C");
  }

  @AfterEach
  void stopServers() {
    network.close();
  }

  @Test
  void aReadCommitsAWriteThatNoFollowerHas() {
    elect(a, b, c);
    var write = appendAtLeaderOnly(a, 1);
    assertFalse(write.isDone());

    var unusedRead = a.read();
    Await.until(write::isDone);
    assertEquals(1, write.join());

    elect(b, c);
    commit(b, 2, c);
    assertEquals(List.of(2), b.applied(), "the acknowledged write is lost");
  }

  @Test
  void aVoteOfAnEarlierTermElectsASecondLeader() {
    network.install(a, b, c);
    network.deliver(a, b); // B votes in term 1, and its vote is slow
    Await.until(() -> a.term() == 2);
    network.deliverUntil(() -> a.hasCountedOwnVote(2), a);
    network.deliver(b, a);
    Await.until(a::leads);

    elect(b, c);
    assertTrue(a.leads() && b.leads());
    assertEquals(a.term(), b.term());
  }

  @Test
  void theVoteOfAServerThatHasLeftElectsALeaderWithoutACommittedEntry() {
    elect(a, b, c);
    commit(a, 1, b);
    Stream.of(a, b, c).forEach(network::install);

    network.install(c, a, b);
    network.deliverUntil(() -> c.votes() == 2, c, a); // B is slow
    network.install(c, b);
    Await.until(c::leads);

    commit(c, 2, b);
    assertEquals(List.of(1), a.applied());
    assertEquals(List.of(2), c.applied());
  }

  @Test
  void anEmptyAppendMakesAFollowerApplyItsStaleEntry() {
    elect(a, b, c);
    var unusedWrite = appendAtLeaderOnly(a, 1);
    network.install(a);
    elect(b, c);
    b.raft.resendInterval(60_000); // a busy leader does not resend
    commit(b, 2, c);

    network.install(b, c, a);
    var unusedRead = b.read();
    network.deliverUntil(() -> !a.applied().isEmpty(), a, b, c);
    assertEquals(List.of(1), a.applied());
    assertEquals(List.of(2), b.applied());
  }

  /** This is Figure 8 of the Raft paper. */
  @Test
  void aLeaderCommitsAnEntryOfAnEarlierTermThatIsThenReplaced() {
    elect(a, b, c);
    var unusedFirst = appendAtLeaderOnly(a, 1);
    network.install(a);
    elect(b, c);
    var unusedSecond = appendAtLeaderOnly(b, 2);
    Stream.of(b, c).forEach(network::install);

    network.install(c, a);
    network.deliverUntil(() -> !a.applied().isEmpty(), a, c);
    Stream.of(a, c).forEach(network::install);
    network.install(c, b);
    network.deliverUntil(() -> !b.applied().isEmpty(), b, c);
    assertEquals(List.of(1), a.applied());
    assertEquals(List.of(2), b.applied());
  }

  @Test
  void aServerThatReturnsWithAHigherTermIgnoresTheLeader() {
    network.install(a, b, c);
    network.deliverUntil(() -> a.hasCountedOwnVote(2), a); // A is cut off, and votes a second time
    network.install(a);
    elect(b, c);
    Await.until(() -> !a.isVoting());

    int heard = network.deliveriesTo(a);
    network.install(b, c, a);
    commit(b, 1, c);
    network.deliverUntil(() -> network.deliveriesTo(a) >= heard + 5, a, b, c);
    assertTrue(b.leads());
    assertNull(a.raft.leader());
    assertEquals(0, a.raft.lastAppended());
  }

  @Test
  void aRoundOfVotingThatEndsInAnOldTermLeavesNoLeader() {
    a.election.voteTimeout(4_000); // the first round must outlast the changes of view
    network.install(a, b, c);
    network.deliverUntil(() -> a.votes() == 2, a, b); // A has a majority in term 1, and waits for C
    Stream.of(a, b, c).forEach(network::install);
    network.install(b, a);
    network.deliver(b, a); // B asks for votes in term 2, and is then cut off
    network.install(b);
    network.install(a, c);
    network.deliverUntil(() -> !a.isVoting() && !b.isVoting(), a, c);

    network.install(a, c, b);
    long end = System.nanoTime() + Duration.ofSeconds(3).toNanos();
    network.deliverUntil(() -> System.nanoTime() - end > 0, a, b, c);
    assertTrue(Stream.of(a, b, c).noneMatch(Member::leads));
    assertTrue(Stream.of(a, b, c).noneMatch(Member::isVoting));
  }

  /** Installs a view, and lets its first member become the leader. */
  private void elect(Member... view) {
    network.install(view);
    var leader = view[0].raft.getAddress();
    network.deliverUntil(
        () -> view[0].leads() && Stream.of(view).allMatch(it -> leader.equals(it.raft.leader())),
        view);
  }

  private void commit(Member leader, int value, Member follower) {
    var write = leader.write(value);
    network.deliverUntil(write::isDone, leader, follower);
    assertEquals(value, write.join());
  }

  private static CompletableFuture<Integer> appendAtLeaderOnly(Member leader, int value) {
    var write = leader.write(value);
    Await.until(() -> leader.raft.lastAppended() == 1);
    return write;
  }
}
