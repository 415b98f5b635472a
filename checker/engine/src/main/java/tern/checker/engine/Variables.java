package tern.checker.engine;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.reflect.FieldReader;
import tern.checker.engine.reflect.HashMixer;
import tern.checker.engine.reflect.ValueType;

/// Reads the nodes of a system as variables, as TLA+ would: a variable is one record component
/// across all nodes, such as the logs of all servers. Variables and values are numbered in the
/// order of their first occurrence, so the hashes are the same in every JVM. Not thread-safe.
@Internal
public final class Variables {
  /// The deepest nesting of records that is split. A linked list must not add variables forever.
  private static final int MAX_DEPTH = 5;

  private static final int MAX_CACHED_NODES = 10_000;

  /// The number of the variable that holds a node's whole value. Components are numbered from 1.
  private static final int WHOLE_NODE = 0;

  /// A component of the record that the variable `parent` holds.
  private record Component(int parent, String name) {}

  private final Map<Component, Integer> variables = new HashMap<>();
  private final Map<@Nullable Object, Integer> values = new HashMap<>();
  private final Map<Field, FieldReader> readers = new HashMap<>();

  /// For each recent node value, the number of each of its variables, followed by that of its
  /// value.
  private final IdentityHashMap<Object, int[]> cache = new IdentityHashMap<>();

  /// Returns a hash of each variable that ignores the order of the nodes; 0 if no node has it.
  public long[] hashes(List<?> nodes) {
    var all = nodes.stream().map(this::cachedPairs).toList();
    var hashes = new long[variables.size() + 1];
    for (var pairs : all) {
      for (int i = 0; i < pairs.length; i += 2) {
        int variable = pairs[i];
        int value = pairs[i + 1];
        hashes[variable] += HashMixer.mix(HashMixer.mix(0, value), variable);
      }
    }
    return hashes;
  }

  /// Returns one hash of all variables, which depends on the order of the nodes.
  public long hash(List<?> nodes) {
    long hash = 0;
    for (var node : nodes) {
      for (int number : cachedPairs(node)) {
        hash = HashMixer.mix(hash, number);
      }
    }
    return hash;
  }

  /// Returns the number of distinct values that have been read.
  public int size() {
    return values.size();
  }

  private int[] cachedPairs(Object node) {
    if (cache.size() > MAX_CACHED_NODES) {
      cache.clear();
    }
    return cache.computeIfAbsent(node, this::pairs);
  }

  private int[] pairs(Object node) {
    var pairs = IntStream.builder();
    split(WHOLE_NODE, node, MAX_DEPTH, pairs);
    return pairs.build().toArray();
  }

  private void split(int variable, @Nullable Object value, int depth, IntStream.Builder pairs) {
    if (value == null
        || depth == 0
        || !ValueType.of(value).isPlainRecord()
        || ValueType.of(value).fields().isEmpty()) {
      pairs.add(variable).add(values.computeIfAbsent(value, unused -> values.size()));
      return;
    }
    for (var field : ValueType.of(value).fields()) {
      var component = new Component(variable, field.getName());
      int inner = variables.computeIfAbsent(component, unused -> variables.size() + 1);
      split(inner, readers.computeIfAbsent(field, FieldReader::of).read(value), depth - 1, pairs);
    }
  }
}
