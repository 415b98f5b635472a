package tern.engine.reflect;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.reflect.ValueType.Kind;

/// Collects the details of a user's value that its `equals` may overlook: the order and the
/// settings of each [Container], and the class and fields of each object with a hand-written
/// `equals`. Equal values with different details are *distinguishable*. Some containers have [no
/// order of their own][Container#hasOwnOrder].
public final class Details {
  private static final ClassValue<Layout> LAYOUTS = PerClass.of(Layout::of);

  private final List<Detail> found = new ArrayList<>(0);

  /// Whether the order of a [hash collection][Container#isHashed] counts.
  private final boolean readsHashOrder;

  /// The number of objects of ordinary classes that have been read.
  private int objectsRead;

  /// One detail.
  ///
  /// @param field the name of the nearest field around it, or [#NO_FIELD]
  /// @param isIgnored whether it is the value of a field that `equals` does not read
  /// @param content the order, class, comparator or value, nested in the places that lead to it
  public record Detail(String field, boolean isIgnored, @Nullable Object content) {
    /// The `field` of a detail that is in none of a user's fields.
    public static final String NO_FIELD = "";
  }

  /// The places in the instances of a class that may hold details.
  ///
  /// @param fields all fields and captured variables, except a hash that is computed lazily
  /// @param ignored those of them that `equals` does not read, except a hash
  @SuppressWarnings("ArrayRecordComponent") // layouts are never compared
  private record Layout(
      ValueType type,
      Immutability immutability,
      FieldReader[] fields,
      List<Field> ignored,
      boolean hasOwnEquals) {
    static Layout of(Class<?> owner) {
      var type = ValueType.ofClass(owner);
      var container = type.container();
      boolean ofLibrary = container != null && container.isTrusted();
      var fields = ofLibrary ? List.<Field>of() : InstanceFields.withCaptured(owner);
      var compared = ComparedFields.of(owner, fields);
      var ignored =
          fields.stream().filter(it -> !compared.contains(it) && !InstanceFields.isCachedHash(it));
      boolean hasOwnEquals =
          !type.comparesFields()
              && (type.kind() == Kind.OBJECT || type.kind() == Kind.RECORD)
              && ComparedFields.isHandWritten(owner);
      return new Layout(
          type,
          Immutability.ofClass(owner),
          FieldReader.of(fields.stream()),
          ignored.toList(),
          hasOwnEquals);
    }

    /// Whether the class has fields that can be read, but no `equals` to compare them.
    boolean hasOnlyFields() {
      return type.byIdentity() && type.kind() == Kind.OBJECT && fields.length > 0;
    }
  }

  private Details(boolean readsHashOrder) {
    this.readsHashOrder = readsHashOrder;
  }

  /// Returns the details of a value. Most values have none.
  public static Set<Detail> of(@Nullable Object value) {
    return new Details(/* readsHashOrder= */ true).collect(value);
  }

  /// Returns the details on which a protocol may rely: all but the order of a hash collection.
  public static Set<Detail> promised(Object value) {
    return new Details(/* readsHashOrder= */ false).collect(value);
  }

  private Set<Detail> collect(@Nullable Object value) {
    read(value, Detail.NO_FIELD, /* isCompared= */ true);
    return found.isEmpty() ? Set.of() : Set.copyOf(found);
  }

  /// Returns a key for a value, by which distinguishable values are not equal.
  public static Object key(Object value) {
    return List.of(value, of(value));
  }

  /// Whether two values are equal, and are not distinguishable.
  @SuppressWarnings("ReferenceEquality") // a shortcut
  public static boolean areSame(Object a, Object b) {
    return a == b
        || (a.equals(b)
            && (haveSameComponents(a, b) || (a.hashCode() == b.hashCode() && of(a).equals(of(b)))));
  }

  /// Whether two records consist of the very same objects, as after a step that changes nothing.
  @SuppressWarnings("ReferenceEquality") // a shortcut
  private static boolean haveSameComponents(Object a, Object b) {
    if (a.getClass() != b.getClass() || !ValueType.of(a).isPlainRecord()) {
      return false;
    }
    for (var field : ValueType.of(a).fields()) {
      if (InstanceFields.read(field, a) != InstanceFields.read(field, b)) {
        return false;
      }
    }
    return true;
  }

  /// Whether a hash table would take two values for one. `equals` alone would not do, as that of a
  /// sorted set compares the elements with its comparator.
  public static boolean areEqual(Object a, Object b) {
    return a.equals(b) && a.hashCode() == b.hashCode();
  }

  /// Like [Stream#distinct], but keeps values that are equal but distinguishable.
  ///
  /// @param progress runs before each value is read
  public static <T> List<T> distinct(Stream<T> values, Runnable progress) {
    var all = values.peek(_ -> progress.run()).toList();
    var unequal = all.size() < 2 ? all : all.stream().peek(_ -> progress.run()).distinct().toList();
    var keys = new HashSet<>();
    return unequal.size() == all.size()
        ? all
        : all.stream().peek(_ -> progress.run()).filter(it -> keys.add(key(it))).toList();
  }

  /// Adds the details of a part of the value.
  ///
  /// @param isCompared whether `equals` is known to compare the part
  private void read(@Nullable Object value, String field, boolean isCompared) {
    if (value == null || ValueType.isAtom(value)) {
      return;
    }
    var layout = LAYOUTS.get(value.getClass());
    var type = layout.type;
    var container = type.container();
    if (container != null) {
      readContainer(value, container, field, isCompared);
    } else if (type.kind() == Kind.ARRAY) {
      readByIndex(elements(value), field, isCompared);
    }
    if (layout.hasOwnEquals) { // it may accept an instance of another class
      found.add(new Detail(field, /* isIgnored= */ false, value.getClass()));
    }
    if (type.comparesFields()) {
      readComponents(value, layout.immutability, field, isCompared);
    } else if (layout.fields.length > 0 && objectsRead++ < InstanceFields.MAX_OBJECTS) {
      readFields(value, layout, field, isCompared);
    }
  }

  /// Reads those components of a plain record whose declared types allow a detail.
  private void readComponents(Object value, Immutability type, String outer, boolean isCompared) {
    for (var it : type.shallowFields) {
      var container = it.read(value);
      if (container != null && !Immutability.isCommonContainer(container)) {
        readAt(it, container, it.name(outer), isCompared);
      }
    }
    for (var it : type.deepFields) {
      readAt(it, it.read(value), it.name(outer), isCompared);
    }
  }

  /// Reads the fields of an object that is not a plain record. The value of each field of a user's
  /// class is itself a detail.
  ///
  /// @param outer the name of the nearest field around the object
  private void readFields(Object value, Layout layout, String outer, boolean isCompared) {
    for (var it : layout.fields) {
      var part = it.read(value);
      if (part == null && it.field().getType() == String.class) {
        part = afterPrinting(value, it); // it may be a cache of toString()
      }
      boolean isRead = layout.type.fields().contains(it.field());
      if (it.isOfUser() && !isDescribedByItsFields(part)) {
        found.add(new Detail(it.name(), layout.ignored.contains(it.field()), arraysAsLists(part)));
      }
      boolean isAtom = part != null && ValueType.isAtom(part);
      boolean isContent = !isAtom && isRead;
      if (isContent || isCompared) { // a chain of ignored fields may hold the whole history
        readAt(it, part, it.name(outer), isContent && isCompared);
      }
    }
  }

  /// Whether a value is an object without `equals`, for which only its own fields can stand.
  private static boolean isDescribedByItsFields(@Nullable Object value) {
    return value != null
        && !ValueType.isAtom(value)
        && LAYOUTS.get(value.getClass()).hasOnlyFields();
  }

  /// Reads a field that may cache the object's text, after filling that cache. The result is then
  /// the same whether or not the object had been printed.
  private static @Nullable Object afterPrinting(Object value, FieldReader field) {
    try {
      if (!Modifier.isFinal(field.field().getModifiers())) {
        var _ = value.toString();
      }
    } catch (RuntimeException ignored) {
      // Then nothing is cached.
    }
    return field.read(value);
  }

  private void readContainer(Object value, Container container, String field, boolean isCompared) {
    var settings = container.settings(value);
    if (settings != null) {
      found.add(new Detail(field, /* isIgnored= */ false, settings));
    }
    var order = new ArrayList<@Nullable Object>();
    switch (container.equality()) {
      case MAP ->
          container.forEachEntry(
              value,
              (key, it) -> {
                order.add(key);
                readAt(key, key, field, isCompared);
                readAt(key, it, field, isCompared);
              });
      case SET -> {
        container.parts(value).forEach(order::add);
        order.forEach(it -> readAt(it, it, field, isCompared));
      }
      case SEQUENCE, OWN -> {
        container.parts(value).forEach(order::add);
        readByIndex(order, field, isCompared);
      }
    }
    if (container.hasOwnOrder()
        && order.size() > (container.equality() == Container.Equality.OWN ? 0 : 1)
        && (readsHashOrder || !container.isHashed(value))) {
      found.add(new Detail(field, /* isIgnored= */ false, order));
    }
  }

  private void readByIndex(Iterable<?> elements, String field, boolean isCompared) {
    int index = 0;
    for (var element : elements) {
      readAt(index++, element, field, isCompared);
    }
  }

  /// Reads a part, and records its place in each of its details.
  private void readAt(
      @Nullable Object place, @Nullable Object part, String field, boolean isCompared) {
    int first = found.size();
    read(part, field, isCompared);
    for (int i = first; i < found.size(); i++) {
      var it = found.get(i);
      found.set(i, new Detail(it.field, it.isIgnored, Arrays.asList(place, it.content)));
    }
  }

  /// Returns a value, or a list in place of an array, which `equals` compares by identity.
  private static @Nullable Object arraysAsLists(@Nullable Object value) {
    return value != null && value.getClass().isArray() ? elements(value) : value;
  }

  private static List<?> elements(Object array) {
    return ValueType.elements(array).stream().map(Details::arraysAsLists).toList();
  }
}
