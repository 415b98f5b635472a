package tern.ceph.model.claims;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static tern.ceph.model.claims.Established.KERNEL_ONLY;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.binding.Detail;
import tern.binding.Installation;
import tern.ceph.model.claims.PropertyStatus.Origin;
import tern.ceph.model.claims.PropertyStatus.Status;
import tern.engine.report.Paper;
import tern.engine.text.Plain;
import tern.engine.text.Shell;
import tern.engine.text.Text;
import tern.engine.text.Warning;
import tern.kernel.invariant.Guarantee;

/// States the limits of a verdict: its bounds, its exemptions, and the parts that were sampled or
/// left out. A line that ends in a command is not wrapped, so that the command can be copied.
///
/// Each public method lists the sections of one kind of report. A section may have no lines.
public final class Summary {
  /// The largest number of models whose bounds are listed, and that advice names.
  private static final int MAX_LISTED_MODELS = 3;

  private static final int MAX_LISTED_PROPERTIES = 4;

  private static final String SPEC = "the TLA+ spec";

  private static final String INDENT = "  ";

  private final List<Established> runs;
  private final int width;

  private Summary(List<Established> runs, int width) {
    this.runs = runs;
    this.width = width;
  }

  /// Returns the lines that end the report of a command that checks properties in the kernel.
  public static List<String> of(List<Established> runs, int width) {
    var summary = new Summary(runs, width);
    return join(
        summary.vacuities(),
        summary.bounds(),
        summary.sampled(),
        summary.aborts(),
        summary.exemptions(it -> it.against(Guarantee.NO_HANG).findAny().isEmpty()),
        summary.builtInLeftOut(summary.skipsSpec() ? List.of(SPEC) : List.of()),
        summary.ownLeftOut());
  }

  /// Returns the lines that end the report of a search for something other than violations.
  public static List<String> ofSearch(List<Established> runs, int width) {
    var summary = new Summary(runs, width);
    var holding = summary.properties(Status.HOLDS).filter(PropertyStatus::isOwn);
    return join(
        holding.flatMap(it -> summary.wrap(it.name() + " holds in every state.")),
        summary.vacuities(),
        summary.bounds(),
        summary.aborts(),
        summary.skipsSpec() ? summary.wrap("Not checked: " + SPEC + ".") : Stream.empty(),
        summary.ownLeftOut());
  }

  /// Returns the lines that end a report on liveness, which states each exemption by itself.
  public static List<String> ofLiveness(Established run, int width) {
    var summary = new Summary(List.of(run), width);
    return join(
        summary.bounds(),
        summary.aborts(),
        summary.builtInLeftOut(List.of(SPEC)),
        summary.ownLeftOut());
  }

  /// Returns the lines that end the report on one trace, which makes no claim about other traces.
  public static List<String> ofTrace(Established run) {
    var summary = new Summary(List.of(run), Paper.PLAIN.width());
    var sampled = run.own().filter(it -> it.status() == Status.SAMPLED);
    return join(
        sampled.flatMap(it -> summary.wrap("%s holds %s.".formatted(it.name(), it.note()))),
        summary.ownLeftOut());
  }

  /// Returns the lines that end the report of `tern check`. In brief, they leave out the
  /// qualifications that would not change a reader's decision.
  public static List<String> ofCheck(List<Established> runs, int width, Detail detail) {
    var summary = new Summary(runs, width);
    if (detail != Detail.FULL) {
      return join(
          summary.vacuities(),
          summary.bounds(Bounds::briefWords, /* pointer= */ ""),
          summary.briefLeftOut(),
          summary.ownLeftOut());
    }
    return join(
        summary.wrap(GuaranteeText.explanation(runs)),
        summary.vacuities(),
        summary.bounds(),
        summary.aborts(),
        summary.exemptions(it -> it.status(Guarantee.NO_HANG).isTrue()),
        summary.builtInLeftOut(List.of()),
        summary.ownLeftOut());
  }

  @SafeVarargs
  private static List<String> join(Stream<String>... sections) {
    var lines = new ArrayList<String>();
    for (var section : sections) {
      lines.addAll(section.toList());
    }
    return lines;
  }

  private boolean skipsSpec() {
    return runs.stream().noneMatch(it -> it.sides().includeSpec());
  }

  private Stream<String> wrap(String sentence) {
    return Paper.wrap(sentence, width, INDENT.length()).stream();
  }

  /// Warns of each condition that did not arise, and names the runs unless it concerns them all.
  private Stream<String> vacuities() {
    var runsByText = new LinkedHashMap<String, List<String>>();
    for (var run : runs) {
      run.vacuitiesOfTrueInvariants()
          .forEach(it ->
              runsByText
                  .computeIfAbsent(it.sentence(run.isDecided(it)), _ -> new ArrayList<>())
                  .add(run.head().model() + " " + run.protocol().word()));
    }
    return runsByText.entrySet().stream()
        .flatMap(it -> {
          var names = it.getValue();
          var where = names.size() < runs.size() ? " (" + String.join(", ", names) + ")" : "";
          return wrap(Warning.note(it.getKey() + where).sentence());
        });
  }

  private Stream<String> bounds() {
    return bounds(Bounds::words, " --json has the bounds of each.");
  }

  /// States the bounds of each model.
  ///
  /// @param pointer the text that follows the bounds if there are too many models to list
  private Stream<String> bounds(Function<Bounds, String> words, String pointer) {
    var byModel = new LinkedHashMap<String, Bounds>();
    for (var run : runs) {
      if (run.bounds() != null) {
        byModel.merge(String.valueOf(run.head().model()), run.bounds(), Bounds::wider);
      }
    }
    if (byModel.size() > MAX_LISTED_MODELS) {
      var all = byModel.values();
      return wrap(
          Text.format(
              "Bounds: %d models of at most %d ranks, each with a few external events; %d of them allow no crash.%s",
              all.size(),
              all.stream().mapToInt(Bounds::ranks).max().orElseThrow(),
              all.stream().filter(it -> !it.allowCrash()).count(),
              pointer));
    }
    return byModel.entrySet().stream()
        .flatMap(it -> {
          var ofModel = byModel.size() == 1 ? "" : " of " + it.getKey();
          return wrap("Bounds%s: %s.".formatted(ofModel, words.apply(it.getValue())));
        });
  }

  private Stream<PropertyStatus> properties(Status status) {
    return runs.stream()
        .flatMap(it -> it.properties().stream())
        .filter(it -> it.status() == status);
  }

  private Stream<String> sampled() {
    var parts = new ArrayList<String>();
    properties(Status.SAMPLED)
        .collect(groupingBy(PropertyStatus::note, LinkedHashMap::new, toList()))
        .forEach((where, group) -> parts.add(names(group) + " " + where));
    return listing("Sampled, so not decided", parts);
  }

  private Stream<String> listing(String heading, List<String> parts) {
    return parts.isEmpty() ? Stream.empty() : wrap(heading + ": " + String.join("; ", parts) + ".");
  }

  /// Counts the built-in properties, and names those of the model's file.
  private static String names(List<PropertyStatus> group) {
    var builtIn = group.stream().filter(it -> !it.isOwn()).map(PropertyStatus::name).toList();
    var own = group.stream().filter(PropertyStatus::isOwn).map(PropertyStatus::name);
    return Stream.concat(builtIn.isEmpty() ? Stream.empty() : Stream.of(count(builtIn)), own)
        .collect(joining(", "));
  }

  private static String count(List<String> names) {
    if (names.size() > 1) {
      return names.size() + " properties";
    }
    return names.contains(Established.NO_ASSERTION) ? "the assertions" : names.getFirst();
  }

  private Stream<String> aborts() {
    return runs.stream().anyMatch(Established::aborts)
        ? wrap("An abort ends some traces early, so no step after it was checked.")
        : Stream.empty();
  }

  /// Lists the waits that the true properties of some runs ignore.
  private Stream<String> exemptions(Predicate<Established> wanted) {
    var waits =
        runs.stream()
            .filter(wanted)
            .flatMap(run ->
                run.properties().stream()
                    .filter(it -> it.status() == Status.EXEMPTED)
                    .flatMap(it -> run.exemptWaits(it.name()).stream()))
            .distinct()
            .toList();
    return listing("Not counted as a hang", waits);
  }

  /// Names the groups of built-in properties that were left out.
  private List<String> groupsLeftOut() {
    var parts = new ArrayList<String>();
    var safety = leftOut(it -> it.origin() == Origin.SAFETY);
    if (!safety.isEmpty()) {
      boolean isFew = safety.size() <= MAX_LISTED_PROPERTIES;
      parts.add(isFew ? String.join(", ", safety) : "whether the invariants hold");
    }
    var liveness = leftOut(Summary::isLiveness);
    if (!liveness.isEmpty()) {
      long all = runs.getFirst().properties().stream().filter(Summary::isLiveness).count();
      parts.add(liveness.size() == all ? "liveness" : "the remaining liveness properties");
    }
    return parts;
  }

  /// Names the built-in checks that were left out, and says whether "no hang" has exemptions.
  private Stream<String> briefLeftOut() {
    var groups = groupsLeftOut();
    if (runs.stream().anyMatch(Established::aborts)) {
      groups.add("steps after an abort");
    }
    var parts = String.join(", ", groups);
    boolean exempts = runs.stream().anyMatch(it -> it.status(Guarantee.NO_HANG) == Status.EXEMPTED);
    return wrap(
        (parts.isEmpty() ? "" : "Not checked: " + parts + ". ")
            + (exempts ? "Some waits do not count as hangs; " : "")
            + "--verbose has the details.");
  }

  /// Names the built-in checks that were left out, and the commands that run them.
  ///
  /// @param first the parts to name before any property
  private Stream<String> builtInLeftOut(List<String> first) {
    var parts = new ArrayList<>(first);
    parts.addAll(groupsLeftOut());
    runs.stream()
        .filter(run -> run.properties().stream().anyMatch(it -> it.note().equals(KERNEL_ONLY)))
        .map(it -> "the spec's action properties under " + it.protocol().word())
        .distinct()
        .forEach(parts::add);
    var livenessAdvice =
        Established.byVariant(runs).stream()
            .filter(group -> !leftOut(Summary::isLiveness).isEmpty() && deservesLiveness(group))
            .map(group -> "To check liveness: " + command("liveness", group));
    return notChecked(parts, livenessAdvice);
  }

  /// Names the file's properties that were left out, and the commands that check them.
  private Stream<String> ownLeftOut() {
    var ownAdvice =
        runs.stream()
            .filter(it -> it.sides() == Sides.KERNEL && it.isSelectable())
            .flatMap(it -> ownAdvice(it).stream())
            .distinct();
    return notChecked(leftOut(PropertyStatus::isOwn), ownAdvice);
  }

  /// Returns the command that decides the file's properties that a run has left out, if any.
  private static Optional<String> ownAdvice(Established run) {
    var leftOut =
        run.own().filter(it -> it.status() == Status.LEFT_OUT).map(PropertyStatus::origin).toList();
    if (leftOut.contains(Origin.OWN_PROPERTY)) {
      return Optional.of("Only TLC can check that: " + command("check", List.of(run)));
    }
    return leftOut.isEmpty()
        ? Optional.empty()
        : Optional.of("To check that: " + command("explore", List.of(run)));
  }

  /// Names some parts and gives the first advice in one line. Any other advice has its own line.
  private static Stream<String> notChecked(List<String> parts, Stream<String> advice) {
    if (parts.isEmpty()) {
      return Stream.empty();
    }
    var text = "Not checked: " + String.join(", ", parts) + ". " + advice.collect(joining("\n  "));
    return text.lines().map(it -> Plain.of(it.stripTrailing()));
  }

  private List<String> leftOut(Predicate<PropertyStatus> wanted) {
    return properties(Status.LEFT_OUT).filter(wanted).map(PropertyStatus::name).distinct().toList();
  }

  /// Whether some runs are on only a few models, and have found every safety property true.
  private static boolean deservesLiveness(List<Established> group) {
    return group.size() <= MAX_LISTED_MODELS
        && group.stream()
            .flatMap(it -> it.properties().stream())
            .allMatch(it ->
                it.origin() == Origin.SAFETY
                    ? it.status().isTrue()
                    : it.status() != Status.VIOLATED);
  }

  /// Returns a command line for the models of `group`, with the options that they share.
  private static String command(String name, List<Established> group) {
    var last = group.getLast().head();
    var others =
        group.stream()
            .map(it -> String.valueOf(it.head().model()))
            .filter(it -> !it.equals(last.model()))
            .distinct()
            .map(it -> Shell.quoted(it) + " ")
            .collect(joining());
    return Plain.of("%s %s %s%s".formatted(Installation.COMMAND, name, others, last.words()));
  }

  private static boolean isLiveness(PropertyStatus property) {
    return property.origin() == Origin.LIVENESS;
  }
}
