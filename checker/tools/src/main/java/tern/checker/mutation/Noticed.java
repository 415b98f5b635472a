package tern.checker.mutation;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import tern.checker.model.LocatedJson;
import tern.tla.OutputFile;
import tools.jackson.databind.json.JsonMapper;

/// What has noticed each component, as `tern coverage --state --write` keeps it for the manual:
/// finding it takes longer than anything else there.
public final class Noticed {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private Noticed() {}

  /// Reads the file; a [tern.tla.UserError] says `file:line:column:` what is wrong.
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

  /// Writes the file, a component a line.
  public static void write(Path file, Map<String, SortedSet<String>> noticed) {
    var lines =
        noticed.entrySet().stream()
            .map(entry -> {
              var object = JSON.createObjectNode().put("component", entry.getKey());
              var by = object.putArray("noticedBy");
              entry.getValue().forEach(by::add);
              return "    " + object;
            })
            .collect(joining(",\n"));
    OutputFile.renew(file, "{\n  \"components\": [\n" + lines + "\n  ]\n}\n");
  }
}
