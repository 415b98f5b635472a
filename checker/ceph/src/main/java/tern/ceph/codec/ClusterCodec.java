package tern.ceph.codec;

import static java.util.Objects.requireNonNull;

import tern.checker.value.Value;
import tern.kernel.cluster.Cluster;
import tern.tla.trace.ValueSchema;

/// Converts a [Cluster] to and from a state of the spec, which is a record of the spec's variables.
public final class ClusterCodec {
  private final Codec codec;

  public ClusterCodec() {
    this(KernelTypes.codecs());
  }

  private ClusterCodec(Codecs codecs) {
    this.codec = codecs.of(Cluster.class);
  }

  /// Returns a codec that caches the encodings of a cluster's parts by identity, for clusters that
  /// share many objects. It is not thread-safe, and its cache is unbounded, so do not keep it for
  /// long.
  public static ClusterCodec remembering() {
    var codecs = KernelTypes.codecs();
    KernelTypes.COMPONENTS.forEach(type -> codecs.put(type, new CachingCodec(codecs.of(type))));
    return new ClusterCodec(codecs);
  }

  /// Returns a codec that rejects a state that names a rank, client or dirfrag outside `names`.
  public static ClusterCodec among(ModelIdentifiers names) {
    return new ClusterCodec(KernelTypes.clustersAmong(names));
  }

  /// Returns the schema of an encoded state: a record with one field for each variable of the spec.
  public ValueSchema.RecordOf schema() {
    return (ValueSchema.RecordOf) codec.schema();
  }

  public Value encode(Cluster cluster) {
    return codec.encode(cluster);
  }

  /// Decodes a state of the spec.
  ///
  /// @throws CodecException if `state` does not represent a cluster
  public Cluster decode(Value state) {
    return (Cluster) requireNonNull(codec.decode(state));
  }
}
