package tern.checker.phases;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// A cell of the coverage matrix: one kind of message arriving while the receiver is in one phase.
///
/// The phase is the receiver's phase for the dirfrag that the message names, or for any dirfrag if
/// it names none. For a message between a rank and a client, it is the phase of their session.
public record Cell(Machine machine, String phase, String messageKind) implements Comparable<Cell> {
  private static final Comparator<Cell> ORDER =
      Comparator.comparingInt((Cell cell) -> Machine.all().indexOf(cell.machine))
          .thenComparingInt(cell -> cell.machine.phases().indexOf(cell.phase))
          .thenComparingInt(cell -> cell.machine.messageKinds().indexOf(cell.messageKind));

  /// Checks that the machine has this phase and this kind of message.
  public Cell {
    if (!machine.phases().contains(phase) || !machine.messageKinds().contains(messageKind)) {
      throw new IllegalArgumentException(
          "no such cell: " + messageKind + " at " + machine + " " + phase);
    }
  }

  /// Returns every cell of every machine, row by row.
  public static List<Cell> all() {
    var all = new ArrayList<Cell>();
    for (var machine : Machine.all()) {
      for (var phase : machine.phases()) {
        for (var messageKind : machine.messageKinds()) {
          all.add(new Cell(machine, phase, messageKind));
        }
      }
    }
    return all;
  }

  @Override
  public int compareTo(Cell other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return messageKind + " at " + machine + " " + phase;
  }
}
