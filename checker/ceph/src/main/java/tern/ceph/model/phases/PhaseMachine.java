package tern.ceph.model.phases;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// A state machine whose coverage is measured in a matrix, with a row for each phase and a column
/// for each kind of message. There is one machine for each [Role] of a rank, for each end of a
/// client session, for a file with caps, and for each side of a remote auth pin request.
///
/// @param phases the phases in the order of the rows, [#NONE] first
/// @param messageKinds the kinds of message that the machine can receive, in the order of the
///   columns
public record PhaseMachine(String name, List<String> phases, List<String> messageKinds) {
  /// The phase in which the migration, session, file or request does not exist.
  public static final String NONE = "∅";

  /// Creates a machine whose phases are [#NONE] and the given ones.
  PhaseMachine(String name, Stream<String> phases, Stream<String> messageKinds) {
    this(name, Stream.concat(Stream.of(NONE), phases).toList(), messageKinds.toList());
  }

  /// Returns all machines.
  public static List<PhaseMachine> all() {
    return Stream.concat(
            Arrays.stream(Role.values()).map(Role::machine),
            Stream.of(
                SessionPhases.RANK,
                SessionPhases.CLIENT,
                ReplicaCaps.FILE,
                Pinning.GIVER,
                Pinning.ASKER))
        .toList();
  }

  @Override
  public String toString() {
    return name;
  }
}
