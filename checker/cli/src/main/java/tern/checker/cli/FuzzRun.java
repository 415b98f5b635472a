package tern.checker.cli;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tern.checker.ceph.CephBinding;
import tern.checker.ceph.CephTrace;
import tern.checker.engine.Question;
import tern.checker.engine.fuzz.Campaign;
import tern.checker.engine.fuzz.Causes;
import tern.checker.engine.fuzz.CorpusDirectory;
import tern.checker.engine.fuzz.Found;
import tern.checker.engine.fuzz.Hit;
import tern.checker.engine.fuzz.Plan;
import tern.checker.engine.fuzz.Triage;
import tern.checker.explore.Member;
import tern.checker.findings.Findings;
import tern.checker.fuzz.ClusterTarget;
import tern.checker.fuzz.CorpusKeys;
import tern.checker.fuzz.EventLog;
import tern.checker.fuzz.FaultyTarget;
import tern.checker.fuzz.Reach;
import tern.checker.fuzz.Target;
import tern.checker.model.Manifest;
import tern.checker.page.PageFile;
import tern.harness.Fault;
import tern.harness.OneLine;
import tern.harness.Paper;
import tern.harness.Plain;
import tern.kernel.cluster.Cluster;
import tern.tla.OutputFile;
import tern.tla.TextFiles;
import tern.tla.UserError;
import tern.tla.trace.NdjsonTrace;
import tern.words.format.Account;
import tern.words.situation.Situation;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A campaign of `fuzz` on one model, and its report.
final class FuzzRun {
  private final CephBinding chosen;
  private final @Nullable Situation situation;
  private final FuzzOptions options;
  private final Plan plan;
  private final PrintWriter out;
  private final @Nullable Reach reach;
  private final Target target;

  private final Campaign campaign;
  private final Triage triage;
  private final Map<Found, Path> files = new HashMap<>();
  private final Map<Path, Account> pages = new HashMap<>();

  FuzzRun(
      CephBinding chosen,
      @Nullable Situation situation,
      FuzzOptions options,
      Plan plan,
      int scale,
      PrintWriter out) {
    this.chosen = chosen;
    this.situation = situation;
    this.options = options;
    this.plan = plan;
    this.out = out;
    var model = chosen.model();
    List<Question<Cluster, Member>> questions =
        situation == null
            ? ClusterTarget.properties(model)
            : List.of(
                Question.ofState(
                    situation.text(), Question.Kind.INVARIANT, situation.in(model).negate()));
    boolean reliable = options.faults().isEmpty();
    this.reach =
        chosen.expected().filter(_ -> reliable).map(it -> Reach.of(entry(chosen), it)).orElse(null);
    this.target =
        reliable
            ? new ClusterTarget(model, questions, reach == null ? null : reach.census())
            : new FaultyTarget(model, questions, options.faults(), scale);
    var corpus =
        options
            .corpus(chosen.file().name(), CorpusKeys.of(chosen.config().constants()))
            .map(CorpusDirectory::new)
            .orElse(null);
    this.campaign = new Campaign(target.subject(), plan, corpus);
    var causes =
        situation == null ? target.causes(Findings.of(ModelOptions.spec()).all()) : Causes.NONE;
    this.triage = new Triage(target.subject(), causes, target.searchLimit());
  }

  private static Manifest.Entry entry(CephBinding chosen) {
    return Manifest.read(ModelOptions.directory().resolve("manifest.json"))
        .entry(chosen.file().name())
        .orElseThrow();
  }

  /// Fuzzes and reports; returns whether something was found. What depends on the clock goes to
  /// `err`.
  boolean run(PrintWriter err) {
    (options.json() ? err : out).println(heading(chosen, plan));
    var late = plan.clock();
    try (var meter = new FuzzMeter(campaign::events, err)) {
      campaign.run(hits -> {
        for (var hit : hits) {
          if (!isDone() && isWanted(hit, late)) {
            triage
                .add(hit)
                .ifPresent(found -> {
                  meter.clear();
                  report(found);
                });
          }
        }
        meter.show(() ->
            "%d found, %s"
                .formatted(
                    triage.found().size(),
                    reach == null
                        ? "%,d novel states".formatted(campaign.corpus())
                        : reach.text(campaign)));
        return isDone() || (reach != null && reach.isAll());
      });
      (options.json() ? List.of(json().toString()) : summary())
          .forEach(line -> {
            meter.clear();
            out.println(line);
          });
      out.flush();
    }
    writePages(err);
    return !triage.found().isEmpty();
  }

  /// Pages come last, as the first may have to be built, and a run is worth as much without them.
  private void writePages(PrintWriter err) {
    try {
      pages.forEach((file, account) -> OutputFile.write(file, PageFile.of(new CephTrace(account))));
    } catch (UserError e) {
      err.println("tern: no pages: " + OneLine.of(String.valueOf(e.getMessage())));
    }
  }

  /// When the time is over, a property is still reported, but no further cause of it.
  private boolean isWanted(Hit hit, BooleanSupplier late) {
    return situation != null
        ? hit.name().equals(situation.text())
        : !late.getAsBoolean()
            || triage.found().stream().noneMatch(it -> it.name().equals(hit.name()));
  }

  private boolean isDone() {
    return (situation != null || options.untilFirst()) && !triage.found().isEmpty();
  }

  /// Each violation is printed or written at once: a killed run loses none.
  private void report(Found found) {
    campaign.keep(found);
    var trace = FuzzedTrace.of(chosen, target, found.name(), found.cause(), found.schedule());
    var output = options.output();
    if (output.isPresent()) {
      var name = FuzzOptions.fileName(chosen.file().name(), label(found), found.cause());
      files.put(found, trace.write(output.get(), name));
      if (trace.isOfSpec()) {
        pages.put(output.get().resolve(name + ".html"), trace.account());
      }
    } else if (!options.json()) {
      new FormatOptions().print(paper -> "\n" + trace.diagram(paper), out);
    }
  }

  private String label(Found found) {
    return situation == null ? found.name() : "situation";
  }

  private List<Found> shortestFirst() {
    return triage.found().stream()
        .sorted(Comparator.comparingInt(it -> it.schedule().size()))
        .toList();
  }

  private List<String> summary() {
    var lines = new ArrayList<String>();
    for (var found : shortestFirst()) {
      lines.add(
          "✗ %s: %d steps (%s), found at event %,d"
              .formatted(
                  OneLine.of(found.name()),
                  found.schedule().size(),
                  found.shortest() ? "shortest" : "from " + found.hit().schedule().size(),
                  found.hit().events()));
      if (situation == null) {
        lines.add(
            "  "
                + (found.cause().isEmpty()
                    ? "no single repair removes it"
                    : "removed by: " + found.cause()));
      }
      Optional.ofNullable(files.get(found)).ifPresent(file -> lines.add("  " + file));
    }
    lines.addFirst(lines.isEmpty() ? "Nothing found." : "");
    lines.add(
        "%,d events in %,d walks, %,d novel states"
            .formatted(campaign.events(), campaign.walks(), campaign.corpus()));
    if (reach != null) {
      if (!isDone()) {
        lines.addAll(Paper.wrap("Reached " + reach.text(campaign) + ".", Paper.LEAST, 2));
      }
      lines.addAll(
          Paper.wrap(
              "This model has %,d states: tern %s does better, it misses none. Fuzzing is for larger bounds, such as --scale 3."
                  .formatted(reach.searched().distinct(), situation == null ? "explore" : "find"),
              Paper.LEAST,
              0));
    } else if (options.faults().isEmpty() && campaign.isSaturated()) {
      lines.add(
          "Walks have long found nothing novel: tern explore may complete, and miss nothing.");
    }
    return lines;
  }

  static String heading(CephBinding chosen, Plan plan) {
    return Plain.of(
        "Fuzzing %s (%s), --random-seed %d"
            .formatted(chosen.head().model(), chosen.protocol(), plan.seed()));
  }

  /// What was fuzzed, and how.
  static ObjectNode json(CephBinding chosen, Plan plan) {
    var json =
        JsonNodeFactory.instance
            .objectNode()
            .put("model", chosen.head().model())
            .put("protocol", chosen.protocol());
    chosen.head().set().forEach(json.putObject("set")::put);
    return json.put("randomSeed", plan.seed()).put("threads", plan.threads());
  }

  private ObjectNode json() {
    var json = json(chosen, plan);
    options.faults().stream().map(Fault::toString).forEach(json.putArray("network")::add);
    json.put("events", campaign.events())
        .put("walks", campaign.walks())
        .put("corpus", campaign.corpus());
    if (reach != null) {
      var coverage =
          json.putObject("coverage")
              .put("states", reach.census().states())
              .put("distinct", reach.searched().distinct())
              .put("steps", reach.census().steps())
              .put("transitions", reach.searched().transitions());
      reach.never(campaign).forEach(coverage.putArray("never")::add);
    }
    var violations = json.putArray("violations");
    for (var found : shortestFirst()) {
      var object =
          violations
              .addObject()
              .put("property", found.name())
              .put("repair", found.cause().isEmpty() ? null : found.cause())
              .put("event", found.hit().events())
              .put("steps", found.schedule().size())
              .put("shortest", found.shortest());
      Optional.ofNullable(files.get(found)).ifPresent(file -> object.put("file", file.toString()));
      object.putArray("trace").addAll(NdjsonTrace.steps(target.behaviour(found.schedule())));
    }
    return json;
  }

  /// The longest walk as a trace.
  String log() {
    return EventLog.text(chosen.head(), ((ClusterTarget) target).events(campaign.longest()));
  }

  /// Takes the steps in a file, one name on each line; returns whether they end in a violation.
  boolean replay(Path file) {
    var schedule =
        TextFiles.read(file).lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    var subject = target.subject();
    subject.reset();
    try {
      IntStream.range(0, schedule.size()).forEach(i -> subject.take(subject.require(schedule, i)));
    } catch (IllegalArgumentException e) {
      throw new UserError(file + ": " + e.getMessage(), e);
    }
    var violated = subject.violated().stream().findFirst();
    new FormatOptions()
        .print(
            FuzzedTrace.of(
                    chosen, target, violated.orElse("nothing is wrong"), Causes.UNKNOWN, schedule)
                ::diagram,
            out);
    return violated.isPresent();
  }
}
