package tern.ceph.trace.describe;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import tern.engine.report.SequenceDiagram.Status;
import tern.kernel.session.Call;

final class StepDescriptionTest {
  private static final String LABEL = "the action's label";

  /// Returns the caption of a step that receives a message.
  private static String caption(String title) {
    var rank = Participant.ofRank(0);
    var arrival = new InFlight(Participant.ofClient("c1"), rank, new Call.FlushMsgAck(1), 0);
    return new StepDescription(
            1, title, LABEL, "", "", rank, arrival, List.of(), List.of(), Status.LIVES)
        .caption();
  }

  @Test
  void theCaptionOfAHandlerOmitsItsLabel() {
    assertFalse(caption("HandleClientSession(r0, c1)").contains(LABEL));
    assertFalse(caption("ClientHandleCaps").contains(LABEL));
  }

  @Test
  void aParameterThatContainsHandleDoesNotMakeAnActionAHandler() {
    assertTrue(caption("Receive(r0, /Handle)").contains(LABEL));
  }
}
