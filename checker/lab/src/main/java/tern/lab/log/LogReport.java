package tern.lab.log;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import tern.binding.report.Units;
import tern.ceph.findings.Bug;
import tern.engine.text.Text;
import tern.lab.log.LoggedMigration.Outcome;
import tern.support.UserError;

/// The migrations in a set of logs and the waits of the unfinished ones, as text or as JSON.
///
/// @param candidates finds the findings that have a sign, such as `export freezing`
/// @param out receives each line of the report
public record LogReport(
    Function<String, List<Bug>> candidates, boolean json, Consumer<String> out) {
  /// Reads `logs` and writes the report. Tells `notes` what the logs cannot show. Returns true if
  /// no migration is stuck.
  public boolean write(Logs logs, Consumer<String> notes) {
    var searched = new HashMap<String, List<Bug>>();
    var format = new MigrationFormat(sign -> searched.computeIfAbsent(sign, candidates));
    var outcomes = new TreeMap<Outcome, Long>(Comparator.comparing(it -> it.word));
    var unfinished =
        MigrationScanner.read(
            logs,
            it -> {
              outcomes.merge(it.knownOutcome(), 1L, Long::sum);
              out.accept(json ? format.json(it) : format.row(it));
            });
    var remarks = new ArrayList<>(logs.notes());
    remarks.addAll(limitsByKind(logs));
    if (logs.daemons().stream().noneMatch(DaemonLog::isOfMds)) {
      throw new UserError(remarks.getFirst());
    }
    if (!json) {
      out.accept(totals(outcomes));
      for (var migration : unfinished) {
        out.accept("");
        format.explanation(migration).forEach(out);
      }
    }
    remarks.forEach(notes);
    if (outcomes.isEmpty() && logs.daemons().stream().noneMatch(DaemonLog::isWrapped)) {
      notes.accept(
          "a migration that got stuck before these logs begin is not listed; look for a freezing"
              + " or frozen directory in ceph tell mds.NAME get subtrees");
    }
    return unfinished.stream().noneMatch(LoggedMigration::isStuck);
  }

  private static String totals(Map<Outcome, Long> outcomes) {
    long total = outcomes.values().stream().mapToLong(Long::longValue).sum();
    var counts =
        outcomes.entrySet().stream()
            .map(it -> Units.number(it.getValue()) + " " + it.getKey().word)
            .collect(joining(", "));
    return Text.count(total, "migration") + (total == 0 ? "" : ": " + counts);
  }

  /// Returns a line for each kind of log that Tern cannot read in full.
  private static List<String> limitsByKind(Logs logs) {
    var names = new TreeMap<String, List<String>>();
    for (var log : logs.daemons()) {
      for (var limit : limits(log)) {
        names.computeIfAbsent(limit, _ -> new ArrayList<>()).add(log.name());
      }
    }
    return names.entrySet().stream()
        .map(it -> String.join(", ", it.getValue()) + ": " + it.getKey())
        .toList();
  }

  private static List<String> limits(DaemonLog log) {
    var limits = new ArrayList<String>();
    if (log.isWrapped()) {
      limits.add("its lines are wrapped, so steps are missing; use the original log");
    } else if (!log.isOfMds() && log.hasUnknownPrefix()) {
      limits.add(
          "Tern cannot read the prefix of its lines; save a journal with journalctl -o"
              + " short-iso-precise");
    } else if (!log.isOfMds()) {
      limits.add(
          "no debug line of a metadata server; Tern reads the logs of ceph-mds, with debug_mds 10");
    } else if (log.hasRank() && log.debugMds() < 10) {
      var missing =
          log.debugMds() < DetailPeriod.LEVEL ? "phases and waits" : "some cancels and waits";
      limits.add("too little detail for %s; set debug_mds to 10".formatted(missing));
    }
    if (log.isOfMds() && !log.version().isEmpty() && !log.version().matches("1[468]\\..*")) {
      limits.add(
          "Ceph %s; Tern knows the lines of 14, 16 and 18, and may miss steps"
              .formatted(log.version()));
    }
    return limits;
  }
}
