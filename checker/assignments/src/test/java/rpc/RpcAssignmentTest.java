package rpc;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import rpc.Solution.Mistake;
import tern.harness.Actor;

/// Runs the tests of the assignment on a solution, and shows that they reject mistakes.
class RpcAssignmentTest extends RpcTest {
  private Mistake mistake = Mistake.NONE;

  @Override
  Rpc.ClientHandlers<?> client() {
    return new Solution.SolvedClient(mistake == Mistake.FREES_ON_ANY_ACK, mistake);
  }

  @Override
  Actor<? extends Rpc.ServerState, Rpc.Message> server() {
    return new Solution.SolvedServer(mistake);
  }

  @Test
  void theSkeletonFails() {
    fails(new RpcTest(), RpcTest::completesACall, "The server does not execute the call");
    fails(new RpcTest(), RpcTest::toleratesLateAndDuplicateMessages, "does not execute");
    fails(new RpcTest(), RpcTest::keepsClientsApart, "does not execute");
  }

  @Test
  @Tag("exhaustive")
  void eachMistakeIsExplained() {
    rejects(Mistake.EXECUTES_EACH_COPY, RpcTest::makesUpForLostReplies, "more often than");
    rejects(Mistake.EXECUTES_OLD_COPIES, RpcTest::toleratesLateAndDuplicateMessages, "more often");
    rejects(Mistake.IGNORES_COPIES, RpcTest::makesUpForLostReplies, "gets no result");
    rejects(Mistake.REPLIES_WITH_CURRENT_TEXT, RpcTest::keepsClientsApart, "just after that call");
    rejects(Mistake.ACCEPTS_ANY_REPLY, RpcTest::toleratesLateAndDuplicateMessages, "not executed");
    rejects(Mistake.RETRIES_ONCE, RpcTest::makesUpForLostRequests, "no timeout makes it send");
    rejects(Mistake.GIVES_UP, RpcTest::makesUpForLostRequests, "never give up");
    rejects(Mistake.RETRIES_WITH_THE_FIRST_WORD, RpcTest::makesUpForLostRequests, "its own call");
    rejects(Mistake.CANCELS_ON_ANY_REPLY, RpcTest::keepsRetryingAfterALateReply, "no timeout");
    rejects(
        Mistake.ANSWERS_A_COPY_ONCE,
        RpcTest::completesEveryCallFromEveryPointOfTheStories,
        "gets no result");
    rejects(
        Mistake.ANSWERS_A_COPY_ONCE,
        RpcTest::isSafeAndCompletesEveryCallOnRandomWalks,
        "answer a request again");
    rejects(
        Mistake.FREES_ON_ANY_ACK,
        RpcTest::isSafeAndCompletesEveryCallOnRandomWalks,
        "answer a request again");
  }

  private void rejects(Mistake planted, Consumer<RpcTest> test, String explanation) {
    mistake = planted;
    fails(this, test, explanation);
  }

  private static void fails(RpcTest tests, Consumer<RpcTest> test, String explanation) {
    var failure = assertThrows(AssertionError.class, () -> test.accept(tests)).toString();
    assertTrue(failure.contains(explanation) && failure.contains("tern page "), failure);
  }
}
