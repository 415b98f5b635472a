package tern.ceph.replay;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.KernelReflection;
import tern.ceph.codec.KernelReflection.Component;
import tern.kernel.Event;
import tern.kernel.cluster.Cluster;

/// Draws *splices*: each replaces one part of a state with a value that another state of the model
/// has in the same place. A place is a component of a record type, or the elements of a place.
@SuppressWarnings("unchecked") // a value returns only to the place that it came from
final class Splicer {
  /// The components that say whose state it is and whether a walk may go on.
  private static final Set<String> FIXED = Set.of("rank", "assertion", "budget");

  /// A compound value is replaced whole in one of this many splices that reach it.
  private static final int WHOLE_ODDS = 16;

  private final SplittableRandom random;
  private final IdentityHashMap<Object, Place> places = new IdentityHashMap<>();

  /// The replacement of a part of a value. It throws if the value lacks that part, or if a
  /// constructor refuses the result.
  interface Splice {
    Object applyTo(Object value);
  }

  /// The distinct values that have occurred in one place.
  private static final class Place {
    /// The objects that have been seen, which need not be hashed again.
    final Set<Object> objects = Collections.newSetFromMap(new IdentityHashMap<>());

    final Set<Object> distinct = new HashSet<>();
    final List<Object> values = new ArrayList<>();
  }

  Splicer(List<Cluster> reached, SplittableRandom random) {
    this.random = random;
    reached.forEach(it -> learnParts(it, new Place()));
  }

  /// Returns the place of a component, or of the elements of another place.
  private Place placeOf(Object owner) {
    return places.computeIfAbsent(owner, _ -> new Place());
  }

  private void learn(@Nullable Object value, Place place) {
    if (value != null && place.objects.add(value) && place.distinct.add(value)) {
      place.values.add(value);
      learnParts(value, place);
    }
  }

  private void learnParts(Object value, Place place) {
    switch (value) {
      case TreeMap<?, ?> map -> map.forEach(it -> learn(it._2, placeOf(place)));
      case Iterable<?> elements -> elements.forEach(it -> learn(it, placeOf(place)));
      case Record _ when !(value instanceof Comparable) ->
          components(value).forEach(it -> learn(it.accessor().apply(value), placeOf(it)));
      default -> {}
    }
  }

  private static List<Component> components(Object record) {
    return KernelReflection.parts(record.getClass()).components();
  }

  /// Draws a splice of a state, which is likely to concern the rank or the message of an event.
  Splice near(Event event, Cluster state) {
    if (event instanceof Event.Delivery at
        && !state.channel(at.p(), at.r()).isEmpty()
        && random.nextInt(4) == 0) {
      var ofHead = atIndex(0, ofRecord(state.channel(at.p(), at.r()).head()));
      return atComponent("net", atKey(at.p(), atKey(at.r(), ofHead)));
    }
    return event instanceof Event.AtRank at && random.nextInt(3) > 0
        ? atComponent("mds", atKey(at.r(), ofRecord(state.rank(at.r()))))
        : ofRecord(state);
  }

  private Splice of(Object value, Place place) {
    var donor = any(place.values);
    var elements = placeOf(place);
    return switch (value) {
      case Boolean flag -> _ -> !flag;
      case Object _ when value instanceof Comparable || random.nextInt(WHOLE_ODDS) == 0 ->
          _ -> donor;
      case Iterable<?> _ when elements.values.isEmpty() -> same -> same;
      case TreeMap<?, ?> _ -> ofMap(map(value), map(donor), elements);
      case TreeSet<?> _ -> ofSet(set(value), any(elements.values));
      case Vector<?> _ -> ofQueue(queue(value), elements);
      default -> ofRecord(value);
    };
  }

  /// Draws a component. One with many known values is likelier.
  private Splice ofRecord(Object record) {
    Component chosen = null;
    double total = 0;
    for (var it : components(record)) {
      double weight = FIXED.contains(it.name()) ? 0 : Math.sqrt(placeOf(it).values.size());
      total += weight;
      chosen = random.nextDouble() * total < weight ? it : chosen;
    }
    var part = chosen == null ? null : chosen.accessor().apply(record);
    return chosen == null || part == null
        ? same -> same
        : atComponent(chosen.name(), of(part, placeOf(chosen)));
  }

  /// Removes only a key that the donor lacks, so a map of all ranks stays complete.
  private Splice ofMap(TreeMap<Object, Object> own, TreeMap<Object, Object> donor, Place values) {
    var keys = own.keysIterator().concat(donor.keysIterator()).toJavaList();
    if (keys.isEmpty()) {
      return same -> same;
    }
    var key = any(keys);
    if (!own.containsKey(key)) {
      return it -> map(it).put(key, donor.get(key).get());
    }
    return donor.containsKey(key) || random.nextBoolean()
        ? atKey(key, of(own.get(key).get(), values))
        : it -> map(it).remove(key);
  }

  private static Splice ofSet(TreeSet<Object> own, Object element) {
    return own.contains(element) ? it -> set(it).remove(element) : it -> set(it).add(element);
  }

  private Splice ofQueue(Vector<Object> own, Place elements) {
    if (own.isEmpty() || random.nextInt(6) == 0) {
      int gap = random.nextInt(own.size() + 1);
      var element = any(elements.values);
      return it -> queue(it).insert(gap, element);
    }
    int index = random.nextInt(own.size());
    return random.nextInt(5) == 0
        ? it -> queue(it).removeAt(index)
        : atIndex(index, of(own.get(index), elements));
  }

  private static Splice atComponent(String name, Splice inner) {
    return record -> {
      var components = components(record);
      @Nullable Object[] values = new Object[components.size()];
      for (int i = 0; i < values.length; i++) {
        var value = components.get(i).accessor().apply(record);
        values[i] =
            components.get(i).name().equals(name)
                ? inner.applyTo(Objects.requireNonNull(value))
                : value;
      }
      return KernelReflection.parts(record.getClass()).constructor().apply(values);
    };
  }

  private static Splice atKey(Object key, Splice inner) {
    return it -> map(it).put(key, inner.applyTo(map(it).get(key).get()));
  }

  private static Splice atIndex(int index, Splice inner) {
    return it -> queue(it).update(index, inner.applyTo(queue(it).get(index)));
  }

  private static TreeMap<Object, Object> map(Object value) {
    return (TreeMap<Object, Object>) value;
  }

  private static TreeSet<Object> set(Object value) {
    return (TreeSet<Object>) value;
  }

  private static Vector<Object> queue(Object value) {
    return (Vector<Object>) value;
  }

  private Object any(List<Object> values) {
    return values.get(random.nextInt(values.size()));
  }
}
