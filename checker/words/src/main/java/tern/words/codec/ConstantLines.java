package tern.words.codec;

import static java.util.stream.Collectors.joining;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tern.checker.value.Value;
import tern.tla.trace.TraceHead;
import tern.tla.trace.ValueReader;

/// The constants of a model as text, `NAME=VALUE` on a line each: so the page and its addresses
/// hold them.
public final class ConstantLines {
  private ConstantLines() {}

  /// Those that differ from `base`.
  public static String write(Map<String, Value> constants, Map<String, Value> base) {
    return constants.entrySet().stream()
        .filter(it -> !it.getValue().equals(base.get(it.getKey())))
        .map(it -> it.getKey() + "=" + it.getValue())
        .collect(joining("\n"));
  }

  /// All constants: a later line overrides an earlier one, and that the default.
  public static SortedMap<String, Value> read(String lines) {
    var texts = new TreeMap<String, String>();
    for (var line : lines.split("\n", -1)) {
      if (!line.isBlank()) {
        TraceHead.addChange(texts, line);
      }
    }
    var constants = new TreeMap<String, Value>(ModelCodec.DEFAULTS);
    texts.forEach((name, text) -> constants.put(name, ValueReader.parse(text)));
    return constants;
  }
}
