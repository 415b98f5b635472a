package raft;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import raft.Solution.Mistake;
import raft.Solution.Style;
import tern.harness.Check;

/// Runs the tests of the assignment on a solution, and shows that they reject mistakes.
@Tag("exhaustive")
class RaftAssignmentTest extends RaftTest {
  private Solution solution = new Solution(Style.PLAIN, Mistake.NONE);

  @Override
  Raft.Handlers<?> server() {
    return solution;
  }

  @Test
  void theSkeletonFails() {
    fails(new RaftTest(), RaftTest::electsALeader, "must become a candidate in term 1");
  }

  @Test
  @SuppressWarnings("JUnitMethodInvoked") // the assignment's tests are the subject here
  void otherStylesPassTheStoriesThatDependOnLogs() {
    for (var style : new Style[] {Style.NO_OP, Style.SLOW}) {
      solution = new Solution(style, Mistake.NONE);
      stepsDownOnHearingOfANewerTerm();
      votesOnlyForAnUpToDateLog();
      replacesEntriesThatConflict();
      commitsAnOldEntryOnlyWithANewOne();
      leadsAgainWithoutWhatItKnewBefore();
    }
  }

  @Test
  void eachMistakeIsExplained() {
    rejects(Mistake.VOTES_FOR_ANY_LOG, RaftTest::votesOnlyForAnUpToDateLog, "more up to date");
    rejects(Mistake.COMPARES_ONLY_LENGTH, RaftTest::votesOnlyForAnUpToDateLog, "more up to date");
    rejects(Mistake.SKIPS_PREVIOUS_TERM, RaftTest::replacesEntriesThatConflict, "prevLogTerm");
    rejects(Mistake.ALWAYS_TRUNCATES, RaftTest::toleratesLateAndDuplicateMessages, "conflicts");
    rejects(Mistake.COMMITS_OLD_TERM, RaftTest::commitsAnOldEntryOnlyWithANewOne, "Figure 8");
    rejects(Mistake.NEVER_BACKS_UP, RaftTest::bringsAFollowerUpToDate, "back up nextIndex");
    rejects(Mistake.NEVER_BACKS_UP, RaftTest::isSafeAndRecoversOnRandomWalks, "back up nextIndex");
    rejects(Mistake.ACKNOWLEDGES_WHOLE_LOG, RaftTest::isSafeAndRecoversOnRandomWalks, "throws");
  }

  @Test
  void theSolutionIsAProtocolForTheCommands() {
    Check.of(new SolvedRaft(1, 0, 1, Mistake.NONE)).requireHolds();
  }

  private void rejects(Mistake planted, Consumer<RaftTest> test, String explanation) {
    solution = new Solution(Style.PLAIN, planted);
    fails(this, test, explanation);
  }

  private static void fails(RaftTest tests, Consumer<RaftTest> test, String explanation) {
    var failure = assertThrows(AssertionError.class, () -> test.accept(tests)).toString();
    assertTrue(failure.contains(explanation) && failure.contains("tern page "), failure);
  }
}
