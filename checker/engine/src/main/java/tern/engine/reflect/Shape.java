package tern.engine.reflect;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
import tern.engine.reflect.ValueType.Kind;

/// A value as a tree of its parts, with three hashes that are the same in every JVM. A shape shares
/// its unchanged parts with that of the value's predecessor, so only the changed parts are read.
public final class Shape {
  private static final Shape[] NO_PARTS = {};

  /// The depth below which parts are ignored, so that a long linked list cannot fill the stack.
  private static final int MAX_DEPTH = 32;

  // The tags of values whose class does not matter.
  private static final long UNKNOWN = 1;
  private static final long NUMBER_OR_TEXT = 2;
  private static final long EMPTY = 3;
  private static final long COLLECTION = 4;

  private static final Shape NULL = leaf(null, UNKNOWN, UNKNOWN, UNKNOWN);

  /// An order in which the entry of a map keeps its position when its value changes.
  private static final Comparator<Shape> BY_KEY =
      Comparator.<Shape>comparingLong(it -> it.parts.length == 0 ? 0 : it.parts[0].exact)
          .thenComparingLong(Shape::exact);

  private final @Nullable Object value;

  /// A hash of a record's class, or of an enum or boolean; for other values, one of the constants.
  private final long tag;

  private final long exact;
  private final long fine;
  private final long coarse;
  private final Shape[] parts;

  private Shape(
      @Nullable Object value, long tag, long exact, long fine, long coarse, Shape[] parts) {
    this.value = value;
    this.tag = tag;
    this.exact = exact;
    this.fine = fine;
    this.coarse = coarse;
    this.parts = parts;
  }

  /// Combines a hash with one more number. Unlike [HashMixer#mix], it tells its arguments apart.
  public static long mix(long hash, long number) {
    return HashMixer.mix(HashMixer.mix(hash, 0), number);
  }

  /// Returns a hash of the whole value.
  public long exact() {
    return exact;
  }

  /// Returns a hash without counters, such as epochs. A number counts only as an id: if it is the
  /// only component of a record.
  public long fine() {
    return fine;
  }

  /// Returns a hash without numbers, texts and repetitions: of types, enums, booleans and
  /// emptiness.
  public long coarse() {
    return coarse;
  }

  /// Returns the shape of a value.
  ///
  /// @param like the shape of a value that may share parts with it; it does not affect the result
  public static Shape of(@Nullable Object value, @Nullable Shape like) {
    return of(value, like, /* depth= */ 0);
  }

  @SuppressWarnings("ReferenceEquality") // only the same object is sure to have the same shape
  private static Shape of(@Nullable Object value, @Nullable Shape like, int depth) {
    if (value == null || depth > MAX_DEPTH) {
      return NULL;
    } else if (like != null && like.value == value) {
      return like;
    } else if (value instanceof Enum || value instanceof Boolean) {
      long hash = mix(0, (value instanceof Enum<?> it ? it.name() : value).hashCode());
      return leaf(value, hash, hash, hash);
    } else if (ValueType.isAtom(value) || value instanceof Short || value instanceof Byte) {
      long hash = mix(0, value.hashCode());
      return leaf(value, NUMBER_OR_TEXT, hash, value instanceof Number ? NUMBER_OR_TEXT : hash);
    }
    var type = ValueType.of(value);
    var earlier = like == null ? NO_PARTS : like.parts;
    if (type.byIdentity() && type.kind() != Kind.ARRAY) {
      return NULL;
    }
    return switch (type.kind()) {
      case RECORD, OBJECT -> ofFields(value, type, earlier, depth + 1);
      case OPAQUE -> NULL; // neither its hash code nor its text need be the same in another JVM
      default -> ofElements(value, type, earlier, depth + 1);
    };
  }

  private static Shape leaf(@Nullable Object value, long tag, long exact, long fine) {
    return new Shape(value, tag, exact, fine, tag, NO_PARTS);
  }

  private static Shape ofFields(Object value, ValueType type, Shape[] earlier, int depth) {
    var parts = new Shape[type.fields().size()];
    long tag = mix(0, value.getClass().getName().hashCode());
    long exact = tag;
    long fine = tag;
    long coarse = tag;
    for (int i = 0; i < parts.length; i++) {
      var like = earlier.length == parts.length ? earlier[i] : null;
      parts[i] = of(InstanceFields.read(type.fields().get(i), value), like, depth);
      exact = mix(exact, parts[i].exact);
      fine = mix(fine, parts[i].fine);
      coarse = mix(coarse, parts[i].coarse);
    }
    boolean isId = parts.length == 1 && parts[0].tag == NUMBER_OR_TEXT;
    return isId
        ? leaf(value, NUMBER_OR_TEXT, exact, exact)
        : new Shape(value, tag, exact, fine, coarse, parts);
  }

  private static Shape ofElements(Object value, ValueType type, Shape[] earlier, int depth) {
    var all = new ArrayList<Shape>();
    for (var element : type.parts(value)) {
      all.add(of(element, likeliest(element, earlier, all.size()), depth));
    }
    if (type.ignoresOrder() && !type.isSorted()) {
      all.sort(BY_KEY); // the order of a hash table may differ between JVMs
    }
    long exact = COLLECTION;
    long fine = COLLECTION;
    long[] kinds = new long[all.size()];
    for (int i = 0; i < kinds.length; i++) {
      var part = all.get(i);
      exact = type.ignoresOrder() ? exact + mix(0, part.exact) : mix(exact, part.exact);
      fine = type.ignoresOrder() ? fine + mix(0, part.fine) : mix(fine, part.fine);
      kinds[i] = part.coarse;
    }
    long tag = all.isEmpty() ? EMPTY : COLLECTION;
    return new Shape(value, tag, exact, fine, tag + hashOfSet(kinds), all.toArray(NO_PARTS));
  }

  /// Returns the earlier shape of the same element, or else the one that had its position.
  @SuppressWarnings("ReferenceEquality")
  private static @Nullable Shape likeliest(@Nullable Object element, Shape[] earlier, int index) {
    for (int i = index; i < Math.min(index + 2, earlier.length); i++) {
      if (earlier[i].value == element) {
        return earlier[i];
      }
    }
    if (index > 0 && index <= earlier.length && earlier[index - 1].value == element) {
      return earlier[index - 1];
    }
    return index < earlier.length ? earlier[index] : null;
  }

  /// Returns a hash that ignores the order and the repetitions of some hashes, which it sorts.
  public static long hashOfSet(long[] hashes) {
    Arrays.sort(hashes);
    long sum = 0;
    for (int i = 0; i < hashes.length; i++) {
      sum += hashes[i] == 0 || (i > 0 && hashes[i] == hashes[i - 1]) ? 0 : mix(0, hashes[i]);
    }
    return sum;
  }

  /// Returns a hash of which fields differ in a later value, and how. It stands in for the branches
  /// that the code has taken.
  public long changeTo(Shape later) {
    return changeTo(later, /* path= */ 0);
  }

  private long changeTo(Shape later, long path) {
    if (exact == later.exact) {
      return 0;
    } else if (tag != later.tag || parts.length != later.parts.length || parts.length == 0) {
      return mix(mix(mix(path, tag), later.tag), Integer.compare(parts.length, later.parts.length));
    }
    long[] changes = new long[parts.length];
    Arrays.setAll(
        changes, i -> parts[i].changeTo(later.parts[i], mix(path, tag == COLLECTION ? 0 : i)));
    return hashOfSet(changes);
  }
}
