package tern.lab.servers;

import static java.util.stream.Collectors.joining;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tern.ceph.fuzz.EventLog;
import tern.engine.text.Text;
import tern.kernel.Event;
import tern.runtime.daemon.InjectedBug;
import tern.tla.trace.TraceHeader;
import tools.jackson.databind.node.JsonNodeFactory;

/// The verdict of a run.
///
/// @param failure the failure of the cluster that ended the run, if any
/// @param tooSlow the sign of an overloaded machine that ended the run, if any
/// @param owners the final owner of each directory, as text
public record RunResult(
    RunSettings settings,
    Load load,
    Optional<String> failure,
    Optional<String> tooSlow,
    String owners,
    LogReplay.Result replay,
    FreezeStats freezes) {

  /// Whether the run has tested the cluster, and every check has passed.
  public boolean isWell() {
    return nothingFailed() && inconclusive().isEmpty();
  }

  /// Returns the reason why the run proves nothing, although no check has failed.
  public Optional<String> inconclusive() {
    return nothingFailed() ? tooSlow.or(this::whyUntested) : Optional.empty();
  }

  private Optional<String> whyUntested() {
    boolean disturbed =
        settings.monitorKills() + replay.treeChanges() > 0
            || occurred(Event.ExportLoggedFinish.class)
            || occurred(Event.Halt.class)
            || occurred(Event.PublishStopping.class);
    if (!disturbed || load.writes() == 0) {
      return Optional.of(
          "the run tested nothing: %s; raise --handovers or --kill"
              .formatted(disturbed ? "no write was acknowledged" : "nothing migrated or failed"));
    }
    return settings.setup().fault().toJavaOptional().flatMap(this::whyUnexercised);
  }

  /// Returns the reason why a fault could not have shown in this run, if there is one.
  private Optional<String> whyUnexercised(InjectedBug fault) {
    boolean needsBoth = fault == InjectedBug.EMPTY_IMPORT;
    boolean needsOnlyMigration =
        fault == InjectedBug.THAWED
            || fault == InjectedBug.EMPTY_EXPORT
            || fault == InjectedBug.LOSSY;
    boolean needsMigration = needsBoth || needsOnlyMigration;
    boolean needsFailure = !needsOnlyMigration;
    if (needsMigration && !occurred(Event.ExportLoggedFinish.class)) {
      return Optional.of("the fault %s needs a migration; raise --handovers".formatted(fault));
    }
    return needsFailure && !occurred(Event.Halt.class)
        ? Optional.of("the fault %s needs a rank to fail; raise --kill".formatted(fault))
        : Optional.empty();
  }

  private boolean occurred(Class<? extends Event> action) {
    return replay.events().stream().anyMatch(action::isInstance);
  }

  private boolean nothingFailed() {
    return failure.isEmpty()
        && load.wrong().isEmpty()
        && replay.violations().isEmpty()
        && replay.divergence().isEmpty();
  }

  /// Returns the replayed steps as an NDJSON trace.
  public String trace(TraceHeader head) {
    return EventLog.text(head, replay.events());
  }

  /// Returns the verdict as lines of text.
  public List<String> lines() {
    var rows = new LinkedHashMap<String, String>();
    rows.put("files", filesRow());
    rows.put("owners", earlyEnd().map(why -> "unknown: " + why).orElse(owners));
    rows.put("replay", replayRow());
    if (replay.treeChanges() + replay.unsent() > 0) {
      rows.put(
          "not in spec",
          Text.format(
              "directory tree changes: %,d; messages to clients lost in a kill: %,d",
              replay.treeChanges(), replay.unsent()));
    }
    rows.put(
        "invariants",
        replay.violations().isEmpty()
            ? Text.format("all hold in %,d states", replay.checked())
            : "VIOLATED: " + String.join(", ", replay.violations()));
    var millis = freezes.millis();
    if (!millis.isEmpty()) {
      rows.put(
          "frozen",
          Text.format(
              "per migration: median %.1f ms, 90 %% within %.1f ms, longest %.1f ms",
              millis.get(millis.size() / 2), ninetiethPercentile(millis), millis.getLast()));
    }
    if (!freezes.crashesByPhase().isEmpty()) {
      rows.put(
          "killed in",
          freezes.crashesByPhase().entrySet().stream()
              .map(it -> it.getKey() + ": " + it.getValue())
              .collect(joining(", ")));
    }
    return Stream.concat(
            rows.entrySet().stream().map(row -> "%-12s%s".formatted(row.getKey(), row.getValue())),
            Stream.of(summary()))
        .toList();
  }

  /// Returns the reason why the run ended before its last round, if it did.
  private Optional<String> earlyEnd() {
    return failure.or(() -> tooSlow.map(_ -> "the run ended early"));
  }

  private String filesRow() {
    var wrong = load.wrong();
    return Text.format(
        "%,d writes acknowledged; %s; %s",
        load.writes(),
        earlyEnd().isEmpty() ? Text.format("%,d files read back", load.size()) : "not read back",
        wrong.isEmpty()
            ? "none wrong"
            : Text.format("%,d WRONG: %s", wrong.size(), wrong.getFirst()));
  }

  private String replayRow() {
    return replay
        .divergence()
        .map(where -> "DIVERGES " + where)
        .orElse(
            Text.format(
                "%,d steps, all allowed by the kernel; %,d process states match the model",
                replay.events().size(), replay.compared()));
  }

  private static double ninetiethPercentile(List<Double> sorted) {
    return sorted.get(Math.ceilDiv(9 * sorted.size(), 10) - 1);
  }

  private String summary() {
    if (inconclusive().isPresent()) {
      return "The run is INCONCLUSIVE.";
    }
    return isWell() ? "All checks passed." : "At least one check FAILED.";
  }

  /// Returns the verdict as one JSON object.
  public String json() {
    var all =
        JsonNodeFactory.instance
            .objectNode()
            .put("well", isWell())
            .put("writes", load.writes())
            .put("files", load.size())
            .put("wrongFiles", load.wrong().size())
            .put("steps", replay.events().size())
            .put("compared", replay.compared())
            .put("checked", replay.checked())
            .put("treeChanges", replay.treeChanges())
            .put("unsent", replay.unsent());
    failure.ifPresent(why -> all.put("failure", why));
    inconclusive().ifPresent(why -> all.put("inconclusive", why));
    replay.divergence().ifPresent(where -> all.put("divergence", where));
    replay.violations().forEach(all.putArray("violations")::add);
    freezes.millis().forEach(all.putArray("frozenMillis")::add);
    freezes.crashesByPhase().forEach(all.putObject("diedIn")::put);
    return all.toString();
  }
}
