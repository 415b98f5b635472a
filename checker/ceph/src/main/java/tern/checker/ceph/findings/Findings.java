package tern.checker.ceph.findings;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tern.checker.ceph.findings.Evidence.Verdict;
import tern.checker.ceph.model.LocatedJson;
import tern.checker.ceph.model.Manifest;
import tern.checker.ceph.model.Manifest.Protocol;
import tern.checker.ceph.model.Repairs;
import tern.kernel.Assertion;
import tern.kernel.Repair;
import tern.tla.UserError;
import tern.tla.support.Suggestions;

/// The contents of `spec/findings.json`: all findings, and the evidence that each repair is needed.
///
/// @param compared the sources after Reef with which the findings were compared
public record Findings(
    List<Finding> all,
    List<Unmodelled> unmodelled,
    List<Build> builds,
    List<Need> needs,
    List<Withdrawn> withdrawn,
    String compared) {

  /// A former finding that real Ceph has refuted.
  ///
  /// @param reason sentences that say why Ceph cannot follow its trace
  /// @param successor the name of the finding that Ceph has instead
  public record Withdrawn(String name, String reason, String successor) {
    /// Returns sentences that say what became of the finding.
    public String notice() {
      return "%s has been withdrawn. %s Its name stands for the finding %s."
          .formatted(name, reason, successor);
    }
  }

  /// Evidence that a repair is needed: the violation that appears when only that repair is left
  /// out.
  ///
  /// @param repair the repair that is left out
  /// @param model the model in which the violation appears
  /// @param property the violated property
  /// @param steps the length of a shortest counterexample
  /// @param supersededBy later repairs that also remove the violation, and so must be off too
  public record Need(
      Repair repair, String model, String property, int steps, List<String> supersededBy) {
    /// Returns a search condition for `tern find` that matches a violation of `property`.
    public String situation() {
      return Finding.situation(property);
    }
  }

  /// Reads the findings of the spec in the directory `spec`.
  public static Findings of(Path spec) {
    return read(spec.resolve("findings.json"), Manifest.read(spec.resolve("models/manifest.json")));
  }

  /// Reads a findings file. Throws a [tern.tla.UserError] with `file:line:column:` if the file is
  /// malformed, or if a finding has no `seedLines` and `manifest` does not list its violation.
  public static Findings read(Path file, Manifest manifest) {
    var fields =
        LocatedJson.read(file)
            .object("compared", "findings", "unmodelled", "withdrawn", "builds", "needs");
    var all = fields.get("findings").array().stream().map(it -> finding(it, manifest)).toList();
    return new Findings(
        all,
        fields.list("unmodelled", Findings::unmodelled),
        fields.list("builds", Findings::build),
        fields.get("needs").array().stream().map(Findings::need).toList(),
        fields.list("withdrawn", json -> withdrawn(json, all)),
        fields.get("compared").string());
  }

  private static Finding finding(LocatedJson json, Manifest manifest) {
    var fields =
        json.object(
            "name",
            "consequence",
            "property",
            "repair",
            "model",
            "protocol",
            "changes",
            "shortest",
            "seedLines",
            "likelihood",
            "circumstances",
            "effect",
            "remark",
            "signs",
            "confirmation",
            "otherCrash",
            "function",
            "later",
            "upstream",
            "analysis",
            "evidence");
    var property = fields.get("property").string();
    var repair = repair(fields.get("repair"));
    var model = fields.get("model").string();
    boolean seed = !fields.has("protocol");
    var changes = fields.list("changes", LocatedJson::string);
    var seedLines =
        seed && !fields.has("seedLines")
            ? known(json, manifest, model, property, repair).seedLines()
            : fields.get("seedLines").string();
    var evidence = Evidence.read(fields.get("evidence"));
    var assertion = Finding.assertion(property);
    return new Finding(
        fields.get("name").string(),
        fields.get("consequence").string(),
        property,
        repair,
        model,
        seed ? Protocol.SEED : Protocol.of(fields.get("protocol").string()),
        changes,
        changes.isEmpty() && (!fields.has("shortest") || fields.get("shortest").bool()),
        seedLines,
        source(fields, assertion.map(Assertion::ceph).orElse(repair.ceph()), evidence),
        evidence,
        production(fields, assertion.isPresent()));
  }

  private static Unmodelled unmodelled(LocatedJson json) {
    var fields =
        json.object(
            "name",
            "consequence",
            "likelihood",
            "circumstances",
            "confirmation",
            "analysis",
            "evidence");
    var evidence = Evidence.read(fields.get("evidence"));
    return new Unmodelled(
        fields.get("name").string(),
        fields.get("consequence").string(),
        source(fields, evidence.function().orElse(""), evidence),
        evidence,
        production(fields, true));
  }

  private static Build build(LocatedJson json) {
    var fields = json.object("repair", "outcome", "remark", "needs", "wire");
    return new Build(
        repair(fields.get("repair")),
        fields.get("outcome").oneOf(Build.Outcome.values()),
        fields.text("remark"),
        fields.list("needs", Findings::repair),
        fields.has("wire") && fields.get("wire").bool());
  }

  /// Returns the location of a bug in Ceph's source. Uses the function named in the JSON entry, if
  /// there is one, and otherwise the first in `place`.
  private static SourceLocation source(LocatedJson.Fields fields, String place, Evidence evidence) {
    var run = evidence.on(Release.TENTACLE);
    boolean isRun = !fields.has("later") && (run == Verdict.REPRODUCED || run == Verdict.FIXED);
    var later =
        !isRun
            ? fields.get("later").oneOf(FixStatus.values())
            : run == Verdict.FIXED ? FixStatus.FIXED : FixStatus.THERE;
    var function = fields.has("function") ? fields.get("function").string() : first(place);
    return new SourceLocation(
        function,
        Component.of(function)
            .orElseThrow(() -> fields.object().error(Component.unknown(function))),
        later,
        !isRun && later != FixStatus.UNREAD,
        fields.text("upstream"),
        fields.list("analysis", LocatedJson::string));
  }

  /// Returns the first C++ function in a comma-separated list, as `Class::function`. If the list
  /// gives no class for that function, the class is `Migrator`.
  private static String first(String place) {
    var function = place.replaceFirst(",.*", "");
    return function.contains("::") ? function : Component.Migrator + "::" + function;
  }

  private static Impact production(LocatedJson.Fields fields, boolean asserts) {
    boolean aborts = asserts && !fields.has("effect");
    return new Impact(
        fields.get("likelihood").oneOf(Likelihood.values()),
        fields.get("circumstances").string(),
        aborts ? Symptom.ABORT : fields.get("effect").oneOf(Symptom.values()),
        fields.text("remark"),
        fields.list("signs", LocatedJson::string),
        fields.text("confirmation"),
        fields.text("otherCrash"));
  }

  private static Withdrawn withdrawn(LocatedJson json, List<Finding> all) {
    var fields = json.object("name", "reason", "successor");
    var successor = fields.get("successor");
    if (all.stream().noneMatch(finding -> finding.name().equals(successor.string()))) {
      throw successor.error("no such finding");
    }
    return new Withdrawn(
        fields.get("name").string(), fields.get("reason").string(), successor.string());
  }

  private static Manifest.Violation known(
      LocatedJson json, Manifest manifest, String model, String property, Repair repair) {
    return manifest.entry(model).stream()
        .flatMap(entry -> Stream.ofNullable(entry.protocols().get(Protocol.SEED)))
        .flatMap(seed -> seed.violations().stream())
        .filter(violation -> violation.property().equals(property))
        .filter(violation -> violation.repair().equals(repair.toString()))
        .findFirst()
        .orElseThrow(() ->
            json.error(
                "the manifest lists no violation of %s in model %s with repair %s"
                    .formatted(property, model, repair)));
  }

  private static Need need(LocatedJson json) {
    var fields = json.object("repair", "model", "property", "steps", "supersededBy");
    return new Need(
        repair(fields.get("repair")),
        fields.get("model").string(),
        fields.get("property").string(),
        fields.get("steps").count(),
        fields.list("supersededBy", it -> repair(it).toString()));
  }

  private static Repair repair(LocatedJson json) {
    return Repairs.find(json.string()).orElseThrow(() -> json.error("no such repair"));
  }

  /// Returns the findings, and then the bugs that the model lacks.
  public List<Bug> bugs() {
    return Stream.<Bug>concat(all.stream(), unmodelled.stream()).toList();
  }

  /// Returns what happened when a repair was built into Ceph.
  public Build build(Repair repair) {
    return builds.stream().filter(it -> it.repair() == repair).findFirst().orElseThrow();
  }

  /// Whether a finding has this name, or had it before it was withdrawn.
  public boolean has(String name) {
    return Stream.concat(all.stream().map(Finding::name), withdrawn.stream().map(Withdrawn::name))
        .anyMatch(name::equals);
  }

  /// Returns the finding that a user names. If that finding has been withdrawn, passes `notice` a
  /// line that says so, and returns its successor.
  public Finding named(String name, Consumer<String> notice) {
    var former = withdrawn.stream().filter(it -> it.name().equals(name)).findFirst();
    former.map(Withdrawn::notice).ifPresent(notice);
    return named(former.map(Withdrawn::successor).orElse(name));
  }

  /// Returns the finding with this name; throws a [UserError] that suggests similar names.
  public Finding named(String name) {
    var names = all.stream().map(Finding::name).toList();
    if (!names.contains(name)) {
      throw new UserError(
          "no finding " + name + Suggestions.hint(name, names, "tern findings lists"));
    }
    return all.get(names.indexOf(name));
  }
}
