package tern.engine.actors;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.NodeSystem;
import tern.engine.reflect.ComparedFields;
import tern.engine.reflect.ForeignCollections;
import tern.engine.reflect.InstanceFields;
import tern.engine.reflect.PerClass;
import tern.engine.reflect.RecordType;
import tern.engine.reflect.ValueType;
import tern.engine.report.ValueFormat;
import tern.engine.system.Outline;
import tern.engine.system.StepTexts;
import tern.harness.ActorEvent;
import tern.harness.Unreliable;

/// The texts of a protocol's values that guide the fuzzer. They are the same in every JVM: sets and
/// maps are sorted, and no hash code appears.
public final class StableText<E> implements StepTexts<E> {
  private static final Pattern LINE_BREAK = Pattern.compile("\\R");

  /// The limit on nested objects whose fields are read. Unlike records, they may form a cycle.
  private static final int MAX_DEPTH = 4;

  private static final ClassValue<List<Field>> FIELDS = PerClass.of(InstanceFields::printed);

  private enum Style {
    /// With the `toString` of a user's class, which may omit fields.
    NAME,
    /// Like [#NAME], and with the names of a record's components.
    LABELLED,
    /// With all fields, whatever the `toString` of their class.
    CONTENTS
  }

  private final NodeSystem<?, ?, ?, E> system;

  public StableText(NodeSystem<?, ?, ?, E> system) {
    this.system = system;
  }

  /// Returns the summaries by which the fuzzer measures its coverage of a protocol.
  public static <N, M, E> Outline<N, M, E> outline() {
    var summary = new CoverageSummary();
    return new Outline<>(summary::of, _ -> "", summary::of, event -> oneLine(name(event)));
  }

  /// Returns an event's name. It equals [ValueFormat#stored] wherever that cannot depend on the
  /// JVM.
  public static String name(Object event) {
    var text = format(event, Style.NAME, MAX_DEPTH);
    boolean mayHaveSetOrMap = text.contains("{") || text.contains("[");
    return mayHaveSetOrMap ? text : withoutHashCodes(event);
  }

  /// Returns an event or a message as a diagram shows it, with the names of a record's components.
  public static String labelled(Object value) {
    return switch (value) {
      case Unreliable.OfProtocol<?> step -> labelled(step.event());
      case ActorEvent event -> ActorEventText.of(event, StableText::labelled);
      default -> format(value, Style.LABELLED, MAX_DEPTH);
    };
  }

  /// Returns a value's [stored][ValueFormat#stored] text, unless that may have a hash code, as in
  /// `Server@1b6d3586`. Then it returns a text with the fields of such objects.
  static String withoutHashCodes(Object value) {
    var stored = ValueFormat.stored(value);
    return stored.contains("@") ? format(value, Style.NAME, MAX_DEPTH) : stored;
  }

  @Override
  public String contents(Object value) {
    return format(value, Style.CONTENTS, MAX_DEPTH);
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

  private static String format(@Nullable Object given, Style style, int depth) {
    if (given instanceof String || given instanceof Integer || given instanceof Boolean) {
      return given.toString();
    }
    boolean usesToString = style != Style.CONTENTS;
    if (given instanceof Enum<?> constant) {
      return usesToString ? constant.toString() : constant.name();
    }
    Function<@Nullable Object, String> part = it -> format(it, style, depth);
    var value = ForeignCollections.toJdk(given);
    return switch (value) {
      case Unreliable.OfProtocol<?> step when usesToString -> part.apply(step.event());
      case Optional<?> optional -> optional.map(part).toString();
      case Record record when !usesToString ->
          ComparedFields.isHandWritten(record.getClass())
              ? formatObject(record, style, depth)
              : ValueFormat.call(record, RecordType.parts(record).stream().map(part));
      case Record _ when style == Style.LABELLED -> ValueFormat.formatLabelled(value, part);
      case Record _ -> ValueFormat.format(value, part);
      case Collection<?> _ -> ValueFormat.format(value, part);
      case Map<?, ?> _ -> ValueFormat.format(value, part);
      case null -> ValueFormat.format(null, part);
      default -> formatObject(value, style, depth);
    };
  }

  /// Formats an object by its own `toString` if the style allows that, or else by its fields.
  private static String formatObject(Object value, Style style, int depth) {
    var type = value.getClass();
    if (type.isArray()) {
      return format(ValueType.elements(value), style, depth - 1);
    }
    if (style != Style.CONTENTS || !InstanceFields.areReadable(type)) {
      var text = value.toString();
      if (!text.startsWith(type.getName() + "@")) {
        return text;
      }
    }
    var name = type.isHidden() ? "lambda" : type.getSimpleName();
    return depth <= 0
        ? name
        : FIELDS.get(type).stream()
            .map(field -> format(InstanceFields.read(field, value), style, depth - 1))
            .collect(joining(", ", name + "(", ")"));
  }
}
