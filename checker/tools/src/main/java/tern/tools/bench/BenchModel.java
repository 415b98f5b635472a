package tern.tools.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A model to benchmark, with some of its bounds overridden. It runs the fully repaired protocol
/// (`sound`), so that TLC does not stop at a violation.
///
/// @param name the model's name
/// @param set the overridden constants and their values
record BenchModel(String name, Map<String, Integer> set) {
  BenchModel {
    set = new TreeMap<>(set);
  }

  /// Returns a copy of this model in which `constant` has this value.
  BenchModel with(String constant, int value) {
    var changed = new TreeMap<>(set);
    changed.put(constant, value);
    return new BenchModel(name, changed);
  }

  /// Returns the command-line arguments that run a command on this model.
  List<String> command(String command, String... options) {
    var arguments = new ArrayList<>(List.of(command, name, "--protocol", "sound"));
    set.forEach((constant, value) -> arguments.addAll(List.of("--set", constant + "=" + value)));
    arguments.addAll(List.of(options));
    return arguments;
  }

  @Override
  public String toString() {
    var text = new StringBuilder(name);
    set.forEach((constant, value) -> text.append(' ').append(constant).append('=').append(value));
    return text.toString();
  }
}
