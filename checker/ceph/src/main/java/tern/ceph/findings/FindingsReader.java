package tern.ceph.findings;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tern.ceph.findings.Findings.Need;
import tern.ceph.findings.Findings.Withdrawn;
import tern.ceph.model.file.LocatedJson;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.Repairs;
import tern.kernel.Assertion;
import tern.kernel.Repair;

/// Reads the file `spec/findings.json`.
final class FindingsReader {
  private FindingsReader() {}

  /// Reads a findings file, as [Findings#read] describes.
  static Findings read(Path file, Manifest manifest) {
    var fields =
        LocatedJson.read(file)
            .object("compared", "findings", "unmodelled", "withdrawn", "builds", "needs");
    var all = fields.get("findings").array().stream().map(it -> finding(it, manifest)).toList();
    return new Findings(
        all,
        fields.list("unmodelled", FindingsReader::unmodelled),
        fields.list("builds", FindingsReader::build),
        fields.get("needs").array().stream().map(FindingsReader::need).toList(),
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
            "together",
            "model",
            "protocol",
            "without",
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
    boolean isSeedProtocol = !fields.has("protocol");
    var changes = fields.list("changes", LocatedJson::string);
    var seedLines =
        isSeedProtocol && !fields.has("seedLines")
            ? listedViolation(json, manifest, model, property, repair).seedLines()
            : fields.get("seedLines").string();
    var evidence = Evidence.read(fields.get("evidence"));
    var assertion = Finding.assertion(property);
    boolean shortest =
        changes.isEmpty() && (!fields.has("shortest") || fields.get("shortest").bool());
    return new Finding(
        fields.get("name").string(),
        fields.get("consequence").string(),
        property,
        repair,
        fields.list("together", FindingsReader::repair),
        model,
        isSeedProtocol ? Protocol.SEED : Protocol.of(fields.get("protocol").string()),
        fields.list("without", FindingsReader::repair),
        changes,
        shortest,
        seedLines,
        source(fields, assertion.map(Assertion::ceph).orElse(repair.ceph()), evidence),
        evidence,
        impact(fields, assertion.isPresent()));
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
        impact(fields, /* asserts= */ true));
  }

  private static Build build(LocatedJson json) {
    var fields = json.object("repair", "outcome", "remark", "needs", "wire");
    return new Build(
        repair(fields.get("repair")),
        fields.get("outcome").oneOf(Build.Outcome.values()),
        fields.text("remark"),
        fields.list("needs", FindingsReader::repair),
        fields.has("wire") && fields.get("wire").bool());
  }

  /// Returns the location of a bug in Ceph's source. Uses the function named in the JSON entry, if
  /// there is one, and otherwise the first in `place`.
  private static SourceLocation source(LocatedJson.Fields fields, String place, Evidence evidence) {
    // The entry's own `later` takes precedence over what a run has shown.
    var observed = fields.has("later") ? Optional.<FixStatus>empty() : statusInTentacle(evidence);
    var later = observed.orElseGet(() -> fields.get("later").oneOf(FixStatus.values()));
    boolean isCompared = observed.isEmpty() && later != FixStatus.UNREAD;
    var function = fields.has("function") ? fields.get("function").string() : firstFunction(place);
    return new SourceLocation(
        function,
        Component.of(function)
            .orElseThrow(() -> fields.object().error(Component.unknown(function))),
        later,
        isCompared,
        fields.text("upstream"),
        fields.list("analysis", LocatedJson::string));
  }

  /// Returns the status that the run on Tentacle has shown, if it has settled the question.
  private static Optional<FixStatus> statusInTentacle(Evidence evidence) {
    return switch (evidence.on(Release.TENTACLE)) {
      case REPRODUCED -> Optional.of(FixStatus.THERE);
      case FIXED -> Optional.of(FixStatus.FIXED);
      case READ, NOT_REPRODUCED, MODEL_ONLY -> Optional.empty();
    };
  }

  /// Returns the first C++ function in a comma-separated list, as `Class::function`. If the list
  /// gives no class for that function, the class is `Migrator`.
  private static String firstFunction(String place) {
    var function = place.replaceFirst(",.*", "");
    return function.contains("::") ? function : Component.Migrator + "::" + function;
  }

  /// Reads the impact of a bug.
  ///
  /// @param asserts whether the bug fails an assertion, so that its effect is an abort by default
  private static Impact impact(LocatedJson.Fields fields, boolean asserts) {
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

  private static Manifest.Violation listedViolation(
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
    var fields = json.object("repair", "model", "property", "steps", "supersededBy", "kept");
    return new Need(
        repair(fields.get("repair")),
        fields.get("model").string(),
        fields.get("property").string(),
        fields.get("steps").count(),
        fields.list("supersededBy", it -> repair(it).toString()),
        fields.text("kept"));
  }

  private static Repair repair(LocatedJson json) {
    return Repairs.find(json.string()).orElseThrow(() -> json.error("no such repair"));
  }
}
