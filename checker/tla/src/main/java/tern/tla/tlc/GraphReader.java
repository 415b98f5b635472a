package tern.tla.tlc;

import java.util.ArrayList;
import java.util.List;
import tern.checker.tlc.TraceStep;
import tern.checker.value.ByteReader;
import tern.checker.value.Value;
import tern.checker.value.ValueDecoder;
import tern.tla.wire.Fault;
import tern.tla.wire.GraphRequest;
import tern.tla.wire.ReplyKind;

/// Decodes the graph frames that a child JVM sends, and passes their states to a [GraphListener].
final class GraphReader {
  private final GraphListener listener;
  private final int predicates;
  private SpecSignature signature = new SpecSignature(List.of(), List.of());

  GraphReader(GraphListener listener) {
    this.listener = listener;
    this.predicates = listener.predicates().size();
  }

  /// Reads one frame of the given [ReplyKind] kind, and returns whether TLC should continue.
  boolean read(int kind, ByteReader in) {
    return switch (kind) {
      case ReplyKind.BEGINNING -> begin(in);
      case ReplyKind.GRAPH -> expand(in);
      case ReplyKind.UNEVALUATED -> {
        listener.fail(new ValueDecoder(in).read(), Fault.read(in));
        yield false;
      }
      default -> throw new IllegalArgumentException("unknown kind of graph frame: " + kind);
    };
  }

  private boolean begin(ByteReader in) {
    signature = SpecSignature.read(in);
    listener.outline(SpecOutline.read(in));
    return listener.begin(in.readList(new ValueDecoder(in)::read));
  }

  private boolean expand(ByteReader in) {
    ValueDecoder states = new ValueDecoder(in);
    boolean goesOn = true;
    while (goesOn && !in.atEnd()) {
      List<Boolean> truths = readTruths(in);
      Value state = states.read();
      List<TraceStep> steps =
          listener.nestsActions()
              ? signature.readStepsWithChains(in, states)
              : signature.readSteps(in, states);
      goesOn = listener.next(new Expansion(state, truths, steps));
    }
    return goesOn;
  }

  private List<Boolean> readTruths(ByteReader in) {
    List<Boolean> truths = new ArrayList<>(predicates);
    int bits = 0;
    for (int i = 0; i < predicates; i++) {
      bits = i % GraphRequest.TRUTHS_PER_BYTE == 0 ? in.readByte() : bits >> 1;
      truths.add((bits & 1) != 0);
    }
    return truths;
  }
}
