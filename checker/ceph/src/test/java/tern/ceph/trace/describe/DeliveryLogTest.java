package tern.ceph.trace.describe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tern.ceph.codec.SmallModel;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;

/// Follows random walks in which ranks crash and recover, and a client unmounts.
final class DeliveryLogTest {
  @Test
  @Tag("exhaustive")
  void aStepReceivesFromTheSenderOfItsEventAndEveryMessageIsAccountedFor() {
    var model =
        SmallModel.of("client")
            .with("Exports", 1)
            .with("Failures", 1)
            .with("Standbys", 1)
            .with("Unmounts", 1)
            .model();
    var random = new Random(1);
    int lostBesideAReceipt = 0;
    for (int walk = 0; walk < 60; walk++) {
      var state = Cluster.initial(model);
      var log = new DeliveryLog(state);
      var expected = new ArrayList<>(log.inFlight());
      var steps = state.steps(model);
      for (int number = 1; number <= 50 && !steps.isEmpty(); number++) {
        var step = steps.get(random.nextInt(steps.size()));
        var delivery = log.follow(number, step.event(), step.next());
        var taken = Optional.ofNullable(delivery.taken());
        // The timeout of a client that is gone receives no message.
        if (!(step.event() instanceof Event.ReconnectTick)) {
          assertEquals(
              Optional.ofNullable(Participant.sender(step.event())), taken.map(InFlight::from));
        }
        taken.ifPresent(it -> assertTrue(expected.remove(it), it.toString()));
        delivery.lost().forEach(it -> assertTrue(expected.remove(it), it.toString()));
        expected.addAll(delivery.sent());
        assertEquals(expected.size(), log.inFlight().size());
        assertTrue(expected.containsAll(log.inFlight()));
        if (taken.isPresent() && delivery.lost().stream().anyMatch(it -> it.from().isClient())) {
          lostBesideAReceipt++;
        }
        steps = step.next().steps(model);
      }
    }
    assertTrue(lostBesideAReceipt > 0, "no step received one message and lost a client's");
  }
}
