package tern.ceph.replay;

import static java.util.stream.Collectors.joining;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Diff;
import tern.checker.value.Difference;
import tern.checker.value.Value;
import tern.support.Excerpt;

/// The details of a [Mismatch], as indented lines that each begin with a line break.
final class Differences {
  private static final int MAX_FIELDS = 8;
  private static final int MAX_FRAMES = 4;
  private static final int MAX_VALUE_LENGTH = 200;

  private Differences() {}

  /// Lists the fields in which two states differ.
  static String of(Value inSpec, Value inKernel) {
    var all = Diff.between(inSpec, inKernel);
    var lines = all.stream().limit(MAX_FIELDS).map(it -> "\n  " + text(it)).collect(joining());
    return all.size() > MAX_FIELDS
        ? lines + "\n  and " + (all.size() - MAX_FIELDS) + " more"
        : lines;
  }

  /// Names an exception, and the innermost methods of the kernel in which it was thrown.
  static String of(RuntimeException thrown) {
    return Stream.of(thrown.getStackTrace())
        .filter(it -> it.getClassName().startsWith("tern.kernel"))
        .limit(MAX_FRAMES)
        .map(it -> "\n    at " + it)
        .collect(joining("", "\n  " + thrown, ""));
  }

  private static String text(Difference it) {
    if (!it.concernsSets()) {
      return "%s: %s in the spec, %s in the kernel"
          .formatted(it.path(), text(it.left()), text(it.right()));
    }
    return Stream.concat(surplus("spec", it.left()), surplus("kernel", it.right()))
        .collect(joining(", ", it.pathOfSets() + ": ", ""));
  }

  private static Stream<String> surplus(String side, @Nullable Value elements) {
    return Value.set().equals(elements)
        ? Stream.of()
        : Stream.of("only the " + side + " has " + text(elements));
  }

  private static String text(@Nullable Value value) {
    return value == null ? "absent" : Excerpt.of(value.toString(), MAX_VALUE_LENGTH);
  }
}
