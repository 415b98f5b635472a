package tern.checker.value;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tern.engine.Internal;
import tern.engine.report.SelfDescribing;
import tern.engine.trace.ListChanges;

/// A state of a TLA+ spec as the state of a protocol, which diagrams show in TLA+ notation.
///
/// @param variables a record with a field for each variable
@Internal
public record SpecState(Value variables) implements SelfDescribing {
  /// The length of text above which a function is shown entry by entry.
  private static final int MAX_UNSPLIT_LENGTH = 60;

  @Override
  public Map<String, String> fields() {
    var fields = new LinkedHashMap<String, String>();
    split("", variables, fields);
    return fields;
  }

  @Override
  public Map<String, Object> plainVariables() {
    var plain = new LinkedHashMap<String, Object>();
    Diff.mappings(variables).forEach((name, it) -> plain.put(((Str) name).text(), plain(it)));
    return plain;
  }

  private static Object plain(Value value) {
    return switch (value) {
      case Bool it -> it.truth();
      case Int it -> it.number();
      case Str it -> it.text();
      case SetOf it -> it.elements().stream().map(SpecState::plain).toList();
      case Tuple it -> it.elements().stream().map(SpecState::plain).toList();
      case Fn it -> {
        var mappings = new LinkedHashMap<Object, Object>();
        Diff.mappings(it).forEach((key, result) -> mappings.put(plain(key), plain(result)));
        yield mappings;
      }
    };
  }

  private static void split(String path, Value value, Map<String, String> fields) {
    if (Diff.isFunction(value) && (path.isEmpty() || text(value).length() > MAX_UNSPLIT_LENGTH)) {
      Diff.mappings(value).forEach((key, it) -> split(Diff.childPath(path, key), it, fields));
    } else {
      fields.put(path, text(value));
    }
  }

  @Override
  public List<String> changesTo(SelfDescribing next) {
    return changes("", variables, ((SpecState) next).variables);
  }

  private static List<String> changes(String path, Value before, Value after) {
    return Diff.ofStep(path, before, after).stream().flatMap(it -> describe(it).stream()).toList();
  }

  /// Describes a difference whose left side is the state before a step. A set gets a line for each
  /// element that it gains or loses.
  public static List<String> describe(Difference change) {
    if (change.left() instanceof Tuple before && change.right() instanceof Tuple after) {
      return ListChanges.<Value>between(
          change.path(), before.elements(), after.elements(), SpecState::text, SpecState::changes);
    }
    var lines = new ArrayList<String>();
    if (!change.concernsSets()) {
      lines.add(change.path() + ": " + text(change.left()) + " → " + text(change.right()));
    } else if (change.left() instanceof SetOf lost && change.right() instanceof SetOf gained) {
      var set = change.pathOfSets();
      gained.elements().forEach(element -> lines.add(set + " gains " + text(element)));
      lost.elements().forEach(element -> lines.add(set + " loses " + text(element)));
    }
    return lines;
  }

  /// Returns the text of a value. An integer beyond 32 bits is stored as a string of its digits,
  /// but is shown without quotes.
  private static String text(@Nullable Value value) {
    return value == null ? "nothing" : value.toString().replaceAll("\"(-?[1-9]\\d{9,})\"", "$1");
  }
}
