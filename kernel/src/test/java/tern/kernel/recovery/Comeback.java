package tern.kernel.recovery;

import static tern.kernel.Fixture.A;
import static tern.kernel.Fixture.R0;
import static tern.kernel.Fixture.R1;

import tern.kernel.Event;
import tern.kernel.Fixture;
import tern.kernel.Input;
import tern.kernel.Kernel;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.Repair;
import tern.kernel.Transition;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;

/// Test fixtures that take a rank through failure and recovery.
final class Comeback {
  private Comeback() {}

  /// Crashes a rank, and has the monitor assign it to a standby daemon.
  static Fixture failed(Fixture scene, Rank r) {
    return scene.then(new Event.Halt(r), new Event.PublishFailed(r), new Event.PublishReplay(r));
  }

  /// Crashes a rank, and starts its next incarnation.
  static Fixture booted(Fixture scene, Rank r) {
    return failed(scene, r).then(new Event.BootStart(r, 1));
  }

  /// Crashes and restarts a rank, and has the monitor publish that it is in resolve. No rank has
  /// received that map yet.
  static Fixture resolving(Fixture scene, Rank r) {
    return booted(scene, r).then(new Event.PublishWanted(r));
  }

  /// Delivers the latest pending MDS map to a rank, if there is one.
  static Fixture sees(Fixture scene, Rank r) {
    int unseen = scene.cluster().maps().get(r).get().size();
    return unseen == 0 ? scene : scene.then(new Event.HandleMdsMap(r, unseen));
  }

  /// Returns the outcome of delivering a message, regardless of the other messages in flight.
  static Transition hears(Fixture scene, Event.Delivery event, Message message) {
    var m = scene.at(event.r());
    var sender = m.map().incarnationOf(event.p());
    return Kernel.step(
        scene.model().rules(),
        m,
        event,
        new Input.Mail(message.stamped(m.map().epoch(), sender, m.incarnation())));
  }

  /// Advances the scene until a running rank is in the given state according to its own MDS map.
  static Fixture until(Fixture scene, Rank r, State state) {
    return scene.until(r, m -> m.state() == state && !m.halted());
  }

  /// Returns a scene in which rank 0's export of /a to rank 1 is in the given phase.
  static Fixture exporter(String shape, Class<? extends Export> phase) {
    return Fixture.of(shape)
        .then(new Event.ExportDir(R0, A, R1))
        .until(R0, m -> m.exports().get(A).exists(phase::isInstance));
  }

  /// Returns a scene in which rank 1's import of /a from rank 0 is in the given phase.
  static Fixture importer(String shape, Class<? extends Import> phase, Repair... repairs) {
    return Fixture.of(shape, repairs)
        .then(new Event.ExportDir(R0, A, R1))
        .until(R1, m -> imports(m, phase));
  }

  private static boolean imports(Mds m, Class<? extends Import> phase) {
    return m.imports().get(A).exists(phase::isInstance);
  }
}
