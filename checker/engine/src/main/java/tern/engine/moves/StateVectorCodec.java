package tern.engine.moves;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.InvalidProtocolException;
import tern.engine.reflect.FieldReader;
import tern.engine.reflect.Immutability;
import tern.engine.reflect.InstanceFields;
import tern.engine.reflect.RecordType;
import tern.engine.reflect.ValueType;
import tern.engine.store.SlowPath;
import tern.engine.system.CurrentViolations;
import tern.engine.system.MergedValues;

/// Converts the states of a state machine to vectors and back. Each component of the state's record
/// has a place in the vector, and each of its distinct values is stored once. The first initial
/// state determines the places. Thread-safe.
///
/// A state is split only if its record's constructor builds the same state from the stored
/// components, and none has a field that `equals` ignores. Any other state is stored whole, in the
/// first place.
public final class StateVectorCodec<N> {
  /// The limits up to which records inside the state's record are split too.
  private static final int MAX_NESTED_PLACES = 32;

  private static final int MAX_NESTED_DEPTH = 3;

  /// The id in a place that a state does not use.
  private static final int UNUSED = 0;

  /// The place that holds a state which is stored whole.
  private static final int FIRST_PLACE = 0;

  /// The place that a vector has even if one would do; see [#places].
  private static final int PADDING_PLACE = 1;

  /// The values that stand in for a part. They are returned in place of the part, so that encoding
  /// a state allocates no result objects.
  private enum Mark {
    /// The stored form of a component that is null.
    NULL,
    /// The placeholder for a part that is not known.
    UNKNOWN,
    /// The result for a part that prevents its state from being split.
    UNSPLITTABLE
  }

  /// The stored form of a state that is not split.
  private record Whole(Object state) {}

  /// A part of the state: the state itself, a record in it, or a component that is not split.
  private sealed interface Part {}

  /// A part with a place of its own.
  ///
  /// @param index the part's position among the [Known] ones
  /// @param mustBeConstant whether a constructor receives the part, and might change it
  private record Leaf(int index, int place, boolean mustBeConstant) implements Part {}

  /// A record that is split.
  ///
  /// @param index the part's position among the [Known] ones
  /// @param needsRebuilding whether each state must be built to see that it is the same, because
  ///   this record's constructor or an outer one runs code
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  private record Split(
      int index,
      Constructor<?> constructor,
      FieldReader[] fields,
      Part[] parts,
      boolean needsRebuilding)
      implements Part {}

  /// The values of each place.
  public final List<Interner<Object>> values = new ArrayList<>();

  private final @Nullable MergedValues mergedValues;
  private final Part root;
  private int partCount;

  /// Creates a codec. Without `mergedValues`, it keeps distinguishable values apart.
  StateVectorCodec(N initial, @Nullable MergedValues mergedValues) {
    this.mergedValues = mergedValues;
    root = layOut(initial, "the state", /* depth= */ 0, /* mustBeConstant= */ false);
  }

  /// Divides a part of the initial state into leaves, and gives each leaf a place.
  ///
  /// @param name the part's name in warnings
  private Part layOut(@Nullable Object value, String name, int depth, boolean mustBeConstant) {
    if (value == null || !ValueType.of(value).isPlainRecord()) {
      return newLeaf(name, mustBeConstant);
    }
    var type = value.getClass();
    var fields = ValueType.of(value).fields();
    boolean fits = depth < MAX_NESTED_DEPTH && values.size() + fields.size() <= MAX_NESTED_PLACES;
    if (fields.isEmpty() || (depth > 0 && !fits)) {
      return newLeaf(name, mustBeConstant);
    }
    boolean runsCode = mustBeConstant || !RecordType.of(type).constructorOnlyAssigns();
    var ordered = new ArrayList<Field>();
    var inner = new ArrayList<Part>();
    try {
      for (var component : RecordType.of(type).names()) {
        var field = type.getDeclaredField(component);
        field.setAccessible(true);
        ordered.add(field);
        // The class of any other component is likely to differ from state to state.
        boolean mayBeSplit =
            field.getType().isRecord() || field.getGenericType() instanceof TypeVariable;
        var part = mayBeSplit ? InstanceFields.read(field, value) : null;
        inner.add(layOut(part, FieldReader.of(field).name(name), depth + 1, runsCode));
      }
      return new Split(
          partCount++,
          RecordType.of(type).constructor(),
          ordered.stream().map(FieldReader::of).toArray(FieldReader[]::new),
          inner.toArray(Part[]::new),
          runsCode);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type + " is not a well-formed record", e);
    }
  }

  private Leaf newLeaf(String name, boolean mustBeConstant) {
    values.add(Interner.ofUser("a state", name, mergedValues));
    return new Leaf(partCount++, values.size() - 1, mustBeConstant);
  }

  /// Returns the length of a vector. A `VectorTree` needs at least two places.
  int places() {
    return Math.max(2, values.size());
  }

  /// The parts of the state that one thread has read last, so that [#write] can skip those that a
  /// successor shares.
  static final class Known {
    private final @Nullable Object[] parts;

    /// Whether that state has a modifiable part.
    boolean isModifiable;

    /// Whether a state that was written since this was last cleared has another such part.
    boolean wroteModifiable;

    private Known(int count) {
      parts = new Object[count];
      Arrays.fill(parts, Mark.UNKNOWN);
    }
  }

  /// Returns a place for the parts of one state, which holds none yet.
  public Known noParts() {
    return new Known(partCount);
  }

  /// Decodes a vector.
  ///
  /// @param known receives the state's parts
  @SuppressWarnings("unchecked")
  N read(int[] cells, Known known) {
    known.isModifiable = isModifiable(FIRST_PLACE, cells);
    if (values.getFirst().stored(cells[FIRST_PLACE]) instanceof Whole(var state)) {
      Arrays.fill(known.parts, Mark.UNKNOWN);
      return (N) state;
    }
    return (N) Objects.requireNonNull(readPart(root, cells, known));
  }

  private @Nullable Object readPart(Part part, int[] cells, Known known) {
    if (part instanceof Leaf leaf) {
      known.isModifiable |= isModifiable(leaf.place, cells);
      known.parts[leaf.index] = leafValue(leaf, cells[leaf.place]);
      return known.parts[leaf.index];
    }
    var split = (Split) part;
    @Nullable Object[] components = new Object[split.parts.length];
    for (int i = 0; i < components.length; i++) {
      components[i] = readPart(split.parts[i], cells, known);
    }
    known.parts[split.index] = build(split, components);
    if (known.parts[split.index] == Mark.UNSPLITTABLE) {
      throw new InvalidProtocolException(
          "the constructor of %s has different results for equal arguments"
              .formatted(split.constructor.getDeclaringClass().getSimpleName()),
          "keep it pure");
    }
    return known.parts[split.index];
  }

  private boolean isModifiable(int place, int[] cells) {
    return (values.get(place).upperCode(cells[place]) & ValueCodes.MODIFIABLE) != 0;
  }

  private int intern(int place, Object value, Known known) {
    long code = values.get(place).internCoded(value);
    known.wroteModifiable |= (code & ValueCodes.MODIFIABLE) != 0;
    return ValueCodes.id(code);
  }

  private @Nullable Object leafValue(Leaf leaf, int id) {
    var value = values.get(leaf.place).stored(id);
    return value == Mark.NULL ? null : value;
  }

  /// Encodes a state, without looking at the parts that it shares with another.
  ///
  /// @param cells the vector of the other state, which is overwritten
  /// @param known the parts of the other state, from [#read] or [#noParts]
  public void write(Object state, int[] cells, Known known) {
    write(state, cells, known, /* copies= */ null);
  }

  /// Encodes a state whose collections may come from `copies`.
  void write(Object state, int[] cells, Known known, @Nullable CopyCache copies) {
    if (!(root instanceof Split split)) {
      cells[FIRST_PLACE] = intern(FIRST_PLACE, state, known);
      cells[PADDING_PLACE] = UNUSED;
    } else if (writeSplit(split, state, cells, known, copies) == Mark.UNSPLITTABLE) {
      Arrays.fill(cells, 0, places(), UNUSED);
      cells[FIRST_PLACE] = intern(FIRST_PLACE, new Whole(state), known);
    } else if (values.size() == 1) {
      cells[PADDING_PLACE] = UNUSED;
    }
  }

  /// Encodes a record. Returns `UNSPLITTABLE` if the state must be stored whole. Otherwise returns
  /// the record, rebuilt from its stored components if it [needs that][Split#needsRebuilding].
  @SuppressWarnings("ReferenceEquality") // a step leaves most parts alone
  private @Nullable Object writeSplit(
      Split split, @Nullable Object value, int[] cells, Known known, @Nullable CopyCache copies) {
    if (value == known.parts[split.index]) {
      return value;
    }
    if (value == null || value.getClass() != split.constructor.getDeclaringClass()) {
      return Mark.UNSPLITTABLE;
    }
    @Nullable Object[] components = new Object[split.needsRebuilding ? split.parts.length : 0];
    for (int i = 0; i < split.parts.length; i++) {
      var part = split.fields[i].read(value);
      Object written;
      if (split.parts[i] instanceof Leaf leaf) {
        written =
            part == known.parts[leaf.index] ? part : writeCopy(leaf, part, cells, known, copies);
      } else {
        written = writeSplit((Split) split.parts[i], part, cells, known, copies);
      }
      if (written == Mark.UNSPLITTABLE) {
        return Mark.UNSPLITTABLE;
      }
      if (split.needsRebuilding) {
        components[i] = written;
      }
    }
    return split.needsRebuilding ? build(split, components) : value;
  }

  /// Like [#writeLeaf], but does not read a copy whose id is known.
  private @Nullable Object writeCopy(
      Leaf leaf, @Nullable Object value, int[] cells, Known known, @Nullable CopyCache copies) {
    var copy = copies == null ? null : copies.find(value);
    if (copy != null && copy.place == leaf.place) {
      cells[leaf.place] = copy.id;
      return leaf.mustBeConstant ? leafValue(leaf, copy.id) : value;
    }
    var stored =
        SlowPath.<@Nullable Object, RuntimeException>call(
            () -> writeLeaf(leaf, value, cells, known));
    if (copy != null && copy.isReused && keepsId(value, stored)) {
      copy.place = leaf.place;
      copy.id = cells[leaf.place];
    }
    return stored;
  }

  /// Whether a value that has been encoded as `stored` will always get the same id, with no check.
  private static boolean keepsId(@Nullable Object value, @Nullable Object stored) {
    return stored != Mark.UNSPLITTABLE && Immutability.isConstant(value);
  }

  /// Writes the id of a leaf's value to `cells`. Returns the value for a constructor, or
  /// `UNSPLITTABLE`.
  private @Nullable Object writeLeaf(Leaf leaf, @Nullable Object value, int[] cells, Known known) {
    int id = intern(leaf.place, value == null ? Mark.NULL : value, known);
    cells[leaf.place] = id;
    long forbidden = ValueCodes.IGNORED_FIELD | (leaf.mustBeConstant ? ValueCodes.MODIFIABLE : 0);
    boolean allowsSplit = (values.get(leaf.place).upperCode(id) & forbidden) == 0;
    return !allowsSplit ? Mark.UNSPLITTABLE : leaf.mustBeConstant ? leafValue(leaf, id) : value;
  }

  /// Returns the record with the given components, or `UNSPLITTABLE` if its constructor refuses or
  /// alters them.
  private static Object build(Split split, @Nullable Object[] components) {
    Object built;
    try {
      built = split.constructor.newInstance(components);
    } catch (ReflectiveOperationException e) {
      CurrentViolations.requireViolation(Objects.requireNonNullElse(e.getCause(), e));
      return Mark.UNSPLITTABLE;
    }
    for (int i = 0; i < components.length; i++) {
      if (!Objects.equals(components[i], split.fields[i].read(built))) {
        return Mark.UNSPLITTABLE;
      }
    }
    return built;
  }
}
