package tern.tools.coverage;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import tern.ceph.model.file.LocatedJson;
import tern.ceph.model.phases.CoverageCell;
import tern.ceph.model.phases.PhaseMachine;

/// The hand-written reasons why certain pairs of phase and received message ([CoverageCell]) occur
/// in no model. They are read from `spec/coverage/unreached.json`.
public record Unreached(List<Reason> reasons) {
  public Unreached {
    reasons = List.copyOf(reasons);
  }

  /// A reason why no model reaches the pairs of phase and message in `cells`.
  ///
  /// @param kind the category of the reason
  /// @param why the explanation, in full sentences
  public record Reason(SortedSet<CoverageCell> cells, Kind kind, String why) {}

  /// The categories of reasons why a pair of phase and message occurs in no model.
  public enum Kind {
    /// The protocol never delivers the message in that phase.
    CANNOT,
    /// The message could arrive in that phase, but only with larger bounds than any model has.
    BEYOND,
    /// The message arrives in that phase only in a large model, and the coverage report omits large
    /// models.
    LARGE,
    /// The message arrives in that phase only in the unrepaired protocol (`seed`), because a repair
    /// is meant to prevent it.
    FORBIDDEN
  }

  /// Whether this pair of phase and message is listed as `forbidden`, which means that a repair is
  /// meant to prevent it.
  public boolean forbids(CoverageCell cell) {
    return reasons.stream().anyMatch(r -> r.kind() == Kind.FORBIDDEN && r.cells().contains(cell));
  }

  /// Reads the reasons from a JSON file. Throws a [tern.support.UserError] with `file:line:column:`
  /// if the file is malformed or names an unknown phase or message.
  public static Unreached read(Path file) {
    return new Unreached(
        LocatedJson.read(file).object("cells").get("cells").array().stream()
            .map(Unreached::reason)
            .toList());
  }

  private static Reason reason(LocatedJson json) {
    var fields =
        json.object("role", "phases", "messages", "cannot", "beyond", "large", "forbidden");
    var kinds = Arrays.stream(Kind.values()).filter(kind -> fields.has(name(kind))).toList();
    if (kinds.size() != 1) {
      throw json.error("expected exactly one of the fields cannot, beyond, large and forbidden");
    }
    var machine = machine(fields.get("role"));
    var cells = new TreeSet<CoverageCell>();
    for (var phase : phases(machine, fields.get("phases"))) {
      for (var messageKind : fields.get("messages").array()) {
        cells.add(new CoverageCell(machine, phase, messageKind(machine, messageKind)));
      }
    }
    var kind = kinds.getFirst();
    return new Reason(cells, kind, fields.get(name(kind)).string());
  }

  private static String name(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  private static PhaseMachine machine(LocatedJson json) {
    for (var machine : PhaseMachine.all()) {
      if (machine.toString().equals(json.string())) {
        return machine;
      }
    }
    throw json.error("no such role; the roles are " + PhaseMachine.all());
  }

  /// Parses a list of phases, in which `FIRST..LAST` stands for an inclusive range.
  private static List<String> phases(PhaseMachine machine, LocatedJson json) {
    return json.array().stream()
        .flatMap(part -> {
          var ends = part.string().split("\\.\\.", 2);
          int first = machine.phases().indexOf(ends[0]);
          int last = machine.phases().indexOf(ends[ends.length - 1]);
          if (first < 0 || last < first) {
            throw part.error(
                "no such phase; the phases are " + String.join(", ", machine.phases()));
          }
          return machine.phases().subList(first, last + 1).stream();
        })
        .toList();
  }

  private static String messageKind(PhaseMachine machine, LocatedJson json) {
    if (!machine.messageKinds().contains(json.string())) {
      throw json.error(
          "no such message; the messages are " + String.join("; ", machine.messageKinds()));
    }
    return json.string();
  }
}
