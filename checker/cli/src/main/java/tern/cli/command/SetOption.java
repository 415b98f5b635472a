package tern.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Option;
import tern.cli.command.Topic.Heading;
import tern.tla.trace.TraceHeader;

/// The option `--set`, which overrides constants of a model or record components of a user's class.
public final class SetOption {
  @Topic(Heading.MODEL)
  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      description =
          "Set the model's constant NAME to VALUE, as in MaxPins=2; may be repeated. If you "
              + "name a Java record class instead of a model, NAME is one of its components "
              + "(default: no changes).")
  public List<String> changes = new ArrayList<>();

  /// Applies the assignments from `--set` to a copy of `others`, and returns the copy. An
  /// assignment replaces any entry with the same name.
  public SortedMap<String, String> over(Map<String, String> others) {
    var all = new TreeMap<>(others);
    changes.forEach(change -> TraceHeader.addChange(all, change));
    return all;
  }
}
