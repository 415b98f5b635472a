package tern.tools.docs;

import java.nio.file.Path;
import java.util.List;
import tern.ceph.model.file.LocatedJson;

/// Reads `spec/coverage/functions.json`, which lists the functions of Ceph Nautilus's `Migrator.cc`
/// in source order and says why some are not modelled.
final class MigratorFunctions {
  private MigratorFunctions() {}

  /// The status of a function of Ceph's `Migrator.cc`: modelled, not needed in the model, or still
  /// to be modelled.
  enum Kind {
    /// The spec and the kernel model the function.
    MODELLED,
    /// The function does nothing that the model needs.
    NONE,
    /// The function should be modelled, but is not yet.
    OPEN
  }

  /// A function of `Migrator.cc`.
  ///
  /// @param line the line on which the function begins
  /// @param why a sentence on why the function is not modelled; empty if it is modelled
  record Function(String name, int line, Kind kind, String why) {}

  /// Reads the list from a file. Throws a [tern.support.UserError] with file, line and column if
  /// the file is malformed.
  static List<Function> read(Path file) {
    return LocatedJson.read(file).object("functions").get("functions").array().stream()
        .map(MigratorFunctions::function)
        .toList();
  }

  private static Function function(LocatedJson json) {
    var fields = json.object("name", "line", "none", "open");
    var name = fields.get("name").string();
    int line = fields.get("line").count();
    if (fields.has("none") && fields.has("open")) {
      throw json.error("expected one of none and open");
    }
    var kind = fields.has("none") ? Kind.NONE : fields.has("open") ? Kind.OPEN : Kind.MODELLED;
    return new Function(name, line, kind, fields.text(kind == Kind.NONE ? "none" : "open"));
  }
}
