package tern.ceph.model.file;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// The time that each model took to check, measured once on one machine and copied by hand from the
/// output of `tern check`.
///
/// @param how a description of the measurement and the machine
/// @param models the seconds by model name. Each is the total for TLC and the kernel, under both
///   the unrepaired and the repaired protocol.
public record RecordedTimes(String how, Map<String, Long> models) {
  public RecordedTimes {
    models = Map.copyOf(models);
  }

  /// Reads the file of times, which must list exactly the models in `manifest`. Throws a
  /// [tern.support.UserError] with `file:line:column:` if the file is malformed.
  public static RecordedTimes read(Path file, Manifest manifest) {
    var names = manifest.models().stream().map(Manifest.Entry::name).toArray(String[]::new);
    var fields = LocatedJson.read(file).object("how", "models");
    var measured = fields.get("models").object(names);
    var models = new TreeMap<String, Long>();
    for (var name : names) {
      models.put(name, measured.get(name).whole());
    }
    return new RecordedTimes(fields.get("how").string(), models);
  }

  /// Returns the time in seconds that a model took to check. The model must be listed in
  /// `manifest.json`.
  public long of(String model) {
    return Objects.requireNonNull(models.get(model), model);
  }
}
