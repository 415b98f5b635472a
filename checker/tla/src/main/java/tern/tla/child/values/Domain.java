package tern.tla.child.values;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;
import util.UniqueString;

/// The domain of a TLA+ function received from the parent JVM. Its keys are sorted into TLC's order
/// once, and then reused for all functions with the same domain.
///
/// The domain is never stored as an interval, although that would be more compact: TLC's `EXCEPT`
/// on such a function updates the wrong element unless the interval begins at 0.
final class Domain {
  private static final int MAX_RECORDS = 10_000;

  /// The domains of recent records, since each request repeats them.
  private static final Map<List<UniqueString>, Domain> RECORDS = new ConcurrentHashMap<>();

  /// For each key in TLC's order, its index in the parent's order.
  private final int[] order;

  private final Value[] keys;

  /// The keys as the fields of a record; null unless all of them are strings.
  private final UniqueString @Nullable [] names;

  /// Returns the domain with these keys, which are in the order in which the parent JVM sent them.
  static Domain of(Value[] keys) {
    UniqueString[] fields = new UniqueString[keys.length];
    for (int i = 0; i < keys.length; i++) {
      if (!(keys[i] instanceof StringValue field)) {
        return new Domain(keys);
      }
      fields[i] = field.val;
    }
    if (RECORDS.size() >= MAX_RECORDS) {
      RECORDS.clear();
    }
    return RECORDS.computeIfAbsent(List.of(fields), _ -> new Domain(keys));
  }

  private Domain(Value[] keys) {
    this.order =
        IntStream.range(0, keys.length)
            .boxed()
            .sorted((i, j) -> compare(keys[i], keys[j]))
            .mapToInt(i -> i)
            .toArray();
    this.keys = sort(keys);
    this.names =
        Arrays.stream(keys).allMatch(StringValue.class::isInstance)
            ? Arrays.stream(this.keys)
                .map(key -> ((StringValue) key).val)
                .toArray(UniqueString[]::new)
            : null;
  }

  int size() {
    return order.length;
  }

  /// Returns the function that maps this domain's keys to `values`. The values must be in the order
  /// in which the parent JVM sent the keys.
  Value function(Value[] values) {
    Value[] sorted = sort(values);
    return names != null
        ? new RecordValue(names, sorted, /* isNorm= */ true)
        : new FcnRcdValue(keys, sorted, /* isNorm= */ true);
  }

  private Value[] sort(Value[] values) {
    Value[] sorted = new Value[values.length];
    for (int i = 0; i < sorted.length; i++) {
      sorted[i] = values[order[i]];
    }
    return sorted;
  }

  private static int compare(Value a, Value b) {
    return a instanceof StringValue x && b instanceof StringValue y
        ? x.val.compareTo(y.val)
        : a.compareTo(b);
  }
}
