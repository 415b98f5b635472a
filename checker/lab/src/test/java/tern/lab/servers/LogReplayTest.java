package tern.lab.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vavr.collection.TreeSet;
import io.vavr.control.Option;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import org.junit.jupiter.api.Test;
import tern.kernel.Dir;
import tern.kernel.Event;
import tern.kernel.Rank;
import tern.kernel.session.Call;
import tern.kernel.session.Client;
import tern.runtime.daemon.Setup;
import tern.runtime.daemon.StepLog;
import tern.runtime.daemon.StepLogEntry;

/// Tests that the replay reports logged steps that the kernel does not allow.
class LogReplayTest {
  private static final Dir A = new Dir("/a");
  private static final Setup SETUP =
      new Setup(
          RunSettings.shape(2, 1, 1), TreeSet.empty(), TreeSet.empty(), false, 0, 0, Option.none());
  private static final Event.AtRank EXPORT = new Event.ExportDir(Rank.ROOT, A, new Rank(1));

  private static String divergence(StepLogEntry note) {
    return new LogReplay(SETUP, new FreezeStats(A, 0), new PrintWriter(Writer.nullWriter()))
        .replay(List.of(new StepLog.Line(0, note)))
        .divergence()
        .orElse("");
  }

  @Test
  void aDifferentStateIsADivergence() {
    assertEquals("", divergence(new StepLogEntry.OfRank(EXPORT, 1, Option.none())));
    assertEquals(
        "after step 1, r0 differs from the model",
        divergence(new StepLogEntry.OfRank(EXPORT, 1, Option.some(7))));
  }

  @Test
  void receivingAnUnsentMessageIsADivergence() {
    assertTrue(
        divergence(
                new StepLogEntry.OfRank(
                    new Event.HandleExportDir(new Rank(1), Rank.ROOT), 1, Option.none()))
            .contains("is not enabled"));
    assertTrue(
        divergence(
                new StepLogEntry.OfClient(
                    new Event.ClientHandleSession(new Client("c1"), Rank.ROOT),
                    Option.some(new Call.SessionOpen()),
                    0))
            .contains("is not the next one from r0"));
  }

  @Test
  void aDifferentJournalIsADivergence() {
    assertEquals(
        "after step 1, the journal of r0 differs from the model",
        divergence(new StepLogEntry.Opened(Rank.ROOT, 0, 7)));
  }
}
