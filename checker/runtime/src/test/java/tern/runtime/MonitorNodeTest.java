package tern.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static tern.runtime.Fixtures.MODEL;

import io.vavr.collection.Vector;
import io.vavr.control.Option;
import org.junit.jupiter.api.Test;
import tern.kernel.Event;
import tern.kernel.MdsMap.State;
import tern.kernel.Rank;

final class MonitorNodeTest {
  private static final class Silent implements MonitorNode.World {
    @Override
    public void save(Bulletin bulletin) {}

    @Override
    public void send(Report.Beacon to, Bulletin bulletin) {}

    @Override
    public void answer(Request request, Answer answer) {}
  }

  private static final Rank LAST = new Rank(2);

  /// Tells the last rank to stop, and returns its state after it has asked to be stopped in a
  /// beacon that names the map `epoch`. The newest map has the epoch 2.
  private static State afterRequest(int epoch) {
    var monitor = new MonitorNode(MODEL.rules(), Vector.empty(), new Silent());
    Names.members(MODEL.rules())
        .forEach(name -> monitor.report(new Report.Beacon(name, 1, 0, Option.none())));
    assertEquals(Option.none(), monitor.take(new Event.PublishStopping(LAST)));
    monitor.report(
        new Report.Beacon(Names.of(LAST), 1, 0, Option.some(State.STOPPED), Lineage.NONE, epoch));
    return monitor.last().map().stateOf(LAST);
  }

  @Test
  void aRequestIsGrantedOnlyWithTheNewestMap() {
    assertEquals(State.STOPPING, afterRequest(1));
    assertEquals(State.STOPPED, afterRequest(2));
  }

  @Test
  void aBeaconThatNamesNoMapIsGranted() {
    assertEquals(State.STOPPED, afterRequest(0));
  }
}
