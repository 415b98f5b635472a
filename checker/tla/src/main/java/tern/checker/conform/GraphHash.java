package tern.checker.conform;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.BitSet;
import java.util.List;
import tern.checker.value.ByteWriter;
import tern.checker.value.Value;
import tern.checker.value.ValueEncoder;
import tern.support.Sha256;

/// A hash of a labelled state graph. Each initial state and each step is hashed with SHA-256, and
/// the first 128 bits of these hashes are added up as two 64-bit numbers. The result thus depends
/// neither on the order of the steps nor on the JVM. A second sum covers the values of the state
/// predicates in every state.
final class GraphHash {
  private final MessageDigest sha = Sha256.create();
  private final ValueEncoder encoder = new ValueEncoder(new ByteWriter());
  private final Sum steps = new Sum();
  private final Sum truths = new Sum();

  /// Returns the hash of a state's canonical encoding.
  Digest state(Value state) {
    return digest(sha.digest(encoder.encodeAlone(state)));
  }

  void addInitial(Digest state) {
    addStep(state, "Init", state);
  }

  void addStep(Digest from, String label, Digest to) {
    sha.update(from.bytes());
    sha.update(to.bytes());
    steps.add(digest(sha.digest(label.getBytes(StandardCharsets.UTF_8))));
  }

  /// Adds to the hash the truth values that the predicates have in a state, one bit for each
  /// predicate.
  void addTruths(Digest state, BitSet values) {
    sha.update(state.bytes());
    truths.add(digest(sha.digest(values.toByteArray())));
  }

  /// Adds the names of the predicates to the hash. They must be in the same order as the bits
  /// passed to [#addTruths].
  void addPredicates(List<String> names) {
    truths.add(digest(sha.digest(String.join(" ", names).getBytes(StandardCharsets.UTF_8))));
  }

  GraphDigest result() {
    return new GraphDigest(steps.toString(), truths.toString());
  }

  private static final class Sum {
    private long high;
    private long low;

    void add(Digest digest) {
      high += digest.high();
      low += digest.low();
    }

    @Override
    public String toString() {
      return "%016x%016x".formatted(high, low);
    }
  }

  /// The first 128 bits of a SHA-256 hash.
  record Digest(long high, long low) {
    private byte[] bytes() {
      return ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low).array();
    }
  }

  private static Digest digest(byte[] bytes) {
    var buffer = ByteBuffer.wrap(bytes);
    return new Digest(buffer.getLong(), buffer.getLong());
  }
}
