package tern.checker.lab.log;

import static java.util.stream.Collectors.joining;
import static tern.checker.lab.log.LoggedMigration.name;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import tern.checker.binding.report.Units;
import tern.checker.ceph.findings.Bug;
import tern.checker.engine.Text;
import tern.checker.lab.log.LoggedMigration.Phase;
import tern.harness.Paper;
import tern.harness.Plain;
import tern.tla.UserError;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/// The migrations in a set of logs and the waits of the unfinished ones, as text or as JSON.
///
/// @param candidates finds the findings that have a sign, such as `export freezing`
/// @param out receives each line of the report
public record LogReport(
    Function<String, List<Bug>> candidates, boolean json, Consumer<String> out) {
  /// The microseconds without a step after which a migration is called stuck.
  static final long STUCK = 10_000_000;

  public LogReport {
    var search = candidates;
    var known = new HashMap<String, List<Bug>>();
    candidates = sign -> known.computeIfAbsent(sign, search);
  }

  /// Reads `logs` and writes the report. Tells `notes` what the logs cannot show. Returns true if
  /// no migration is stuck.
  public boolean write(Logs logs, Consumer<String> notes) {
    var outcomes = new TreeMap<String, Long>();
    var unfinished =
        MigrationScanner.read(
            logs,
            it -> {
              outcomes.merge(outcome(it), 1L, Long::sum);
              out.accept(json ? json(it) : Plain.of(row(it)));
            });
    if (logs.daemons().stream().allMatch(it -> it.debugMds() < 0)) {
      throw new UserError(
          Stream.concat(logs.notes().stream(), limits(logs)).findFirst().orElseThrow());
    }
    if (!json) {
      long count = outcomes.values().stream().mapToLong(it -> it).sum();
      var counts =
          outcomes.entrySet().stream().map(it -> Units.number(it.getValue()) + " " + it.getKey());
      out.accept(
          Text.count(count, "migration")
              + (count == 0 ? "" : counts.collect(joining(", ", ": ", ""))));
      unfinished.forEach(this::explain);
    }
    logs.notes().forEach(notes);
    limits(logs).forEach(notes);
    if (outcomes.isEmpty() && logs.daemons().stream().noneMatch(it -> it.isWrapped)) {
      notes.accept(
          "a migration that got stuck before these logs begin is not listed; look for a freezing or frozen directory in ceph tell mds.NAME get subtrees");
    }
    return unfinished.stream().noneMatch(LogReport::isStuck);
  }

  /// Returns a line for each kind of log that Tern cannot read in full.
  private static Stream<String> limits(Logs logs) {
    var names = new TreeMap<String, List<String>>();
    for (var log : logs.daemons()) {
      Consumer<String> add =
          limit -> names.computeIfAbsent(limit, _ -> new ArrayList<>()).add(log.name());
      if (log.isWrapped) {
        add.accept("its lines are wrapped, so steps are missing; use the original log");
      } else if (log.debugMds() < 0) {
        add.accept(
            log.hasUnknownPrefix
                ? "Tern cannot read the prefix of its lines; save a journal with journalctl -o short-iso-precise"
                : "no debug line of a metadata server; Tern reads the logs of ceph-mds, with debug_mds 10");
      } else if (log.hasRank() && log.debugMds() < 10) {
        add.accept(
            "too little detail for %s; set debug_mds to 10"
                .formatted(log.debugMds() < 7 ? "phases and waits" : "some cancels and waits"));
      }
      if (log.debugMds() >= 0 && !log.version().matches("|1[468]\\..*")) {
        add.accept(
            "Ceph %s; Tern knows the lines of 14, 16 and 18, and may miss steps"
                .formatted(log.version()));
      }
    }
    return names.entrySet().stream()
        .map(it -> String.join(", ", it.getValue()) + ": " + it.getKey());
  }

  /// Returns true if the log shows a long wait. Below level 10, it would not show a cancel in the
  /// first phases.
  private static boolean isStuck(LoggedMigration it) {
    return it.waited() >= STUCK && !needsLevel10(it);
  }

  private static boolean needsLevel10(LoggedMigration it) {
    return it.isBefore(Phase.DISCOVERED) && it.last.log().debugMds() < 10;
  }

  /// Returns the outcome. The importer may know it if the exporter's log does not show it.
  private static String outcome(LoggedMigration it) {
    return it.outcome.matches("interrupted|unknown")
            && it.other != null
            && it.other.outcome.matches("moved|cancelled")
        ? it.other.outcome
        : it.outcome;
  }

  private static String row(LoggedMigration it) {
    var phases = new ArrayList<String>();
    boolean timed = it.first.micros() != 0;
    it.phases()
        .forEach((phase, micros) -> phases.add(timed ? phase + " " + duration(micros) : phase));
    return time(it.first)
        + "  "
        + name(it.exporter())
        + " -> "
        + name(it.importer())
        + "  "
        + it.dir.path()
        + (it.dir.id().endsWith("*") ? " (" + it.dir.id() + ")" : "")
        + "  "
        + outcome(it)
        + (it.reason.isEmpty() ? "" : " (" + it.reason + ")")
        + (phases.isEmpty()
            ? ""
            : (it.isExport ? ": " : ", at the importer: ") + String.join(", ", phases));
  }

  private void explain(LoggedMigration it) {
    var wait = LoggedWait.of(it);
    var lines = new ArrayList<String>();
    lines.add("waits for: " + wait.what());
    if (!wait.on().isEmpty()) {
      lines.add("waits on: " + String.join(", ", wait.on()));
    }
    lines.add("last step: " + (it.lock == null ? it.last : it.lock).place());
    lines.add(
        isStuck(it)
            ? "stuck: no step in the next %s of the log".formatted(duration(it.waited()))
            : "not known to be stuck: "
                + (needsLevel10(it)
                    ? "only debug_mds 10 shows every wait and cancel in this phase"
                    : "the log has detail for only %s after that step"
                        .formatted(duration(it.waited()))));
    for (var finding : candidates(it)) {
      var text = "candidate %s: %s".formatted(finding.name(), finding.production().confirmation());
      lines.addAll(Paper.wrap(text, Paper.PLAIN.width() - 2, 2));
    }
    out.accept("");
    out.accept(
        Plain.of(
            (it.isExport ? "%s exports %s to %s: %s" : "%s imports %s from %s: %s")
                .formatted(name(it.first.rank()), it.dir.path(), name(it.peer), it.phase())));
    lines.forEach(line -> out.accept("  " + Plain.of(line)));
  }

  private List<Bug> candidates(LoggedMigration it) {
    if (it.obstacle.equals(LoggedWait.JOURNAL)) {
      return List.of();
    } else if (it.phase() == Phase.WARNING && !it.awaited.isEmpty()) {
      return candidates.apply(
          it.awaited.keySet().stream()
              .map(who -> who.startsWith("r") ? "unanswered warning" : "unanswered flush")
              .collect(joining(" ")));
    }
    return candidates.apply((it.isExport ? "export " : "import ") + it.phase().word);
  }

  /// Returns a migration as JSON: `side` says whose log it is from, `phases` are in seconds, and an
  /// unknown rank is -1.
  private String json(LoggedMigration it) {
    var node =
        JsonNodeFactory.instance
            .objectNode()
            .put("start", time(it.first))
            .put("at", it.first.place())
            .put("path", it.dir.path())
            .put("dirfrag", it.dir.id());
    node.put("exporter", it.exporter())
        .put("importer", it.importer())
        .put("side", it.isExport ? "exporter" : "importer")
        .put("outcome", outcome(it))
        .put("reason", it.reason);
    var phases = node.putObject("phases");
    it.phases().forEach((phase, micros) -> phases.put(phase, micros / 1e6));
    var waits = node.putArray("waits");
    for (var side :
        it.other == null || !it.isOpen() || !it.isExport ? List.of(it) : List.of(it, it.other)) {
      if (side.isOpen()) {
        var wait = LoggedWait.of(side);
        var object =
            waits
                .addObject()
                .put("rank", side.first.rank())
                .put("phase", side.phase().word)
                .put("for", wait.what());
        wait.on().forEach(object.putArray("on")::add);
        object
            .put("at", side.last.place())
            .put("seconds", side.waited() / 1e6)
            .put("stuck", isStuck(side));
        var findings = object.putArray("candidates");
        for (var bug : candidates(side)) {
          var confirmation = bug.production().confirmation();
          findings.addObject().put("finding", bug.name()).put("confirmation", confirmation);
        }
      }
    }
    return JsonMapper.shared()
        .writer()
        .with(JsonWriteFeature.ESCAPE_NON_ASCII)
        .writeValueAsString(node);
  }

  /// Returns the time to the millisecond. It ends in `Z` if it is known to be UTC.
  private static String time(LogEntry entry) {
    var time = Instant.ofEpochMilli(entry.micros() / 1000).plusNanos(1).toString().substring(0, 23);
    return entry.micros() == 0 ? "no time" : time + (entry.log().isZoned() ? "Z" : "");
  }

  private static String duration(long micros) {
    return micros < 10_000_000 ? micros / 1000 + " ms" : micros / 1_000_000 + " s";
  }
}
