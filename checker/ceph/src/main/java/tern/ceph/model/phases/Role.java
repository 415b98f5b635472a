package tern.ceph.model.phases;

import static java.util.Locale.ROOT;
import static java.util.stream.Collectors.toSet;

import io.vavr.control.Option;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tern.kernel.Dir;
import tern.kernel.Mds;
import tern.kernel.MdsMap.State;
import tern.kernel.exporting.Export;
import tern.kernel.importing.Import;

/// The state machines of a rank: one for each dirfrag that it exports or imports, and one for its
/// own recovery.
public enum Role {
  /// The rank exports a subtree.
  EXPORTER(
      Export.Locking.class,
      Export.Discovering.class,
      Export.Freezing.class,
      Export.Prepping.class,
      Export.Warning.class,
      Export.Exporting.class,
      Export.LoggingFinish.class,
      Export.Notifying.class,
      Export.Cancelling.class),

  /// The rank imports a subtree.
  IMPORTER(
      Import.Discovering.class,
      Import.Discovered.class,
      Import.Prepping.class,
      Import.Prepped.class,
      Import.LoggingStart.class,
      Import.Acking.class,
      Import.Finishing.class,
      Import.Announcing.class,
      Import.Aborting.class),

  /// The rank recovers after its previous incarnation failed.
  RECOVERER(State.REPLAY, State.RESOLVE, State.RECONNECT, State.REJOIN);

  @SuppressWarnings("ImmutableEnumChecker") // its lists are copies
  private final PhaseMachine machine;

  Role(Class<?>... phases) {
    this(Stream.of(phases).map(Role::phase));
  }

  Role(State... phases) {
    this(Stream.of(phases).map(State::name));
  }

  Role(Stream<String> phases) {
    this.machine = new PhaseMachine(toString(), phases, MessageKind.titles());
  }

  /// Returns the state machine of this role. It lists the phases in the order in which a successful
  /// migration or recovery passes through them. If the role has a phase for failure, that phase
  /// comes last.
  public PhaseMachine machine() {
    return machine;
  }

  /// Returns the phases of this role, [PhaseMachine#NONE] first.
  public List<String> phases() {
    return machine.phases();
  }

  /// Returns the phase of the rank's export or import of `dir`, depending on this role. For
  /// `RECOVERER`, ignores `dir` and returns the phase of the rank's recovery.
  public String phase(Mds mds, Dir dir) {
    return switch (this) {
      case EXPORTER -> phase(mds.exports().get(dir));
      case IMPORTER -> phase(mds.imports().get(dir));
      case RECOVERER -> recovery(mds);
    };
  }

  private static String phase(Option<?> entry) {
    return entry.<String>map(it -> phase(it.getClass())).getOrElse(PhaseMachine.NONE);
  }

  private static String recovery(Mds mds) {
    return mds.state().isRecovering() ? mds.state().name() : PhaseMachine.NONE;
  }

  /// Whether two states of a rank agree on the part that this role concerns: the exports for an
  /// exporter, the imports for an importer, or the recovery phase for a recovering rank.
  public boolean isAlike(Mds was, Mds is) {
    return switch (this) {
      case EXPORTER -> was.exports().equals(is.exports());
      case IMPORTER -> was.imports().equals(is.imports());
      case RECOVERER -> recovery(was).equals(recovery(is));
    };
  }

  /// Whether a step both ended an export of the dirfrag and started another.
  public boolean restartsExport(Mds was, Mds is, Dir dir) {
    return this == EXPORTER
        && was.exports()
            .get(dir)
            .exists(old -> is.exports().get(dir).exists(now -> now.tid() != old.tid()));
  }

  /// Returns every phase that the rank is currently in for this role. An exporter or importer has
  /// one phase for each dirfrag that it is migrating. Returns only [PhaseMachine#NONE] if the rank
  /// is not acting in this role.
  public Set<String> allPhases(Mds mds) {
    var all =
        switch (this) {
          case EXPORTER, IMPORTER ->
              dirs(mds).stream().map(dir -> phase(mds, dir)).collect(toSet());
          case RECOVERER -> Set.of(recovery(mds));
        };
    return all.isEmpty() ? Set.of(PhaseMachine.NONE) : all;
  }

  /// Returns the dirfrags that the rank is migrating in this role.
  public List<Dir> dirs(Mds mds) {
    return switch (this) {
      case EXPORTER -> mds.exports().keySet().toJavaList();
      case IMPORTER -> mds.imports().keySet().toJavaList();
      case RECOVERER -> List.of();
    };
  }

  /// Describes each of the rank's activities in this role, such as `exporting /a: WARNING`.
  public List<String> describe(Mds mds) {
    return switch (this) {
      case EXPORTER -> describe(mds, "exporting");
      case IMPORTER -> describe(mds, "importing");
      case RECOVERER ->
          recovery(mds).equals(PhaseMachine.NONE)
              ? List.of()
              : List.of("recovering: " + recovery(mds));
    };
  }

  private List<String> describe(Mds mds, String verb) {
    return dirs(mds).stream().map(dir -> verb + " " + dir + ": " + phase(mds, dir)).toList();
  }

  @Override
  public String toString() {
    return name().toLowerCase(ROOT);
  }

  private static String phase(Class<?> type) {
    return type.getSimpleName().toUpperCase(ROOT);
  }
}
