package tern.engine.moves;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import tern.engine.reflect.Container;
import tern.engine.reflect.Details;
import tern.engine.reflect.HashMixer;
import tern.engine.reflect.Immutability;
import tern.engine.reflect.StructuralHash;
import tern.engine.reflect.Structure;
import tern.engine.store.PairTable;
import tern.engine.store.SequenceTable;
import tern.engine.store.SlowPath;
import tern.engine.system.Unreadable;

/// Reads a user's value in one pass, and gives it a code. A record or a container is stored as the
/// ids of its parts, so its own `hashCode` and `equals` are not called. Thread-safe.
///
/// A code holds an [#id], which equal values share; a [#form], which is a hash of their [Details];
/// and the flags [#MODIFIABLE] and [#IGNORED_FIELD].
final class ValueCodes {
  /// The flag of a value with a part that may be modifiable.
  static final long MODIFIABLE = 1L << 32;

  /// The flag of a value with a field that `equals` ignores.
  static final long IGNORED_FIELD = 1L << 33;

  private static final long FLAGS = MODIFIABLE | IGNORED_FIELD;
  private static final int FORM_SHIFT = 34;
  private static final int RECENT = 1 << 10;
  private static final int SMALL_ID = 1 << 14;
  private static final int CLASSES = 1 << 8;

  // An id is 0 for null, positive for a sequence of parts, and negative for any other value.
  private static final int SMALL_NUMBERS = 1 << 10;

  /// Whether distinguishable values get different ids.
  private final boolean separates;

  private final SequenceTable sequences = new SequenceTable();
  private final PairTable entries = new PairTable();

  /// The ids of the values that are compared by their own `equals`.
  private final Map<Object, Integer> atoms = new ConcurrentHashMap<>();

  private final AtomicInteger nextAtom = new AtomicInteger(-1 - SMALL_NUMBERS);

  /// The codes of constant inner parts, by identity, as a successor shares most with its parent.
  private final @Nullable Recent[] recent = new Recent[RECENT];

  /// A direct-mapped cache, which is faster than a `ClassValue`.
  private final @Nullable Structure[] structures = new Structure[CLASSES];

  private record Recent(Object value, long code) {}

  ValueCodes(boolean separates) {
    this.separates = separates;
  }

  static int id(long code) {
    return (int) code;
  }

  static int form(long code) {
    return (int) (code >>> FORM_SHIFT);
  }

  private static long code(int id, long flags, long form) {
    return Integer.toUnsignedLong(id) | flags | (form >>> FORM_SHIFT << FORM_SHIFT);
  }

  long of(Object value) {
    try {
      return read(value, structure(value));
    } catch (StackOverflowError _) {
      throw Unreadable.tooDeep("a " + value.getClass().getName());
    }
  }

  private Structure structure(Object value) {
    int slot = value.getClass().hashCode() & (CLASSES - 1);
    var known = structures[slot];
    if (known == null || known.type() != value.getClass()) {
      known = Structure.of(value);
      structures[slot] = known;
    }
    return known;
  }

  @SuppressWarnings("ReferenceEquality") // the cache recognises an object
  private long ofPart(@Nullable Object value) {
    if (value instanceof Integer number && number >= 0 && number < SMALL_NUMBERS) {
      return Integer.toUnsignedLong(-1 - number);
    } else if (value == null) {
      return 0;
    } else if (value instanceof String || value instanceof Integer || value instanceof Long) {
      return Integer.toUnsignedLong(atom(value));
    }
    int slot = System.identityHashCode(value) & (RECENT - 1);
    var known = recent[slot];
    if (known != null && known.value == value) {
      return known.code;
    }
    return SlowPath.call(() -> readPart(value, slot));
  }

  private long readPart(Object value, int slot) {
    long code = read(value, structure(value));
    if ((code & MODIFIABLE) == 0) {
      recent[slot] = new Recent(value, code);
    }
    return code;
  }

  private int atom(Object value) {
    var known = atoms.get(value);
    return known != null ? known : atoms.computeIfAbsent(value, it -> nextAtom.getAndDecrement());
  }

  /// Returns an id for the ids of a key and its value. Most pairs fit into one number.
  private int entryId(int key, int value) {
    boolean fits = key == (short) key && value >= -SMALL_ID && value < SMALL_ID;
    return fits
        ? ((value + SMALL_ID) << Short.SIZE) | Short.toUnsignedInt((short) key)
        : -entries.intern(key, value);
  }

  private long read(Object value, Structure structure) {
    if (structure.kind() == Structure.Kind.SIMPLE) {
      return Integer.toUnsignedLong(atom(value));
    }
    try {
      return structure.kind() == Structure.Kind.OTHER
          ? readOther(value, structure.container())
          : readParts(value, structure);
    } catch (RuntimeException e) {
      throw Unreadable.failed(value, e);
    }
  }

  private long readParts(Object value, Structure structure) {
    var parts = new Parts(structure);
    var container = structure.container();
    if (container == null) {
      for (var field : structure.fields()) {
        parts.add(ofPart(field.read(value)));
      }
    } else if (container.equality() == Container.Equality.MAP) {
      container.forEachEntry(value, parts::addEntry);
    } else {
      container.parts(value).forEach(parts::addElement);
    }
    return parts.finish(value);
  }

  /// Reads a value whose fields may hold anything. The user's own container gets the id of an equal
  /// one of the JDK.
  private long readOther(Object value, @Nullable Container container) {
    int id =
        container != null && container.obeysEquality(value)
            ? id(of(container.copy(value)))
            : atom(value);
    long flags = Immutability.isConstant(value) ? 0 : MODIFIABLE;
    var details = Details.of(value);
    long form = 0;
    for (var it : details) {
      form += HashMixer.mix(it.field().hashCode(), StructuralHash.hash(it.content()));
      flags |= it.isIgnored() ? IGNORED_FIELD : 0;
    }
    return code(separates && form != 0 ? atom(new Detailed(id, details)) : id, flags, form);
  }

  private record Detailed(int id, Object details) {}

  /// The ids of one value's parts, after that of its family of classes.
  private final class Parts {
    private static final int FIRST = SequenceTable.START + 1;

    /// The number of ids that may follow those of the parts.
    private static final int TRAILER = 2;

    private static final int FEW = 64;

    private final Structure structure;
    private int[] ids = new int[24];
    private int end = FIRST;
    private long flags;
    private long innerForms;
    private long order;

    Parts(Structure structure) {
      this.structure = structure;
      this.flags = structure.keepsParts() ? 0 : MODIFIABLE;
    }

    void addElement(@Nullable Object element) {
      add(ofPart(element));
    }

    void addEntry(@Nullable Object key, @Nullable Object value) {
      long a = ofPart(key);
      long b = ofPart(value);
      long form = (form(a) | form(b)) == 0 ? 0 : HashMixer.mix(HashMixer.mix(0, form(a)), form(b));
      add(code(entryId(id(a), id(b)), (a | b) & FLAGS, form));
    }

    void add(long code) {
      if (end + TRAILER >= ids.length) {
        ids = Arrays.copyOf(ids, 2 * end);
      }
      int id = id(code);
      flags |= code & FLAGS;
      order = HashMixer.mix(order, id);
      if (form(code) != 0) {
        innerForms +=
            HashMixer.mix(HashMixer.mix(0, structure.isUnordered() ? id : end), form(code));
      }
      ids[end++] = id;
    }

    /// Sorts by insertion if there are few ids, which the JIT compiler takes less time to compile.
    private void sort() {
      if (end > FEW) {
        Arrays.sort(ids, FIRST, end);
      }
      for (int i = FIRST + 1; i < end; i++) {
        int id = ids[i];
        int at = i;
        for (; at > FIRST && ids[at - 1] > id; at--) {
          ids[at] = ids[at - 1];
        }
        ids[at] = id;
      }
    }

    long finish(Object value) {
      boolean hasOrder = structure.showsOrder() && (end > FIRST + 1 || structure.hasOwnEquals());
      var settings = structure.settings(value);
      long form =
          innerForms
              + (hasOrder ? order : 0)
              + (settings == null ? 0 : HashMixer.mix(1, settings.hashCode()));
      if (structure.hasOwnEquals() && !separates) {
        return code(atom(value), flags, form);
      }
      if (structure.isUnordered() && !(separates && hasOrder)) {
        sort();
      }
      ids[FIRST - 1] = separates && hasOrder ? ~structure.family() : structure.family();
      if (separates) {
        ids[end++] = settings == null ? 0 : atom(settings);
        ids[end++] = structure.hasOwnEquals() ? atom(value) : 0;
      }
      return code(sequences.intern(ids, end) + 1, flags, form);
    }
  }

  /// Returns the heap usage in bytes, excluding the user's values.
  long bytes() {
    return sequences.bytes() + entries.bytes() + atoms.size() * Interner.ENTRY_BYTES;
  }
}
