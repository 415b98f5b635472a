package tern.checker.tools.rules;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import tern.checker.ceph.model.LocatedJson;

/// The hand-written reasons why no model exercises certain protocol rules ([CoverageRule]), from
/// `spec/coverage/rows.json`.
public record Reasons(List<Reason> reasons) {
  public Reasons {
    reasons = List.copyOf(reasons);
  }

  /// The categories of reasons why no model exercises a protocol rule.
  public enum Kind {
    /// The rule describes a part of Ceph that is not modelled.
    LEFT_OUT("leftOut", "not modelled"),
    /// The rule holds by construction of the model, so no particular step exercises it.
    ALWAYS("always", "holds by construction"),
    /// The case that the rule describes cannot occur in the protocol.
    CANNOT("cannot", "impossible"),
    /// No model is large enough to exercise the rule.
    BEYOND("beyond", "beyond the models"),
    /// The rule is exercised outside the coverage report, by a large model or by the counterexample
    /// of a known defect.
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

  /// A reason why no model exercises certain protocol rules.
  ///
  /// @param rows the ids of those rules
  /// @param why the explanation, in full sentences
  public record Reason(List<String> rows, Kind kind, String why) {
    public Reason {
      rows = List.copyOf(rows);
    }
  }

  /// Reads the reasons from a JSON file. Throws a [tern.tla.UserError] with `file:line:column:` if
  /// the file is malformed, names an unknown rule, or gives a rule two reasons.
  public static Reasons read(Path file) {
    var named = new TreeSet<String>();
    var reasons = LocatedJson.read(file).object("reasons").get("reasons").array();
    return new Reasons(reasons.stream().map(json -> reason(json, named)).toList());
  }

  private static Reason reason(LocatedJson json, TreeSet<String> named) {
    var fields = json.object("rows", "leftOut", "always", "cannot", "beyond", "elsewhere");
    var kinds = Stream.of(Kind.values()).filter(kind -> fields.has(kind.field)).toList();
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
    if (!CoverageRules.byId().containsKey(id)) {
      throw json.error("no such row");
    }
    if (!named.add(id)) {
      throw json.error("already has a reason");
    }
    return id;
  }

  /// Returns the reason why no model exercises the protocol rule `row`, if one is listed.
  public Optional<Reason> of(CoverageRule rule) {
    return reasons.stream().filter(reason -> reason.rows().contains(rule.id())).findFirst();
  }
}
