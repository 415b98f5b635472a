package tern.checker.tools.corruption;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import tern.checker.ceph.model.LocatedJson;
import tern.tla.support.OutputFile;
import tools.jackson.databind.json.JsonMapper;

/// Reads and writes `spec/coverage/noticed.json`, which lists the properties and assertions that
/// detect a wrong value in each state component. `tern coverage --state --write` saves this result,
/// because computing it takes longer than any other generated part of the manual.
public final class DetectedCorruptions {

  private DetectedCorruptions() {}

  /// Reads `noticed.json`, and returns a map from each state component to the properties and
  /// assertions that detect a wrong value in it. Throws a [tern.tla.UserError] with
  /// `file:line:column:` if the file is malformed.
  public static Map<String, SortedSet<String>> read(Path file) {
    var noticed = new TreeMap<String, SortedSet<String>>();
    for (var json : LocatedJson.read(file).object("components").get("components").array()) {
      var fields = json.object("component", "noticedBy");
      var by = new TreeSet<String>();
      fields.get("noticedBy").array().forEach(name -> by.add(name.string()));
      noticed.put(fields.get("component").string(), by);
    }
    return noticed;
  }

  /// Writes `noticed` to `file` as JSON, with one line for each state component.
  public static void write(Path file, Map<String, SortedSet<String>> noticed) {
    var lines =
        noticed.entrySet().stream()
            .map(entry -> {
              var object = JsonMapper.shared().createObjectNode().put("component", entry.getKey());
              var by = object.putArray("noticedBy");
              entry.getValue().forEach(by::add);
              return "    " + object;
            })
            .collect(joining(",\n"));
    OutputFile.renew(file, "{\n  \"components\": [\n" + lines + "\n  ]\n}\n");
  }
}
