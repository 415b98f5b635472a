package tern.checker.rows;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import tern.checker.model.LocatedJson;

/// The hand-written reasons why no model covers certain rows, from `spec/coverage/rows.json`.
public record Reasons(List<Reason> reasons) {
  public Reasons {
    reasons = List.copyOf(reasons);
  }

  /// The categories of reasons why a row is not covered.
  public enum Kind {
    /// The row describes a part of Ceph that is not modelled.
    LEFT_OUT("leftOut", "not modelled"),
    /// The row holds by construction of the model, so no particular step covers it.
    ALWAYS("always", "holds by construction"),
    /// The protocol makes the row impossible.
    CANNOT("cannot", "impossible"),
    /// Covering the row would need larger bounds than any model has.
    BEYOND("beyond", "beyond the models"),
    /// The row is covered outside this report, by a large model or a finding.
    ELSEWHERE("elsewhere", "shown elsewhere");

    private final String field;
    private final String title;

    Kind(String field, String title) {
      this.field = field;
      this.title = title;
    }

    /// Returns the name of the JSON field that holds a reason of this category.
    public String field() {
      return field;
    }

    @Override
    public String toString() {
      return title;
    }
  }

  /// A reason why no model covers these rows.
  ///
  /// @param why the explanation, in full sentences
  public record Reason(List<String> rows, Kind kind, String why) {
    public Reason {
      rows = List.copyOf(rows);
    }
  }

  /// Reads the reasons from a JSON file. Throws a [tern.tla.UserError] with `file:line:column:` if
  /// the file is malformed, names an unknown row, or gives a row two reasons.
  public static Reasons read(Path file) {
    var named = new TreeSet<String>();
    var reasons = new ArrayList<Reason>();
    for (var json : LocatedJson.read(file).object("reasons").get("reasons").array()) {
      reasons.add(reason(json, named));
    }
    return new Reasons(reasons);
  }

  private static Reason reason(LocatedJson json, TreeSet<String> named) {
    var fields = json.object("rows", "leftOut", "always", "cannot", "beyond", "elsewhere");
    var kinds = new ArrayList<Kind>();
    for (var kind : Kind.values()) {
      if (fields.has(kind.field)) {
        kinds.add(kind);
      }
    }
    if (kinds.size() != 1) {
      throw json.error(
          "expected exactly one of the fields leftOut, always, cannot, beyond and elsewhere");
    }
    var rows = fields.get("rows").array().stream().map(row -> row(row, named)).toList();
    var kind = kinds.getFirst();
    return new Reason(rows, kind, fields.get(kind.field).string());
  }

  private static String row(LocatedJson json, TreeSet<String> named) {
    var id = json.string();
    if (!Rows.byId().containsKey(id)) {
      throw json.error("no such row");
    }
    if (!named.add(id)) {
      throw json.error("already has a reason");
    }
    return id;
  }

  /// Returns the reason why no model covers this row, if one is listed.
  public Optional<Reason> of(Row row) {
    return reasons.stream().filter(reason -> reason.rows().contains(row.id())).findFirst();
  }
}
