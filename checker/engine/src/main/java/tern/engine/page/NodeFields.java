package tern.engine.page;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.engine.actors.ActorState;
import tern.engine.actors.StableText;
import tern.engine.history.HistoryValue;
import tern.engine.reflect.ForeignCollections;
import tern.engine.reflect.RecordType;
import tern.engine.report.SelfDescribing;
import tern.engine.report.ValueFormat;
import tern.engine.text.Plain;
import tern.harness.Address;
import tern.harness.Unreliable;

/// Splits the value of a node into named texts for the browser page. The texts are the same in
/// every JVM.
public final class NodeFields {
  /// The length at which a value's text is cut off. The page folds a long text.
  private static final int MAX_LENGTH = 10_000;

  /// The characters by which the page splits the text of a record or a collection.
  private static final Pattern SEPARATOR = Pattern.compile("[,()\\[\\]{}]|<<|>>|: ");

  private final Map<String, String> fields = new LinkedHashMap<>();
  private final boolean alone;

  /// An operation of a history, with the name of its field and the time at which it begins.
  private record Invocation(String field, String operation, int begins) {}

  private NodeFields(boolean alone) {
    this.alone = alone;
  }

  /// Returns the fields of a value.
  ///
  /// @param alone whether the value is the whole state, so that there is room for a field for each
  ///   entry of a map
  public static Map<String, String> of(Object value, boolean alone, Optional<String> failure) {
    var split = new NodeFields(alone);
    split.addParts(value);
    failure.ifPresent(it -> split.put(PageState.STATUS_FIELD, "failed: " + it));
    return split.fields;
  }

  private void addParts(Object value) {
    switch (value) {
      case Unreliable.Host<?, ?> host -> addParts(host.node());
      case ActorState actor -> {
        addParts(actor.state());
        if (!actor.timers().isEmpty()) {
          put("timers", text(actor.timers()));
        }
        if (actor.status() != ActorState.Status.UP) {
          put(PageState.STATUS_FIELD, actor.status().name().toLowerCase(Locale.ROOT));
        }
      }
      case SelfDescribing state ->
          state.fields().forEach((name, it) -> fields.put(Plain.of(name), limited(it)));
      case HistoryValue history -> addHistory(history);
      case Record record when hasParts(record) -> {
        for (var type : record.getClass().getInterfaces()) {
          if (type.isSealed()) { // the record is one of several phases
            fields.put("state", record.getClass().getSimpleName());
          }
        }
        RecordType.components(record).forEach(this::addField);
      }
      default -> addField("state", value);
    }
  }

  private void addField(String name, @Nullable Object value) {
    if (alone && ForeignCollections.toJdk(value) instanceof Map<?, ?> map && !map.isEmpty()) {
      var shorterFirst = Comparator.comparingInt(String::length).thenComparing(it -> it);
      var entries = new TreeMap<String, String>(shorterFirst);
      map.forEach((key, it) -> entries.merge(text(key), labelled(it), (a, b) -> a + ", " + b));
      entries.forEach((key, it) -> put(name + "[" + key + "]", it));
    } else if (name.equals("state") && value instanceof Record wrapped && hasParts(wrapped)) {
      addParts(wrapped); // a wrapper keeps an actor's own state in this component
    } else {
      put(name, text(value));
    }
  }

  /// Adds a field for each operation. An operation precedes those that begin after it has ended.
  private void addHistory(HistoryValue history) {
    var counts = new HashMap<Address, Integer>();
    var open = new HashMap<Address, Invocation>();
    int time = 0;
    for (var round : history.rounds()) {
      int begins = ++time;
      int ends = ++time;
      new TreeMap<>(round.invoked())
          .forEach((actor, operations) -> {
            for (var operation : operations) {
              var name = actor + " #" + counts.merge(actor, 1, Integer::sum);
              open.put(actor, new Invocation(name, text(operation), begins));
              put(name, text(operation) + " pending (since time " + begins + ")");
            }
          });
      open.forEach((actor, call) -> {
        var result = round.completed().get(actor);
        if (result != null) {
          var times = " (time " + call.begins + "–" + ends + ")";
          fields.put(call.field, ValueFormat.brief(call.operation + " → " + text(result) + times));
        }
      });
    }
  }

  private void put(String name, String text) {
    fields.merge(ValueFormat.brief(name), limited(text), (a, b) -> a + ", " + b);
  }

  static String limited(String text) {
    return ValueFormat.brief(text, MAX_LENGTH);
  }

  private static boolean hasParts(Record record) {
    return !(record instanceof Address) && !RecordType.of(record.getClass()).names().isEmpty();
  }

  /// Returns the text of a value, with the names of the components if it is a plain record.
  private static String labelled(@Nullable Object value) {
    if (value instanceof Record record && ValueFormat.isPlain(record)) {
      var parts = of(record, /* alone= */ false, Optional.empty()).entrySet().stream();
      return String.join(", ", parts.map(it -> it.getKey() + ": " + it.getValue()).toList());
    }
    return text(value);
  }

  /// Returns a value as a diagram does, but without hash codes and with shorter optionals.
  static String text(@Nullable Object given) {
    var value = ForeignCollections.toJdk(given);
    return switch (value) {
      case null -> "none";
      case Optional<?> optional -> text(optional.orElse(null));
      case Record _ -> ValueFormat.formatLabelled(value, NodeFields::textOfPart);
      case Collection<?> _ -> ValueFormat.format(value, NodeFields::textOfPart);
      case Map<?, ?> _ -> ValueFormat.format(value, NodeFields::textOfPart);
      default -> StableText.name(value);
    };
  }

  /// Quotes a string that the page would otherwise take for several parts.
  private static String textOfPart(@Nullable Object part) {
    return part instanceof String string && SEPARATOR.matcher(string).find()
        ? '"' + string.replace("\\", "\\\\").replace("\"", "\\\"") + '"'
        : text(part);
  }
}
