package tern.harness;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tern.checker.engine.reflect.ForeignCollections;
import tern.checker.engine.reflect.RecordType;

/// Lists the differences between two values field by field, such as `state: WORKING → PREPARED`.
/// Looks inside records and collections, including those of other libraries. List indices start at
/// 1, as in TLA+.
final class Differences {
  private static final int LONGEST = 200;

  private final List<String> lines = new ArrayList<>();

  private Differences() {}

  static List<String> between(@Nullable Object before, @Nullable Object after) {
    return between("", before, after);
  }

  /// Returns the differences between two values of the variable `name`.
  static List<String> between(String name, @Nullable Object before, @Nullable Object after) {
    var differences = new Differences();
    differences.add(name, before, after);
    return differences.lines;
  }

  private void add(String path, @Nullable Object before, @Nullable Object after) {
    if (Objects.equals(before, after)) {
      return;
    }
    var from = ForeignCollections.toJdk(before);
    var to = ForeignCollections.toJdk(after);
    if (Objects.equals(from, to)) { // such as two trees with the same elements
      change(path, String.valueOf(before), String.valueOf(after));
    } else {
      addParts(path, from, to);
    }
  }

  private void addParts(String path, @Nullable Object before, @Nullable Object after) {
    if (before instanceof ForeignCollections.Single from
        && after instanceof ForeignCollections.Single to) {
      add(path, from.value(), to.value());
    } else if (before instanceof ActorState from && after instanceof ActorState to) {
      add(path, from.state(), to.state());
      add("", "timer set: ", to.timers(), from.timers());
      add("", "timer cleared: ", from.timers(), to.timers());
    } else if (before instanceof SelfDescribing from && after instanceof SelfDescribing to) {
      lines.addAll(from.changesTo(to));
    } else if (before instanceof Address) {
      change(path, ValueFormat.labelled(before), ValueFormat.labelled(after));
    } else if (before instanceof Record from
        && after instanceof Record to
        && from.getClass() == to.getClass()) {
      var next = RecordType.components(to);
      RecordType.components(from).forEach((name, it) -> add(under(path, name), it, next.get(name)));
    } else if (before instanceof Map<?, ?> from && after instanceof Map<?, ?> to) {
      var keys = new LinkedHashSet<Object>(from.keySet());
      keys.addAll(to.keySet());
      keys.stream()
          .sorted(Comparator.comparing(ValueFormat::labelled))
          .forEach(
              key -> add(path + "[" + ValueFormat.labelled(key) + "]", from.get(key), to.get(key)));
    } else if (before instanceof List<?> from
        && after instanceof List<?> to
        && from.size() == to.size()) {
      for (int i = 0; i < from.size(); i++) {
        add(path + "[" + (i + 1) + "]", from.get(i), to.get(i));
      }
    } else if (before instanceof Set<?> from && after instanceof Set<?> to) {
      add(path, " gains ", to, from);
      add(path, " loses ", from, to);
    } else {
      change(path, ValueFormat.labelled(before), ValueFormat.labelled(after));
    }
  }

  private void change(String path, String before, String after) {
    lines.add((path.isEmpty() ? "" : path + ": ") + brief(before) + " → " + brief(after));
  }

  private void add(String path, String how, Set<?> some, Set<?> others) {
    var rest = new LinkedHashSet<Object>(some);
    rest.removeAll(others);
    if (!rest.isEmpty()) {
      lines.add(
          brief(
              path
                  + how
                  + rest.stream().map(ValueFormat::labelled).sorted().collect(joining(", "))));
    }
  }

  private static String under(String path, String name) {
    return path.isEmpty() ? name : path + "." + name;
  }

  private static String brief(String text) {
    return text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "...";
  }
}
