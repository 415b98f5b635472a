package tern.engine.reflect;

import static java.util.stream.Collectors.toMap;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Spliterator;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The table of containers: for a class, how to list the parts of an instance, and what else an
/// instance holds. Everything that reads a user's values uses it. The engine depends only on the
/// JDK, so the table has the names of other libraries' public types.
public final class Container {
  /// The rows, of which the first that names a supertype of a class applies.
  private static final List<Row> TABLE =
      List.of(
          new Row("java.util.IdentityHashMap", Equality.OWN, Container::ofMap),
          new Row("java.util.Map", Equality.MAP, Container::ofMap),
          new Row("java.util.Set", Equality.SET, Container::ofIterable),
          new Row("java.util.List", Equality.SEQUENCE, Container::ofIterable),
          new Row("java.util.Collection", Equality.OWN, Container::ofIterable),
          new Row("java.util.Optional", Equality.SEQUENCE, Container::ofOptional),
          new Row("java.util.Map$Entry", Equality.OWN, getters("getKey", "getValue")),
          new Row("io.vavr.collection.Map", Equality.MAP, Container::ofIterable),
          new Row("io.vavr.collection.Set", Equality.SET, Container::ofIterable),
          new Row("io.vavr.collection.Seq", Equality.SEQUENCE, Container::ofIterable),
          new Row("io.vavr.collection.Traversable", Equality.OWN, Container::ofIterable),
          new Row("com.google.common.collect.Multimap", Equality.OWN, view("entries")),
          new Row("com.google.common.collect.Table", Equality.OWN, view("cellSet")),
          new Row(
              "com.google.common.collect.Table$Cell",
              Equality.OWN,
              getters("getRowKey", "getColumnKey", "getValue")),
          new Row("com.google.common.collect.RangeSet", Equality.OWN, view("asRanges")),
          new Row("com.google.common.collect.RangeMap", Equality.OWN, view("asMapOfRanges")),
          new Row("scala.collection.Iterable", Equality.OWN, Container::ofScala),
          new Row("com.google.protobuf.MessageLite", Equality.OWN, Container::ofMessage));

  /// Matches the types of the libraries whose containers hold only what their public methods show.
  private static final Pattern TRUSTED =
      Pattern.compile(
          "(java|io\\.vavr|com\\.google\\.(common|protobuf)|scala|kotlin\\.collections)\\..*");

  /// Matches the types whose instances always keep the same parts.
  private static final Pattern IMMUTABLE =
      Pattern.compile(
          "java\\.util\\.(ImmutableCollections\\$.*|Optional|KeyValueHolder)"
              + "|io\\.vavr\\.collection\\..*"
              + "|com\\.google\\.common\\.collect\\..*Immutable.*"
              + "|scala\\.collection\\.immutable\\..*"
              + "|kotlin\\.collections\\.Empty.*"
              + "|com\\.google\\.protobuf\\.MessageLite");

  /// Matches the libraries' hash collections, and the classes inside them.
  private static final Pattern HASHED =
      Pattern.compile(
          ".*\\.(Concurrent|Identity|Weak)?Hash(Set|Map|table|Multi\\w+|BasedTable)(\\$.*)?"
              + "|java\\.util\\.Properties"
              + "|com\\.google\\.common\\.collect\\.ArrayListMultimap"
              + "|scala\\.collection\\.immutable\\.(Set|Map)\\$.*");

  private static final ClassValue<Boolean> IS_HASHED =
      PerClass.of(type -> HASHED.matcher(type.getName()).matches());

  /// Matches the sequences that compute their elements on demand, and so may be endless.
  private static final Pattern LAZY =
      Pattern.compile(
          "(io\\.vavr\\.collection|scala\\.collection\\.immutable)\\.(Stream|LazyList).*");

  /// The public methods that return what decides the order, or the result of a change.
  private static final List<String> SETTINGS =
      List.of("comparator", "keyComparator", "valueComparator", "ordering", "getContainerType");

  private static final ClassValue<Boolean> IS_STATELESS =
      PerClass.of(type ->
          Stream.of(type.getDeclaredFields()).allMatch(it -> Modifier.isStatic(it.getModifiers())));

  /// The way in which two containers of one [#family] are compared.
  public enum Equality {
    /// By their parts, in order.
    SEQUENCE,
    /// By their parts, in any order.
    SET,
    /// By their keys and values, in any order.
    MAP,
    /// In a way that only their `equals` knows.
    OWN
  }

  /// A kind of container.
  ///
  /// @param lister given the supertype, returns the function that lists the parts of an instance
  private record Row(
      String supertype,
      Equality equality,
      Function<Class<?>, Function<Object, Iterable<?>>> lister) {}

  private final Class<?> family;
  private final Equality equality;
  private final Function<Object, Iterable<?>> lister;
  private final boolean isTrusted;
  private final boolean isImmutable;
  private final boolean isLazy;
  private final boolean hasNoOwnOrder;

  /// Whether the class is one of the JDK's views, which hide the comparator of their set.
  private final boolean isView;

  /// Whether containers of different classes may be equal, and yet act differently on a change.
  private final boolean classMatters;

  private final List<Method> settings;

  /// The method `forEach` of a map that is not the JDK's, or else null.
  private final @Nullable Method forEachEntry;

  private Container(Class<?> type, Class<?> family, Row row) {
    var name = type.getName();
    boolean isJdkFamily = row.supertype.startsWith("java.");
    this.family = family;
    this.equality = row.equality;
    this.lister = row.lister.apply(family);
    boolean isCanonical = type == CanonicalSet.class || type == CanonicalMap.class;
    this.isTrusted = isCanonical || TRUSTED.matcher(isJdkFamily ? name : row.supertype).matches();
    this.isImmutable =
        isCanonical || Stream.of(name, row.supertype).anyMatch(IMMUTABLE.asMatchPredicate());
    this.isLazy = LAZY.matcher(name).matches();
    this.hasNoOwnOrder = isCanonical || name.startsWith("java.util.ImmutableCollections$");
    this.isView = name.startsWith("java.util.Collections$");
    this.classMatters = isVavr(family) && equality != Equality.SEQUENCE;
    this.settings = SETTINGS.stream().flatMap(it -> publicMethod(type, it).stream()).toList();
    this.forEachEntry =
        equality == Equality.MAP && !isJdkFamily
            ? publicMethod(family, "forEach", BiConsumer.class).orElseThrow()
            : null;
  }

  /// Returns the entry for a class, or null if it is no container.
  static @Nullable Container of(Class<?> type) {
    var supertypes = supertypes(type).distinct().toList();
    for (var row : TABLE) {
      for (var it : supertypes) {
        if (it.getName().equals(row.supertype)) {
          return new Container(type, it, row);
        }
      }
    }
    return null;
  }

  /// Returns a class and all its supertypes, some of them more than once.
  static Stream<Class<?>> supertypes(Class<?> type) {
    var direct =
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
    return Stream.concat(Stream.of(type), direct.flatMap(Container::supertypes));
  }

  private static boolean isVavr(Class<?> family) {
    return family.getName().startsWith("io.vavr.");
  }

  /// Returns the supertype whose implementations can be equal.
  public Class<?> family() {
    return family;
  }

  public Equality equality() {
    return equality;
  }

  /// Whether the class is a library's, and obeys its [#equality]. Any other may override `equals`,
  /// and its fields may hold more than its parts.
  public boolean isTrusted() {
    return isTrusted;
  }

  /// Whether an instance always keeps the same parts, although these may themselves change.
  public boolean isImmutable() {
    return isImmutable;
  }

  /// Whether equal instances may have different orders, which a search must test. The order of
  /// `Set.of` and `Map.of` differs between JVMs anyway, and that of `Copy` follows from the parts.
  public boolean hasOwnOrder() {
    return !hasNoOwnOrder && (equality != Equality.SEQUENCE || !isTrusted);
  }

  /// Whether an instance is a hash collection or a view of one, and so promises no order.
  boolean isHashed(Object container) {
    var source =
        isView && keys(container) instanceof Collection<?> it ? it.spliterator() : container;
    return isTrusted && IS_HASHED.get(source.getClass());
  }

  private static Object keys(Object container) {
    return container instanceof Map<?, ?> map ? map.keySet() : container;
  }

  /// Whether an instance computes its parts on demand, and so may be endless.
  public boolean isLazy() {
    return isLazy;
  }

  /// Returns the parts of an instance in its own order. Those of a map are pairs.
  public Iterable<?> parts(Object container) {
    return lister.apply(container);
  }

  /// Passes on each key and value of an instance whose equality is [Equality#MAP].
  public void forEachEntry(Object map, BiConsumer<@Nullable Object, @Nullable Object> action) {
    if (forEachEntry == null) {
      ((Map<?, ?>) map).forEach(action);
    } else {
      var _ = call(forEachEntry, map, action);
    }
  }

  /// Returns a collection of the JDK with the same parts in the same order.
  public Object copy(Object container) {
    if (equality == Equality.MAP) {
      var map = new LinkedHashMap<@Nullable Object, @Nullable Object>();
      forEachEntry(container, map::put);
      return map;
    }
    Collection<@Nullable Object> copy =
        equality == Equality.SET ? new LinkedHashSet<>() : new ArrayList<>();
    parts(container).forEach(copy::add);
    return copy;
  }

  /// Whether the [#equality] describes an instance. A subclass of `ArrayList` may ignore the order.
  public boolean obeysEquality(Object container) {
    return equality != Equality.OWN && (isTrusted || Details.areEqual(container, copy(container)));
  }

  /// Returns what an instance holds beside its parts, such as its comparator, or null for nothing.
  public @Nullable Object settings(Object container) {
    if (isView) {
      return keys(container) instanceof Collection<?> it
          ? identity(comparatorOf(it.spliterator()))
          : null;
    } else if (container instanceof Properties properties) {
      return defaultsOf(properties);
    }
    Object found = classMatters ? container.getClass() : null;
    for (var method : settings) {
      var more = identity(call(method, container));
      if (more != null) {
        found = found == null ? more : List.of(found, more);
      }
    }
    return found;
  }

  private static @Nullable Object defaultsOf(Properties properties) {
    var defaults = (Properties) properties.clone();
    defaults.clear();
    var names = defaults.stringPropertyNames();
    return names.isEmpty() ? null : names.stream().collect(toMap(it -> it, defaults::getProperty));
  }

  private static @Nullable Object comparatorOf(Spliterator<?> elements) {
    return elements.hasCharacteristics(Spliterator.SORTED) ? elements.getComparator() : null;
  }

  /// A comparator without fields may be a new object in each state, so its class stands for it.
  private static @Nullable Object identity(@Nullable Object setting) {
    return setting == null || setting instanceof Enum || !IS_STATELESS.get(setting.getClass())
        ? setting
        : setting.getClass();
  }

  // The ways to list the parts.

  private static Function<Object, Iterable<?>> ofIterable(Class<?> unused) {
    return it -> (Iterable<?>) it;
  }

  private static Function<Object, Iterable<?>> ofMap(Class<?> unused) {
    return it -> {
      var pairs = new ArrayList<List<?>>();
      ((Map<?, ?>) it).forEach((key, value) -> pairs.add(Arrays.asList(key, value)));
      return pairs;
    };
  }

  private static Function<Object, Iterable<?>> ofOptional(Class<?> unused) {
    return it -> ((Optional<?>) it).map(List::of).orElse(List.of());
  }

  /// Returns the lister that calls a method for each part.
  private static Function<Class<?>, Function<Object, Iterable<?>>> getters(String... names) {
    return family -> {
      var methods = Stream.of(names).map(it -> publicMethod(family, it).orElseThrow()).toList();
      return it -> methods.stream().map(method -> call(method, it)).toList();
    };
  }

  /// Returns the lister that calls a method, whose result is a collection or a map of the JDK.
  private static Function<Class<?>, Function<Object, Iterable<?>>> view(String name) {
    return family -> {
      var method = publicMethod(family, name).orElseThrow();
      return it -> {
        var view = Objects.requireNonNull(call(method, it));
        return view instanceof Map<?, ?> map ? map.entrySet() : (Iterable<?>) view;
      };
    };
  }

  private static Function<Object, Iterable<?>> ofScala(Class<?> family) {
    var iterator = publicMethod(family, "iterator").orElseThrow();
    var hasNext = publicMethod(iterator.getReturnType(), "hasNext").orElseThrow();
    var next = publicMethod(iterator.getReturnType(), "next").orElseThrow();
    return it -> {
      var parts = new ArrayList<@Nullable Object>();
      var rest = Objects.requireNonNull(call(iterator, it));
      while (Objects.equals(call(hasNext, rest), true)) {
        parts.add(call(next, rest));
      }
      return parts;
    };
  }

  /// The one part of a message of Protocol Buffers is its encoding, which has the order of its
  /// maps.
  private static Function<Object, Iterable<?>> ofMessage(Class<?> family) {
    var encode = publicMethod(family, "toByteArray").orElseThrow();
    return it -> List.of(new String((byte[]) call(encode, it), StandardCharsets.ISO_8859_1));
  }

  /// Returns a method that some accessible supertype declares.
  private static Optional<Method> publicMethod(Class<?> type, String name, Class<?>... parameters) {
    return supertypes(type)
        .distinct()
        .filter(it ->
            Modifier.isPublic(it.getModifiers()) && it.getModule().isExported(it.getPackageName()))
        .flatMap(it -> declaredMethod(it, name, parameters).stream())
        .findFirst();
  }

  private static Optional<Method> declaredMethod(
      Class<?> type, String name, Class<?>[] parameters) {
    try {
      return Optional.of(type.getDeclaredMethod(name, parameters))
          .filter(
              it -> (it.getModifiers() & (Modifier.PUBLIC | Modifier.STATIC)) == Modifier.PUBLIC);
    } catch (NoSuchMethodException ignored) {
      return Optional.empty();
    }
  }

  private static @Nullable Object call(Method method, Object receiver, Object... arguments) {
    try {
      return method.invoke(receiver, arguments);
    } catch (ReflectiveOperationException e) {
      switch (e.getCause()) {
        case RuntimeException thrown -> throw thrown;
        case Error thrown -> throw thrown;
        case null, default -> throw new IllegalStateException(method + " cannot be called", e);
      }
    }
  }
}
