package tern.checker.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Option;
import tern.tla.trace.TraceHead;

/// Other values for constants: the option of every command that takes a model within other bounds.
final class SetOption {
  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      description =
          "Another value for a constant of the model, such as MaxPins=2, or the value of a component of a class.")
  List<String> changes = new ArrayList<>();

  /// Returns `others` with the values of `--set` added or replaced.
  SortedMap<String, String> over(Map<String, String> others) {
    var all = new TreeMap<>(others);
    changes.forEach(change -> TraceHead.addChange(all, change));
    return all;
  }
}
