package tern.cli;

import static java.util.Objects.requireNonNull;
import static tern.cli.oracle.Machine.pick;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tern.binding.Installation;
import tern.ceph.CephBinding;
import tern.ceph.model.file.Manifest;
import tern.ceph.model.file.Manifest.Protocol;
import tern.ceph.model.file.Repairs;
import tern.cli.MainTest.Outcome;
import tern.cli.command.ModelOptions;
import tern.tla.trace.TraceHeader;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A random small model with a protocol, repairs and changed budgets, on which commands run. The
/// model may be a user's file that chooses a release, a repair or a property of its own.
final class RefereeCase {
  private static final int MAX_STATES = 2_600;

  /// The largest model for which a user's file may name a property that needs TLC.
  private static final int MAX_STATES_FOR_TLC = 400;

  /// Few files name a property, because most commands then start TLC.
  private static final int CASES_PER_OWN_PROPERTY = 30;

  private static final List<List<String>> CHANGES =
      List.of(
          List.of("MaxFailures=1"),
          List.of("MaxFailures=1", "MaxStandbys=1"),
          List.of("MaxStandbys=0"),
          List.of("MaxStops=1"),
          List.of("MaxStops=1", "MaxDrains=1"),
          List.of("MaxDrains=0"),
          List.of("MaxExports=0"),
          List.of("MaxTrims=1"),
          List.of("MaxErrors=1", "MaxStops=1"),
          List.of("Reef=TRUE"));

  private static final String MODULE =
      """
      ---- MODULE Own ----
      EXTENDS Liveness
      NoImportInv == \\A r \\in Ranks : DOMAIN mds[r].imports = {}
      ShortQueuesInv == \\A p, r \\in Ranks : Len(net[p][r]) <= 1
      KnownPeerInv == \\A r \\in Ranks : \\A d \\in DOMAIN mds[r].exports : mds[r].exports[d].peer # r
      ====
      """;

  /// The invariants of [#MODULE]: one that is false early, one that may be false, and a true one.
  static final List<String> INVARIANTS = List.of("NoImportInv", "ShortQueuesInv", "KnownPeerInv");

  final SplittableRandom random;
  final Path directory;
  final TraceHeader head;

  /// Whether the model's file names a property, so that `check` runs with TLC.
  final boolean needsTlc;

  private final Map<List<String>, Outcome> outcomes = new HashMap<>();

  private RefereeCase(SplittableRandom random, Path directory) {
    this.random = random;
    this.directory = directory;
    needsTlc = random.nextInt(CASES_PER_OWN_PROPERTY) == 0;
    var entry = pick(modelsUpTo(needsTlc ? MAX_STATES_FOR_TLC : MAX_STATES), random);
    var relevant = underSeed(entry).violations().stream().map(Manifest.Violation::repair).toList();
    var repair = pick(relevant.isEmpty() ? Repairs.NAMES : relevant, random);
    boolean isOwnFile = needsTlc || random.nextInt(3) == 0;
    var model = isOwnFile ? writeOwnFile(entry.name(), repair) : entry.name();
    SortedMap<String, String> set = new TreeMap<>();
    if (!needsTlc && random.nextBoolean()) {
      pick(CHANGES, random).forEach(change -> TraceHeader.addChange(set, change));
    }
    var allOthers = Repairs.NAMES.stream().filter(it -> !it.equals(repair)).sorted().toList();
    head =
        switch (random.nextInt(5)) {
          case 0 -> new TraceHeader(model, "seed", List.of(), set, null);
          case 1 -> new TraceHeader(model, "reef", List.of(), set, null);
          case 2 -> new TraceHeader(model, "sound", List.of(), set, null);
          case 3 -> new TraceHeader(model, "seed", List.of(repair), set, null);
          default -> new TraceHeader(model, "seed", allOthers, set, null);
        };
  }

  /// Draws cases until one is small enough.
  ///
  /// @param directory receives the files of the case
  static RefereeCase draw(long seed, Path directory) {
    var random = new SplittableRandom(seed);
    return Stream.generate(() -> new RefereeCase(random, directory))
        .filter(RefereeCase::isSmall)
        .findFirst()
        .orElseThrow();
  }

  private static List<Manifest.Entry> modelsUpTo(int states) {
    return Manifest.installed().models().stream()
        .filter(it -> underSeed(it).distinct() <= states)
        .toList();
  }

  private static Manifest.Expected underSeed(Manifest.Entry entry) {
    return requireNonNull(entry.protocols().get(Protocol.SEED));
  }

  private boolean isSmall() {
    return json("explore", "--max-states", String.valueOf(MAX_STATES)).get("complete").asBoolean();
  }

  private String writeOwnFile(String model, String repair) {
    try {
      var constant = pick(List.of("Reef = TRUE", "Repairs = {\"" + repair + "\"}", ""), random);
      var text =
          Files.readString(Installation.models().resolve(model + ".cfg"))
              .replace("CONSTANTS", "CONSTANTS " + constant);
      if (needsTlc) {
        Files.writeString(directory.resolve("Own.tla"), MODULE);
        text =
            text.replace("SPECIFICATION Spec", "SPECIFICATION FairSpec")
                + pick(List.of("PROPERTY ExportEndsProp\n", ""), random)
                + "INVARIANT "
                + pick(INVARIANTS, random);
      }
      return Files.writeString(directory.resolve("Own.cfg"), text).toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  CephBinding binding() {
    return new ModelOptions().choose(requireNonNull(head.model()), head);
  }

  /// Returns the invariants that the model's file adds.
  List<String> ownInvariants() {
    return needsTlc ? binding().file().properties().invariantNames() : List.of();
  }

  /// Returns the arguments that select the model, followed by its options.
  List<String> arguments() {
    return TranscriptTest.split(head.words());
  }

  /// Returns the options alone.
  List<String> options() {
    return arguments().subList(1, arguments().size());
  }

  /// Returns the variant as `tern diff` takes it.
  String variant() {
    var repairs = new TreeSet<>(head.repairs());
    return head.protocol() + String.join("", repairs.stream().map(it -> "+" + it).toList());
  }

  /// Runs a command line, or returns its earlier outcome.
  Outcome tern(List<String> words) {
    return outcomes.computeIfAbsent(words, _ -> MainTest.tern(words.toArray(String[]::new)));
  }

  /// Runs a command on this case.
  Outcome run(String command, String... more) {
    var words = new ArrayList<>(List.of(command));
    words.addAll(arguments());
    words.addAll(List.of(more));
    if (command.equals("check") && !needsTlc) {
      words.add("--kernel-only");
    }
    return tern(words);
  }

  JsonNode json(String command, String... more) {
    return parse(
        run(command, Stream.concat(Stream.of(more), Stream.of("--json")).toArray(String[]::new)));
  }

  /// Returns the first line of JSON that a command has printed.
  static JsonNode parse(Outcome outcome) {
    var line = outcome.out().lines().findFirst().orElseThrow(() -> new AssertionError(outcome));
    return JsonMapper.shared().readTree(line);
  }

  /// Returns the guarantees in those lines of the summary of `check` that contain `status`.
  List<String> guarantees(String status) {
    var text = run("check").out().replaceAll("\n {4,}", " ");
    var lines = text.lines().filter(it -> it.contains(status)).toList();
    return Stream.of("one owner", "no lost update", "no abort", "no hang")
        .filter(name -> lines.stream().anyMatch(it -> it.startsWith(name + "  ")))
        .toList();
  }

  @Override
  public String toString() {
    return head.words();
  }
}
