package tern.engine.explore;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.moves.TransitionCache;
import tern.engine.store.IntArray;
import tern.engine.system.Encoding;

/// Translates between the ids of one [TransitionCache], which depend on the order in which a
/// process meets the values, and ids that several processes share. Each place of a state vector has
/// its own shared ids, which count the values in the order in which they were [added][#add].
final class GlobalIds<N, M> {
  /// The result of [#shared] for a value that has not been added.
  static final int ABSENT = IntArray.NO_ID;

  /// The value with the id 0 in each place of a state machine, whose unused places hold that id.
  private enum Unused {
    PLACE
  }

  private final TransitionCache<?, N, M, ?> cache;
  private final Encoding<N, M, ?> encoding;

  /// The number of shared ids of each place.
  private final int[] sizes;

  // For each place, the shared id of each local id, and the local id of each shared id.
  private final IntArray[] shared;
  private final IntArray[] local;

  GlobalIds(TransitionCache<?, N, M, ?> cache, Encoding<N, M, ?> encoding) {
    this.cache = cache;
    this.encoding = encoding;
    this.sizes = new int[cache.tree.places];
    this.shared = new IntArray[sizes.length];
    this.local = new IntArray[sizes.length];
    Arrays.setAll(shared, place -> new IntArray());
    Arrays.setAll(local, place -> new IntArray());
    if (cache.machineCodec != null) {
      cache.machineCodec.values.forEach(values -> values.intern(Unused.PLACE));
      for (int place = 0; place < sizes.length; place++) {
        add(place, 0);
      }
    }
  }

  int shared(int place, int localId) {
    return shared[place].getId(localId);
  }

  int local(int place, int sharedId) {
    return local[place].getId(sharedId);
  }

  /// Gives a value the next shared id of its place, and returns true, unless it already has one.
  synchronized boolean add(int place, int localId) {
    if (shared(place, localId) != ABSENT) {
      return false;
    }
    int sharedId = sizes[place]++;
    local[place].setId(sharedId, localId);
    shared[place].setId(localId, sharedId);
    return true;
  }

  /// Encodes a value. Equal values may have different bytes.
  ///
  /// @throws InvalidProtocolException if the bytes do not decode to an equal value
  @SuppressWarnings("unchecked") // an encoding of a state machine also takes its components
  byte[] encode(int place, int localId) {
    var bytes = new ByteArrayOutputStream();
    var value =
        cache.machineCodec == null
            ? cache.ids.valueAt(place, localId)
            : cache.machineCodec.values.get(place).value(localId);
    if (holdsNode(place)) {
      bytes.writeBytes(encoding.ofNode((N) value));
    } else if (holdsBudget(place)) {
      ((List<Integer>) value).forEach(counter -> bytes.writeBytes(bytesOf(counter)));
    } else {
      for (var message : (List<M>) value) {
        byte[] encoded = encoding.ofMessage(message);
        bytes.writeBytes(bytesOf(encoded.length));
        bytes.writeBytes(encoded);
      }
    }
    if (cache.runsUserCode && decode(place, bytes.toByteArray()) != localId) {
      throw new InvalidProtocolException(
          "a state cannot be sent to another process, because a copy of %s is not equal to it"
              .formatted(value),
          "build states from records, enums, strings, numbers and collections");
    }
    return bytes.toByteArray();
  }

  /// Returns the local id of a value that [#encode] has encoded in any process.
  int decode(int place, byte[] bytes) {
    int id = intern(place, bytes);
    requireNoVariants();
    return id;
  }

  /// Throws an [InvalidProtocolException] if this process has seen equal values that differ.
  void requireNoVariants() {
    if (cache.hasMerged()) {
      throw new InvalidProtocolException(
          "equal states differ in %s, and several processes cannot test that they behave alike"
              .formatted(cache.mergedValues.names()),
          "keep an order in a List or drop it with Copy, and mark a field as transient if no step or property reads it");
    }
  }

  private int intern(int place, byte[] bytes) {
    if (cache.machineCodec != null) {
      return cache.machineCodec.values.get(place).intern(encoding.node(bytes));
    }
    if (holdsNode(place)) {
      return cache.ids.intern(place, encoding.node(bytes));
    }
    var elements = new ArrayList<Object>();
    for (var in = ByteBuffer.wrap(bytes); in.hasRemaining(); ) {
      if (holdsBudget(place)) {
        elements.add(in.getInt());
      } else {
        var message = new byte[in.getInt()];
        in.get(message);
        elements.add(encoding.message(message));
      }
    }
    return cache.ids.intern(place, elements);
  }

  private boolean holdsNode(int place) {
    return cache.isMachine() || place < cache.nodeCount();
  }

  private boolean holdsBudget(int place) {
    return place == sizes.length - 1;
  }

  private static byte[] bytesOf(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }
}
