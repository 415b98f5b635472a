package tern.ceph.model.phases;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// A cell of the coverage matrix: one kind of message arriving while the receiver is in one phase.
///
/// A rank has a separate phase for each dirfrag. A message that names a dirfrag covers the cell of
/// that dirfrag's phase. A message that names none covers the cells of all the receiver's current
/// phases. For a message between a rank and a client, the phase is the state of their session.
public record CoverageCell(PhaseMachine machine, String phase, String messageKind)
    implements Comparable<CoverageCell> {
  private static final Comparator<CoverageCell> ORDER =
      Comparator.comparingInt((CoverageCell cell) -> PhaseMachine.all().indexOf(cell.machine))
          .thenComparingInt(cell -> cell.machine.phases().indexOf(cell.phase))
          .thenComparingInt(cell -> cell.machine.messageKinds().indexOf(cell.messageKind));

  /// Creates a cell; throws unless `phase` and `messageKind` are a row and a column in the matrix
  /// of `machine`.
  public CoverageCell {
    if (!machine.phases().contains(phase) || !machine.messageKinds().contains(messageKind)) {
      throw new IllegalArgumentException(
          "no such cell: " + messageKind + " at " + machine + " " + phase);
    }
  }

  /// Returns every combination of phase and message kind, for every [PhaseMachine], ordered by
  /// phase.
  public static List<CoverageCell> all() {
    var all = new ArrayList<CoverageCell>();
    for (var machine : PhaseMachine.all()) {
      for (var phase : machine.phases()) {
        for (var messageKind : machine.messageKinds()) {
          all.add(new CoverageCell(machine, phase, messageKind));
        }
      }
    }
    return all;
  }

  @Override
  public int compareTo(CoverageCell other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return messageKind + " at " + machine + " " + phase;
  }
}
