package tern.engine.trace;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tern.engine.actors.ActorState;
import tern.engine.reflect.ForeignCollections;
import tern.engine.reflect.RecordType;
import tern.engine.report.SelfDescribing;
import tern.engine.report.ValueFormat;
import tern.harness.Address;

/// Lists the differences between two values field by field, such as `state: WORKING → PREPARED`.
/// Looks inside records, optionals and collections, including those of other libraries. List
/// indices start at 1, as in TLA+.
public final class Differences {
  private static final int MAX_LENGTH = 200;

  /// The path of a whole value that has no name.
  private static final String ROOT = "";

  private final List<String> lines = new ArrayList<>();

  private Differences() {}

  public static List<String> between(@Nullable Object before, @Nullable Object after) {
    return ofVariable(ROOT, before, after);
  }

  /// Returns the differences between two values of the variable `name`.
  public static List<String> ofVariable(
      String name, @Nullable Object before, @Nullable Object after) {
    var differences = new Differences();
    differences.compare(name, before, after);
    return differences.lines;
  }

  private void compare(String path, @Nullable Object before, @Nullable Object after) {
    if (Objects.equals(before, after)) {
      return;
    }
    var from = ForeignCollections.toJdk(before);
    var to = ForeignCollections.toJdk(after);
    if (Objects.equals(from, to)) { // such as two trees with the same elements
      addChange(path, String.valueOf(before), String.valueOf(after));
    } else {
      compareParts(path, from, to);
    }
  }

  private void compareParts(String path, @Nullable Object before, @Nullable Object after) {
    if (before instanceof ForeignCollections.Single from
        && after instanceof ForeignCollections.Single to) {
      compare(path, from.value(), to.value());
    } else if (before instanceof Optional<?> from
        && after instanceof Optional<?> to
        && from.isPresent()
        && to.isPresent()) {
      compare(path, from.get(), to.get());
    } else if (before instanceof ActorState from && after instanceof ActorState to) {
      compare(path, from.state(), to.state());
      addMissing(ROOT, "timer set: ", to.timers(), from.timers());
      addMissing(ROOT, "timer cleared: ", from.timers(), to.timers());
    } else if (before instanceof SelfDescribing from && after instanceof SelfDescribing to) {
      lines.addAll(from.changesTo(to));
    } else if (before instanceof Address) {
      addChange(path, ValueFormat.labelled(before), ValueFormat.labelled(after));
    } else if (before instanceof Record from
        && after instanceof Record to
        && from.getClass() == to.getClass()) {
      var next = RecordType.components(to);
      RecordType.components(from)
          .forEach((name, it) -> compare(under(path, name), it, next.get(name)));
    } else if (before instanceof Map<?, ?> from && after instanceof Map<?, ?> to) {
      compareMaps(path, from, to);
    } else if (before instanceof List<?> from && after instanceof List<?> to) {
      lines.addAll(
          ListChanges.<@Nullable Object>between(
              path, from, to, ValueFormat::labelled, Differences::ofVariable));
    } else if (before instanceof Set<?> from && after instanceof Set<?> to) {
      addMissing(path, " gains ", to, from);
      addMissing(path, " loses ", from, to);
    } else {
      addChange(path, ValueFormat.labelled(before), ValueFormat.labelled(after));
    }
  }

  private void compareMaps(String path, Map<?, ?> before, Map<?, ?> after) {
    var keys = new LinkedHashSet<Object>(before.keySet());
    keys.addAll(after.keySet());
    for (var key : keys.stream().sorted(Comparator.comparing(ValueFormat::labelled)).toList()) {
      compare(path + "[" + ValueFormat.labelled(key) + "]", before.get(key), after.get(key));
    }
  }

  private void addChange(String path, String before, String after) {
    lines.add((path.equals(ROOT) ? "" : path + ": ") + brief(before) + " → " + brief(after));
  }

  /// Adds a line with the elements of `some` that `others` lacks, if there are any.
  private void addMissing(String path, String verb, Set<?> some, Set<?> others) {
    var missing = new LinkedHashSet<Object>(some);
    missing.removeAll(others);
    if (!missing.isEmpty()) {
      var elements = missing.stream().map(ValueFormat::labelled).sorted().collect(joining(", "));
      lines.add(brief(path + verb + elements));
    }
  }

  private static String under(String path, String name) {
    return path.equals(ROOT) ? name : path + "." + name;
  }

  /// Cuts a long value short, so that the rest of its line is still shown.
  static String brief(String text) {
    return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "...";
  }
}
