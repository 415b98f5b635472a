package tern.lab.log;

import static tern.lab.log.LogText.rankName;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import tern.ceph.findings.Bug;
import tern.engine.report.Paper;
import tern.engine.text.Plain;
import tern.lab.log.LoggedMigration.Phase;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Writes one migration as text or as JSON.
///
/// @param findings finds the findings that have a sign, such as `export freezing`
record MigrationFormat(Function<String, List<Bug>> findings) {
  private static final int INDENT = 2;

  /// Returns a migration's line in the list.
  String row(LoggedMigration it) {
    var row =
        new StringBuilder(
            "%s  %s -> %s  %s"
                .formatted(
                    time(it.first),
                    rankName(it.exporter()),
                    rankName(it.importer()),
                    it.dir.path()));
    if (it.dir.isFragment()) {
      row.append(" (").append(it.dir.id()).append(')');
    }
    row.append("  ").append(it.knownOutcome().word);
    if (!it.reason.isEmpty()) {
      row.append(" (").append(it.reason).append(')');
    }
    var phases = new ArrayList<String>();
    it.phases()
        .forEach((phase, micros) ->
            phases.add(it.first.hasTime() ? phase + " " + duration(micros) : phase));
    if (!phases.isEmpty()) {
      row.append(it.isExport() ? ": " : ", at the importer: ").append(String.join(", ", phases));
    }
    return Plain.of(row.toString());
  }

  /// Returns the paragraph that says what an unfinished migration waits for.
  List<String> explanation(LoggedMigration it) {
    var wait = LoggedWait.of(it);
    var items = new ArrayList<String>();
    items.add("waits for: " + wait.what());
    if (!wait.on().isEmpty()) {
      items.add("waits on: " + String.join(", ", wait.on()));
    }
    var lastStep = it.obstacle instanceof Obstacle.Lock lock ? lock.lastLine() : it.last;
    items.add("last step: " + lastStep.place());
    items.add(stuckOrNot(it));
    for (var finding : candidates(it)) {
      var text = "candidate %s: %s".formatted(finding.name(), finding.production().confirmation());
      items.addAll(Paper.wrap(text, Paper.PLAIN.width() - INDENT, INDENT));
    }
    var heading =
        (it.isExport() ? "%s exports %s to %s: %s" : "%s imports %s from %s: %s")
            .formatted(rankName(it.first.rank()), it.dir.path(), rankName(it.peer), it.phase());
    var lines = new ArrayList<>(List.of(Plain.of(heading)));
    items.forEach(item -> lines.add(" ".repeat(INDENT) + Plain.of(item)));
    return lines;
  }

  private static String stuckOrNot(LoggedMigration it) {
    if (it.isStuck()) {
      return "stuck: no step in the next %s of the log".formatted(duration(it.waited()));
    } else if (it.needsLevel10()) {
      return "not known to be stuck: only debug_mds 10 shows every wait and cancel in this phase";
    }
    return "not known to be stuck: the log has detail for only %s after that step"
        .formatted(duration(it.waited()));
  }

  /// Returns the findings that could cause a migration's wait.
  private List<Bug> candidates(LoggedMigration it) {
    if (it.obstacle instanceof Obstacle.Journal) {
      return List.of();
    } else if (it.phase() == Phase.WARNING && !it.awaited().isEmpty()) {
      var signs =
          it.awaited().stream()
              .map(who -> it.awaitedRanks.contains(who) ? "unanswered warning" : "unanswered flush")
              .toList();
      return findings.apply(String.join(" ", signs));
    }
    return findings.apply((it.isExport() ? "export " : "import ") + it.phase().word);
  }

  /// Returns a migration as JSON: `side` says whose log it is from, `phases` are in seconds, and an
  /// unknown rank is -1.
  String json(LoggedMigration it) {
    var node =
        JsonNodeFactory.instance
            .objectNode()
            .put("start", time(it.first))
            .put("at", it.first.place())
            .put("path", it.dir.path())
            .put("dirfrag", it.dir.id())
            .put("exporter", it.exporter())
            .put("importer", it.importer())
            .put("side", it.isExport() ? "exporter" : "importer")
            .put("outcome", it.knownOutcome().word)
            .put("reason", it.reason);
    var phases = node.putObject("phases");
    it.phases().forEach((phase, micros) -> phases.put(phase, micros / 1e6));
    var waits = node.putArray("waits");
    if (it.isOpen()) {
      waits.add(waitJson(it));
      if (it.isExport() && it.other != null && it.other.isOpen()) {
        waits.add(waitJson(it.other));
      }
    }
    return JsonMapper.shared()
        .writer()
        .with(JsonWriteFeature.ESCAPE_NON_ASCII)
        .writeValueAsString(node);
  }

  private ObjectNode waitJson(LoggedMigration it) {
    var wait = LoggedWait.of(it);
    var node =
        JsonNodeFactory.instance
            .objectNode()
            .put("rank", it.first.rank())
            .put("phase", it.phase().word)
            .put("for", wait.what());
    wait.on().forEach(node.putArray("on")::add);
    node.put("at", it.last.place()).put("seconds", it.waited() / 1e6).put("stuck", it.isStuck());
    var candidates = node.putArray("candidates");
    for (var bug : candidates(it)) {
      var confirmation = bug.production().confirmation();
      candidates.addObject().put("finding", bug.name()).put("confirmation", confirmation);
    }
    return node;
  }

  /// Returns the time to the millisecond. It ends in `Z` if it is known to be UTC.
  private static String time(LogEntry entry) {
    // The extra nanosecond keeps Instant from leaving out a fraction that is zero.
    var instant = Instant.ofEpochMilli(entry.micros() / 1000).plusNanos(1);
    var time = instant.toString().substring(0, "2020-04-03T12:54:55.892".length());
    return entry.hasTime() ? time + (entry.log().namesZone() ? "Z" : "") : "no time";
  }

  private static String duration(long micros) {
    return micros < 10_000_000 ? micros / 1000 + " ms" : micros / 1_000_000 + " s";
  }
}
