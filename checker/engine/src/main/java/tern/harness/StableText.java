package tern.harness;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.Internal;
import tern.checker.engine.NodeSystem;
import tern.checker.engine.Outline;
import tern.checker.engine.StepTexts;
import tern.checker.engine.reflect.ComparedFields;

/// The texts of a protocol's values that guide the fuzzer. They are the same in every JVM: sets and
/// maps are sorted, and no hash code appears.
@Internal
public final class StableText<E> implements StepTexts<E> {
  private static final Pattern LINE_BREAK = Pattern.compile("\\R");

  /// The limit on nested objects whose fields are read. Unlike records, they may form a cycle.
  private static final int DEPTH = 4;

  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return ComparedFields.of(type, fields(type).toList());
        }
      };

  private final NodeSystem<?, ?, ?, E> system;

  public StableText(NodeSystem<?, ?, ?, E> system) {
    this.system = system;
  }

  static <N, M, E> Outline<N, M, E> outline() {
    return new Outline<>(
        CoverageSummary::of, unused -> "", CoverageSummary::of, event -> oneLine(name(event)));
  }

  /// Returns an event's name. It equals [ValueFormat#stored] wherever that cannot depend on the
  /// JVM.
  public static String name(Object event) {
    var text = format(event, true, DEPTH);
    return text.contains("{") || text.contains("[") ? text : withoutHashCodes(event);
  }

  static String withoutHashCodes(Object value) {
    var stored = ValueFormat.stored(value);
    return stored.contains("@") ? format(value, true, DEPTH) : stored;
  }

  @Override
  public String contents(Object value) {
    return format(value, false, DEPTH);
  }

  /// Returns the system's name for the action, unless that is a part of the event's `toString`
  /// which [#name] has had to replace.
  @Override
  public String action(E event) {
    var action = system.action(event);
    var name = name(event);
    return name.startsWith(action) || !event.toString().startsWith(action)
        ? action
        : ValueFormat.ofAction(name);
  }

  @Override
  public String formerName(E event) {
    return oneLine(ValueFormat.stored(event));
  }

  private static String oneLine(String name) {
    return LINE_BREAK.matcher(name).replaceAll(" ");
  }

  /// Formats a value.
  ///
  /// @param own whether to use the `toString` of a user's class, which may omit fields
  private static String format(@Nullable Object given, boolean own, int depth) {
    if (given instanceof String || given instanceof Integer || given instanceof Boolean) {
      return given.toString();
    }
    if (given instanceof Enum<?> constant) {
      return own ? constant.toString() : constant.name();
    }
    Function<@Nullable Object, String> part = it -> format(it, own, depth);
    var value = ForeignCollections.toJdk(given);
    return switch (value) {
      case Unreliable.OfProtocol<?> step when own -> part.apply(step.event());
      case Optional<?> optional -> optional.map(part).toString();
      case Record record when !own ->
          ComparedFields.isHandWritten(record.getClass())
              ? object(record, false, depth)
              : ValueFormat.call(record, part);
      case Record unused -> ValueFormat.format(value, part);
      case Collection<?> unused -> ValueFormat.format(value, part);
      case Map<?, ?> unused -> ValueFormat.format(value, part);
      case null -> ValueFormat.format(null, part);
      default -> object(value, own, depth);
    };
  }

  private static String object(Object value, boolean own, int depth) {
    var type = value.getClass();
    if (type.isArray()) {
      var elements = IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i));
      return format(elements.toList(), own, depth - 1);
    }
    var text = value.toString();
    boolean hasText = !text.startsWith(type.getName() + "@");
    if (hasText && (own || !isOpen(type))) {
      return text;
    }
    var name = type.isHidden() ? "lambda" : type.getSimpleName();
    return depth <= 0
        ? name
        : FIELDS.get(type).stream()
            .map(field -> format(get(field, value), own, depth - 1))
            .collect(joining(", ", name + "(", ")"));
  }

  /// Returns the fields that may hold an object's value: neither static nor marked as a cache.
  private static Stream<Field> fields(Class<?> type) {
    return Stream.<Class<?>>iterate(type, it -> it != null && isOpen(it), Class::getSuperclass)
        .flatMap(
            it -> Stream.of(it.getDeclaredFields()).sorted(Comparator.comparing(Field::getName)))
        .filter(it -> (it.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
        .filter(it -> !it.isSynthetic() && !it.getName().matches("hash(Code)?"));
  }

  private static boolean isOpen(Class<?> type) {
    return type.getModule().isOpen(type.getPackageName(), StableText.class.getModule());
  }

  private static @Nullable Object get(Field field, Object owner) {
    try {
      field.setAccessible(true);
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(field + " cannot be read", e);
    }
  }
}
