package tern.ceph;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import tern.ceph.trace.describe.KernelMachine;
import tern.ceph.trace.format.TraceFile;
import tern.checker.value.Value;
import tern.tla.trace.TraceReplay;
import tern.tla.trace.ValuePath;

/// A random walk of the kernel.
public record Walk(KernelMachine machine, ValuePath behaviour) {

  /// Returns a walk of at most `length` steps, each chosen by `random`.
  public static Walk of(KernelMachine machine, int length, Random random) {
    Value state = machine.initial();
    List<ValuePath.Move> moves = new ArrayList<>();
    for (int i = 0; i < length; i++) {
      List<ValuePath.Move> possible = machine.moves(state);
      if (possible.isEmpty()) {
        break;
      }
      ValuePath.Move move = possible.get(random.nextInt(possible.size()));
      moves.add(move);
      state = move.next();
    }
    return new Walk(machine, new ValuePath(machine.initial(), moves));
  }

  public List<ValuePath.Move> moves() {
    return behaviour.moves();
  }

  public TraceReplay.Outcome replay(String text) {
    return TraceReplay.run(TraceFile.parse("t", text), machine);
  }

  @Override
  public String toString() {
    return moves().stream().map(move -> String.valueOf(move.call())).toList().toString();
  }
}
