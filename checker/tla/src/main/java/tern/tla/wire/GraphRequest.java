package tern.tla.wire;

import java.util.List;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;

/// The part of a [RequestKind#CHECK] frame that asks for the state graph.
///
/// @param predicates the names of the state predicates to evaluate, each an operator of the root
///   module
/// @param skipsUndefined whether a name that is no such operator is false instead of an error
/// @param nestsActions whether each step comes with the actions that it calls
public record GraphRequest(List<String> predicates, boolean skipsUndefined, boolean nestsActions) {
  /// The number of values of predicates that a [ReplyKind#GRAPH] frame packs into one byte.
  public static final int TRUTHS_PER_BYTE = 7;

  public void write(ByteWriter out) {
    out.writeCount(predicates.size());
    predicates.forEach(out::writeString);
    out.writeBoolean(skipsUndefined);
    out.writeBoolean(nestsActions);
  }

  public static GraphRequest read(ByteReader in) {
    return new GraphRequest(in.readList(in::readString), in.readBoolean(), in.readBoolean());
  }
}
