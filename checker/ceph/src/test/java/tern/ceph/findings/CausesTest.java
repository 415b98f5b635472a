package tern.ceph.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tern.ceph.codec.SmallModel;
import tern.ceph.explain.TraceConclusions;

/// Tests the claims about the causes of findings that the last step of a trace does not show.
final class CausesTest {
  private static final Path SPEC = SmallModel.SPEC;
  private static final Findings FINDINGS = Findings.of(SPEC);

  private static String why(String name) {
    var finding =
        FINDINGS.all().stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
    var model = ReplayedFinding.model(SPEC, finding);
    var behaviour = ReplayedFinding.read(SPEC.resolve("findings"), finding, model).behaviour();
    return TraceConclusions.of(model, behaviour, TraceConclusions.Repairs.NONE, "")
        .lines()
        .getFirst();
  }

  private static void assertSays(String name, String cause) {
    var why = why(name);
    assertTrue(why.contains(cause.replace('\n', ' ').strip()), why);
  }

  @Test
  void aCapMismatchIsExplainedWithTheStepsOfClientAndRank() {
    assertEquals(
        """
        Why: r1 has cap 1 on the file in /a for c1; c1 has no cap from r1. r1 has had its cap for c1
        since step 41 (ImportLoggedStart). The reason for step 41: "The start of the import is
        durable, so a crash cannot lose the subtree. The importer acknowledges." c1 had cap 1 from
        r1 since step 44 (ClientHandleCaps), which received CapExport (/a: cap 1 is now cap 1 of r1)
        from r0, sent in step 43 (ExportLoggedFinish). It has had no cap since step 49
        (ClientHandleSession), which received SessionClose from r1, sent in step 46
        (HandleClientReconnect). The reason for step 46: "The client reconnects with its caps. The
        rank accepts it only while it is in the reconnect state." In that step, r1 received
        ClientReconnect from c1, sent in step 45 (ClientReconnect). The last chance to correct this
        was step 50 (ClientHandleCaps) at c1, which changed nothing.
        """
            .replace('\n', ' ')
            .strip(),
        why("denied-cap"));
  }

  @Test
  void aLostCapIsExplainedWithTheAuthorityThatHasNoSession() {
    assertSays(
        "unmet-cap",
        """
        No rank has a cap on the file in /a for c1, and c1 has none. r0, the authority of /a, has
        never had a session with c1. r1 had cap 1 for c1 since the start. It has had no cap since
        step 20 (Halt).
        """);
  }

  @Test
  void anEarlyRejoinIsExplainedWithTheStatesOfSenderAndReceiver() {
    assertSays("early-rejoin", "r2 has been in resolve since step 43 (HandleMdsMap).");
    assertSays(
        "early-rejoin",
        """
        As of step 46, r1 has been in rejoin since step 37 (HandleMdsMap) and has known since step
        44 (HandleMdsMap) that r2 is in resolve.
        """);
  }

  @Test
  void aLateJournalEntryIsExplainedWithTheRanksStateAtSubmission() {
    assertSays(
        "served-early",
        """
        It was in rejoin at that time, but has been active since step 40 (HandleMdsMap), as it had
        requested in step 19 (HandleCacheRejoinAck).
        """);
  }

  @Test
  void aFreezeBlockedByALockIsExplainedWithTheClient() {
    assertSays("unanswered-revoke", "It waits for the lock of /a/b, which waits for a client");
  }

  @Test
  void anUnclaimedDirfragIsExplainedWithTheEntryThatEndedTheClaim() {
    assertSays(
        "early-ack",
        """
        The journal of r1 claimed it until step 46 (JournalSafe). That step made EImportFinish /a,
        failed durable, which the rank had submitted in step 18 (HandleMdsMap).
        """);
  }

  @Test
  void anEarlierViolationIsExplainedWithTheStepInWhichItBegan() {
    var why = why("kept-cap");
    var start = "Why: The violation begins in step 23 (HandleResolve) at r1";
    assertTrue(why.startsWith(start), why);
    assertFalse(why.substring(start.length()).contains("The violation begins"), why);
  }
}
