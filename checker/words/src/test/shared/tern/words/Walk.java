package tern.words;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import tern.checker.value.Value;
import tern.tla.trace.Behaviour;
import tern.tla.trace.Replay;
import tern.words.format.TraceFile;
import tern.words.story.KernelMachine;

/// A random walk of the kernel.
public record Walk(KernelMachine machine, Behaviour behaviour) {

  /// Returns a walk of at most `length` steps, each chosen by `random`.
  public static Walk of(KernelMachine machine, int length, Random random) {
    Value state = machine.initial();
    List<Behaviour.Move> moves = new ArrayList<>();
    for (int i = 0; i < length; i++) {
      List<Behaviour.Move> possible = machine.moves(state);
      if (possible.isEmpty()) {
        break;
      }
      Behaviour.Move move = possible.get(random.nextInt(possible.size()));
      moves.add(move);
      state = move.next();
    }
    return new Walk(machine, new Behaviour(machine.initial(), moves));
  }

  public List<Behaviour.Move> moves() {
    return behaviour.moves();
  }

  public Replay.Outcome replay(String text) {
    return Replay.run(TraceFile.parse("t", text), machine);
  }

  @Override
  public String toString() {
    return moves().stream().map(move -> String.valueOf(move.call())).toList().toString();
  }
}
