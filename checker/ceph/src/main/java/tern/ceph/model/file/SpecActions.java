package tern.ceph.model.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import tern.support.UserError;

/// Parses the comment header above each action of the spec, to find the action's module and the
/// Ceph functions that it models.
public final class SpecActions {
  private static final Pattern HEADER =
      Pattern.compile("^\\(\\* (?<names>\\w+(?:\\([^)]*\\))?(?:, \\w+(?:\\([^)]*\\))?)*) +WHO: ");
  private static final Pattern CEPH =
      Pattern.compile("CEPH: (?<functions>[\\w:]+(?:, [\\w:]+(?= *[,*]))*)(?= *[,*])");
  private static final Pattern NAME = Pattern.compile("(\\w+)(?:\\([^)]*\\))?");

  private SpecActions() {}

  /// The places where one action is defined in the spec and in Ceph.
  ///
  /// @param module the name of the TLA+ module that defines the action
  /// @param ceph the Ceph functions that the comment above the action names; may be empty
  public record Action(String module, List<String> ceph) {}

  /// Reads the TLA+ modules in the directory `spec`, and returns their actions by name. An action
  /// is recognised by the header comment above it.
  public static SequencedMap<String, Action> read(Path spec) {
    var actions = new LinkedHashMap<String, Action>();
    try (var files = Files.list(spec)) {
      for (var file : files.filter(f -> f.toString().endsWith(".tla")).sorted().toList()) {
        read(file, actions);
      }
    } catch (IOException e) {
      throw new UserError("cannot read " + spec + ": " + e.getMessage(), e);
    }
    return Collections.unmodifiableSequencedMap(actions);
  }

  private static void read(Path file, SequencedMap<String, Action> actions) throws IOException {
    var module = String.valueOf(file.getFileName()).replace(".tla", "");
    List<String> lines = Files.readAllLines(file);
    for (int i = 0; i < lines.size(); i++) {
      var header = HEADER.matcher(lines.get(i));
      if (header.find()) {
        var ceph = CEPH.matcher(lines.get(i) + lines.get(Math.min(i + 1, lines.size() - 1)));
        var names = NAME.matcher(header.group("names")).results().map(n -> n.group(1)).toList();
        var functions =
            ceph.find() ? List.of(ceph.group("functions").split(", ")) : List.<String>of();
        // A header may name several actions. Take at most one Ceph function for each, since any
        // further words in the list are a remark.
        var action =
            new Action(module, functions.subList(0, Math.min(names.size(), functions.size())));
        names.forEach(name -> actions.put(name, action));
      }
    }
  }
}
