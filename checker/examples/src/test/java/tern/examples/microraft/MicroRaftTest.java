package tern.examples.microraft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.examples.microraft.RaftGroup.Hazard;

class MicroRaftTest {
  @Test
  @Tag("exhaustive")
  void keepsItsGuaranteesApartFromTheKnownHazards() {
    var result =
        RaftGroup.fuzz()
            .sometimes("ThirdTerm", group -> group.servers.getFirst().term() >= 3)
            .sometimes("TenApplied", group -> group.servers.getFirst().applied.size() >= 10)
            .seed(1)
            .events(20_000)
            .requireHolds();
    assertEquals(List.of(), result.unreached());
  }

  /// A read joins an earlier one that is waiting for its quorum. An acknowledgement that was sent
  /// before another leader was elected then serves both.
  @Test
  void overlappingReadsCanBeStale() throws IOException {
    assertEquals(List.of("FreshReads"), replay("stale-read", Hazard.OVERLAPPING_READS));
  }

  /// A leader loses entries in a crash, and is elected again. It takes a follower's response to the
  /// lost entries for a response to its new ones, and commits an entry that only it has.
  @Test
  void anOldResponseCanCommitAnEntryWithoutAMajority() throws IOException {
    assertEquals(
        List.of("WritesSurvive"), replay("false-commit", Hazard.LATE_FLUSH, Hazard.OLD_RESPONSE));
  }

  /// Two servers hear from a leader while they ask for pre-votes, and therefore never ask again.
  /// That leader has lost its last entry in a crash, so it cannot be elected either.
  @Test
  void aCrashBeforeAFlushCanEndAllElections() throws IOException {
    assertEquals(List.of("Progress"), replay("no-election", Hazard.LATE_FLUSH));
  }

  /// Both followers hear from the leader while they ask for pre-votes, and therefore never ask
  /// again. The leader then stops for good, so no crash is needed.
  @Test
  void aLeaderThatStopsForGoodCanEndAllElections() throws IOException {
    var stuck = new ArrayList<String>();
    var fuzz =
        RaftGroup.fuzz(Hazard.STOP_FOR_GOOD)
            .always(
                "Noted",
                group -> {
                  stuck.clear();
                  group.servers.stream()
                      .filter(Server::awaitsPreVotes)
                      .forEach(it -> stuck.add(it.node.name()));
                  return true;
                });
    assertEquals(List.of("Progress"), fuzz.replay(steps("stopped-leader")).violated());
    assertEquals(List.of("s2", "s3"), stuck);
  }

  /// A follower keeps an entry beyond the snapshot that it installs. It then refuses the entries
  /// after the snapshot, because it looks for their predecessor only in its log.
  @Test
  void aFollowerCanStayBehindAfterASnapshot() throws IOException {
    assertEquals(List.of("Progress"), replay("stuck-follower", Hazard.APPEND_AT_SNAPSHOT));
  }

  private static List<String> replay(String name, Hazard... hazards) throws IOException {
    return RaftGroup.fuzz(hazards).replay(steps(name)).violated();
  }

  private static List<String> steps(String name) throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/microraft", name + ".txt"));
  }
}
