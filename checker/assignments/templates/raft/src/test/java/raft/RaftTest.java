package raft;

import static raft.Raft.ELECTION;
import static raft.Raft.HEARTBEAT;

import java.util.Collections;
import java.util.Comparator;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import raft.Raft.Role;

/// The tests of the assignment, from the simplest to the hardest. In every step, they also check
/// the rules in [CheckedServer] and [Invariants].
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RaftTest {
  Raft.Handlers<?> server() {
    return new Server();
  }

  private Scenario cluster(int size) {
    return new Scenario(server(), size);
  }

  @Test
  @Order(1)
  void electsALeader() {
    cluster(3).elect(1, 2).replicate(1, 2, 3).timeout(1, HEARTBEAT).timeout(1, ELECTION);
  }

  @Test
  @Order(2)
  void needsTheVotesOfAMajorityInOneTerm() {
    cluster(4).campaign(1, 2).elect(1, 2, 3);
    var story = cluster(5).duplicateMessages().campaign(1, 2).search();
    story.campaign(1, 3).search().elect(1, 4, 5);
  }

  @Test
  @Order(3)
  void triesAgainAfterASplitVote() {
    var story = cluster(3).timeout(1, ELECTION).timeout(2, ELECTION).timeout(3, ELECTION);
    story.connect(1, 2, 3).connect(2, 3).elect(2, 3).replicate(2, 1, 3);
  }

  @Test
  @Order(4)
  void votesOnceInATerm() {
    var story = cluster(3).timeout(1, ELECTION).timeout(2, ELECTION).search();
    story.connect(1, 3).connect(2, 3).replicate(1, 2, 3).search();
    // The votes for s1 arrive when it already follows s2.
    story = cluster(5).timeout(1, ELECTION).deliverOne(1, 3).timeout(2, ELECTION);
    story.connect(2, 4, 5).replicate(2, 1).connect(1, 3, 4, 5).search();
  }

  @Test
  @Order(5)
  void stepsDownOnHearingOfANewerTerm() {
    var story = cluster(3).elect(1, 2).elect(3, 2).delayMessages();
    story.timeout(1, HEARTBEAT).connect(1, 2);
    story.require(
        story.state(1).role() == Role.FOLLOWER,
        "s1 still leads an old term. s2 must answer its AppendEntries with the newer term.");
    story.timeout(1, HEARTBEAT).search();
    story = cluster(3).timeout(3, ELECTION).elect(2, 3).delayMessages();
    story.timeout(1, ELECTION).connect(1, 3);
    story.require(
        story.state(1).role() == Role.FOLLOWER,
        "s1 is still a candidate in an old term. s3 must answer its RequestVote with the newer term.");
  }

  @Test
  @Order(6)
  void commitsAndAppliesCommands() {
    cluster(3).elect(1, 2).submit(1, 1).commit(1, 2, 3).submit(1, 2).commit(1, 2, 3);
  }

  @Test
  @Order(7)
  void commitsWithAMajorityAndNoFewer() {
    for (int size = 4; size <= 5; size++) {
      var story = cluster(size).elect(1, 2, 3).duplicateMessages();
      story.submit(1, 1).replicate(1, 2).search().commit(1, 2, 3);
      story.submit(1, 2).replicate(1, 4).submit(1, 1).commit(1, 3, 4);
    }
  }

  @Test
  @Order(8)
  void makesUpForLostMessages() {
    var story = cluster(3).elect(1, 2).submit(1, 2).delayMessages().commit(1, 2);
    story.submit(1, 1).delayMessages().timeout(1, HEARTBEAT).deliverOne(1, 2);
    story.delayMessages().commit(1, 2).delayMessages().commit(1, 3);
  }

  @Test
  @Order(9)
  void toleratesLateAndDuplicateMessages() {
    var story = cluster(3).elect(1, 2).replicate(1, 2).delayMessages();
    story.submit(1, 1).timeout(1, HEARTBEAT).submit(1, 1).search();
    story.duplicateMessages().replicate(1, 2).search().commit(1, 2).submit(1, 1).commit(1, 2);
    story.search().elect(2, 1).submit(2, 1).commit(2, 3).search();
  }

  @Test
  @Order(10)
  void bringsAFollowerUpToDate() {
    var story = cluster(3).elect(1, 2).submit(1, 4).commit(1, 2);
    story.elect(2, 1).search().replicate(2, 3).submit(2, 1).commit(2, 1, 3);
  }

  @Test
  @Order(11)
  void votesOnlyForAnUpToDateLog() {
    var story = cluster(3).elect(1, 2).submit(1, 1).commit(1, 2, 3).submit(1, 1).commit(1, 2);
    story.branch().campaign(3, 2).campaign(3, 1); // the same last term, but shorter
    story.submit(1, 3).elect(2, 3).submit(2, 1).commit(2, 3).restart(1);
    story.branch().campaign(1, 3).campaign(1, 2); // longer, but an older last term
    story.elect(3, 1); // shorter, but a newer last term
  }

  @Test
  @Order(12)
  void replacesEntriesThatConflict() {
    var start = cluster(3).elect(1, 2).submit(1, 1).commit(1, 2, 3);
    for (int uncommitted : new int[] {1, 2, 5}) {
      var story = start.branch().submit(1, uncommitted).elect(2, 3).submit(2, 2).commit(2, 3);
      story.branch().commit(2, 1);
      story.branch().delayMessages().search().commit(2, 1);
      story.elect(3, 2).branch().replicate(3, 1);
      story.submit(3, 1).commit(3, 2).delayMessages().commit(3, 1);
    }
  }

  @Test
  @Order(13)
  void survivesRestarts() {
    cluster(3).timeout(1, ELECTION).deliverOne(1, 3).restart(3).restart(1).search();
    var story = cluster(3).elect(1, 2).submit(1, 2).commit(1, 2, 3);
    story.restart(2).commit(1, 2).submit(1, 1).replicate(1, 3);
    story.restart(1).restart(2).restart(3).search().elect(3, 2).submit(3, 1).commit(3, 1, 2);
  }

  /// The story of the paper's Figure 8, and a shorter one with three servers.
  @Test
  @Order(14)
  void commitsAnOldEntryOnlyWithANewOne() {
    var story = cluster(3).elect(1, 2).submit(1, 1).elect(3, 2).submit(3, 1).restart(1).elect(1, 2);
    story.branch().delayMessages().replicate(1, 2).search();
    // A command arrives at each point of the exchange that replicates the old entry.
    story.delayMessages().timeout(1, HEARTBEAT);
    for (int i = 0; i < 4; i++) {
      story.deliverOne(1, 2).branch().submit(1, 1).search();
    }
    story = cluster(5).elect(1, 2, 3).submit(1, 1).replicate(1, 2);
    story.elect(5, 3, 4).submit(5, 1).restart(1).elect(1, 2, 3).replicate(1, 2, 3);
    story.branch().submit(1, 1).search().commit(1, 2, 3).restart(5).campaign(5, 2, 3, 4);
    story.restart(5).campaign(5, 2, 3, 4).search();
  }

  @Test
  @Order(15)
  void leadsAgainWithoutWhatItKnewBefore() {
    var story = cluster(5).elect(1, 2, 3).submit(1, 4).duplicateMessages().replicate(1, 2);
    story.elect(5, 3, 4).submit(5, 1).commit(5, 1, 3).elect(1, 3, 4);
    story.submit(1, 1).replicate(1, 3).search().commit(1, 2, 3, 4, 5);
  }

  @Test
  @Order(16)
  void recoversFromRandomFaults() {
    var random = new Random(1);
    for (int run = 0; run < 9; run++) {
      int size = run % 3 == 2 ? 5 : 3;
      var story = cluster(size);
      for (int i = 0; i < 25; i++) {
        disturb(story, shuffled(size, random), random);
      }
      var servers =
          IntStream.rangeClosed(1, size)
              .boxed()
              .sorted(Comparator.comparing(story::state, Invariants.BY_LOG.reversed()))
              .toList();
      int best = servers.getFirst();
      var others = servers.stream().skip(1).mapToInt(it -> it).toArray();
      if (story.leads(best)) {
        story.restart(best);
      }
      story.elect(best, others).submit(best, 1).commit(best, others);
    }
  }

  /// Adds a few random steps to a story. The order of `servers` decides who takes them.
  private static void disturb(Scenario story, int[] servers, Random random) {
    int first = servers[0];
    var leader = IntStream.of(servers).filter(story::leads).findFirst();
    int choice = random.nextInt(10);
    if (choice == 0) {
      story.restart(first);
    } else if (choice <= 2 && !story.inFlight().isEmpty()) {
      story.deliverLate(story.inFlight().get(random.nextInt(story.inFlight().size())));
    } else if ((choice == 3 || leader.isEmpty()) && !story.leads(first)) {
      story.campaign(first, IntStream.of(servers).skip(1).limit(servers.length / 2).toArray());
    } else if (choice <= 5) {
      story.submit(leader.orElseThrow(), 1);
    } else {
      int from = leader.orElseThrow();
      int to = from == first ? servers[1] : first;
      story.timeout(from, HEARTBEAT);
      IntStream.range(0, random.nextInt(8)).forEach(i -> story.deliverOne(from, to));
    }
  }

  private static int[] shuffled(int size, Random random) {
    var servers = IntStream.rangeClosed(1, size).boxed().collect(Collectors.toList());
    Collections.shuffle(servers, random);
    return servers.stream().mapToInt(it -> it).toArray();
  }
}
