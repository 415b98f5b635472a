package tern.tla.wire;

import java.util.Collection;
import java.util.List;
import tern.checker.value.ByteReader;
import tern.checker.value.ByteWriter;

/// The settings of a series of random walks; see [RequestKind#WALK].
///
/// @param id tells the series from all others of the same child JVM
/// @param length the maximum number of steps of a walk
/// @param invariants the names of the invariants to check
/// @param properties the names of the temporal properties whose safety conjuncts are checked
public record WalkRequest(
    int id,
    long seed,
    int length,
    Collection<String> invariants,
    List<String> properties,
    boolean checksDeadlock) {
  public void write(ByteWriter out) {
    out.writeCount(id);
    out.writeNumber(seed);
    out.writeCount(length);
    out.writeCount(invariants.size());
    invariants.forEach(out::writeString);
    out.writeCount(properties.size());
    properties.forEach(out::writeString);
    out.writeBoolean(checksDeadlock);
  }

  public static WalkRequest read(ByteReader in) {
    return new WalkRequest(
        in.readCount(),
        in.readNumber(),
        in.readCount(),
        in.readList(in::readString),
        in.readList(in::readString),
        in.readBoolean());
  }
}
