package tern.ceph.codec;

import static java.util.stream.Collectors.joining;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tern.checker.value.Value;
import tern.tla.trace.TraceHeader;
import tern.tla.trace.ValueReader;

/// Converts the constants of a model to and from lines of the form `NAME=VALUE`. The browser page
/// uses this form, also in its URLs.
public final class ConstantLines {
  private ConstantLines() {}

  /// Returns one line for each constant of the spec that differs from its value in `base`.
  public static String write(Map<String, Value> constants, Map<String, Value> base) {
    return constants.entrySet().stream()
        .filter(it -> ModelCodec.isConstant(it.getKey()))
        .filter(it -> !it.getValue().equals(base.get(it.getKey())))
        .map(it -> it.getKey() + "=" + it.getValue())
        .collect(joining("\n"));
  }

  /// Parses the lines, and returns all constants including the defaults. A line overrides the
  /// default and any earlier line for the same constant.
  public static SortedMap<String, Value> read(String lines) {
    var texts = new TreeMap<String, String>();
    for (var line : lines.split("\n", -1)) {
      if (!line.isBlank()) {
        TraceHeader.addChange(texts, line);
      }
    }
    var constants = new TreeMap<String, Value>(ModelCodec.DEFAULTS);
    texts.forEach((name, text) -> constants.put(name, ValueReader.parse(text)));
    return constants;
  }
}
