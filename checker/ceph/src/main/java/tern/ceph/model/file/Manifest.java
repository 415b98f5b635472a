package tern.ceph.model.file;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.binding.Installation;
import tern.ceph.codec.EventCodec;
import tern.ceph.trace.format.EnabledRepairs;
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.support.Suggestions;
import tern.support.TextFiles;
import tern.support.UserError;

/// The expected results of each model, from `spec/models/manifest.json`. `tern check --accept`
/// updates the counts and hashes; everything else is maintained by hand.
public record Manifest(List<Entry> models) {
  /// The names that an entry's `reaches` may list: all actions and properties.
  private static final List<String> REACHABLE =
      Stream.concat(
              new EventCodec().names().keySet().stream(),
              Invariants.all().toJavaStream().map(Property::name))
          .toList();

  /// The manifest that was read last. One command may ask for it several times.
  private static volatile @Nullable Parsed last;

  private record Parsed(String text, Manifest manifest) {}

  /// A variant of the protocol under which a model is checked.
  public enum Protocol {
    /// Ceph Nautilus, including its bugs.
    SEED,
    /// Ceph Nautilus with all repairs.
    SOUND,
    /// Ceph Reef, including its bugs.
    REEF;

    /// The protocols under which every model is checked unless the user names one.
    public static final List<Protocol> USUAL = List.of(SEED, SOUND);

    /// Replaces a protocol's alias at the start of `text` with its name: `nautilus` becomes `seed`,
    /// and `repaired` becomes `sound`.
    public static String withoutAlias(String text) {
      return text.replaceFirst("(?i)^nautilus\\b", "seed")
          .replaceFirst("(?i)^repaired\\b", "sound");
    }

    /// Returns the protocol with this name or alias, ignoring case.
    public static Protocol of(String word) {
      return Arrays.stream(values())
          .filter(protocol -> protocol.name().equalsIgnoreCase(withoutAlias(word)))
          .findFirst()
          .orElseThrow(
              () -> new UserError("no variant " + word + "; valid names: seed, sound, reef"));
    }

    /// Returns the protocol by which a trace's header names these repairs. The header lists the
    /// repairs unless the protocol is `sound`.
    public static Protocol of(EnabledRepairs repairs) {
      if (repairs.reef()) {
        return REEF;
      }
      return repairs.isAll() ? SOUND : SEED;
    }

    /// Returns this protocol's name, as written in `manifest.json` and on the command line.
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The size class of a model, which determines when and how it is checked.
  public enum Size {
    /// A model that `tern check` checks by default.
    DEFAULT,
    /// A model that `tern check` checks with `--all`, but not by default.
    ALL,
    /// Checked with `--all`, but compared with the spec only with `--large`.
    LARGE;

    /// Returns the name of this size class as written in `manifest.json`.
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The values of `hashBy`.
  private enum HashBy {
    TLC,
    EVALUATOR;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The manifest's entry for one model.
  ///
  /// @param name the name of the model file, without its suffix
  /// @param reaches the actions and reachability goals that must be reached under each protocol;
  ///   others may be reached too
  /// @param protocols the expected results for each protocol under which the model is checked
  public record Entry(
      String name,
      String theme,
      String purpose,
      Size size,
      List<String> reaches,
      Map<Protocol, Expected> protocols) {
    public Entry {
      reaches = List.copyOf(reaches);
      protocols = Map.copyOf(protocols);
    }
  }

  /// The expected results of a model under one protocol.
  ///
  /// @param depth the number of states on the longest shortest path from the initial state
  /// @param graphHash the hash of the state graph; empty if the spec's graph has not been computed
  /// @param isByEvaluator whether Tern's evaluator computes that graph, since it is too large for
  ///   TLC
  /// @param properties the temporal properties that hold
  public record Expected(
      long distinct,
      long transitions,
      int depth,
      String graphHash,
      boolean isByEvaluator,
      List<String> properties,
      List<Violation> violations) {
    public Expected {
      properties = List.copyOf(properties);
      violations = List.copyOf(violations);
    }
  }

  /// An expected violation of a property.
  ///
  /// @param steps the length of a shortest counterexample
  /// @param seedLines the responsible lines in the source of Ceph Nautilus; empty if unknown
  /// @param repair the repair that removes the violation; empty if there is none
  public record Violation(String property, int steps, String seedLines, String repair) {}

  public Manifest {
    models = List.copyOf(models);
  }

  /// Returns the entry of the model with this name.
  public Optional<Entry> entry(String name) {
    return models.stream().filter(entry -> entry.name().equals(name)).findFirst();
  }

  /// Reads the `manifest.json` that comes with Tern.
  public static Manifest installed() {
    return read(Installation.models().resolve("manifest.json"));
  }

  /// Reads a manifest; throws a [UserError] with `file:line:column:` if it is malformed.
  public static Manifest read(Path file) {
    String text = TextFiles.read(file);
    Parsed parsed = last;
    if (parsed == null || !parsed.text().equals(text)) {
      parsed = new Parsed(text, readModels(LocatedJson.parse(file, text)));
      last = parsed;
    }
    return parsed.manifest();
  }

  private static Manifest readModels(LocatedJson root) {
    List<LocatedJson> models = root.object("models").get("models").array();
    Set<String> names = new HashSet<>();
    return new Manifest(models.stream().map(json -> readEntry(json, names)).toList());
  }

  /// Reads a name from `json`, adds it to the set `before`, and returns it. Throws a [UserError] if
  /// the set already contains the name.
  private static String readNewName(LocatedJson json, Set<String> before) {
    String name = json.string();
    if (!before.add(name)) {
      throw json.error(name + " is listed twice");
    }
    return name;
  }

  private static Entry readEntry(LocatedJson json, Set<String> names) {
    LocatedJson.Fields fields =
        json.object("name", "theme", "purpose", "set", "reaches", "seed", "sound", "reef");
    Map<Protocol, Expected> protocols = new EnumMap<>(Protocol.class);
    for (Protocol protocol : Protocol.values()) {
      if (fields.has(protocol.toString())) {
        protocols.put(protocol, readExpected(fields.get(protocol.toString())));
      }
    }
    if (protocols.isEmpty()) {
      throw json.error("expected seed or sound");
    }
    return new Entry(
        readNewName(fields.get("name"), names),
        fields.get("theme").string(),
        fields.get("purpose").string(),
        fields.get("set").oneOf(Size.values()),
        fields.list("reaches", it -> readKnownName(it, REACHABLE, "action or property")),
        protocols);
  }

  private static Expected readExpected(LocatedJson json) {
    LocatedJson.Fields fields =
        json.object(
            "distinct", "transitions", "depth", "graphHash", "hashBy", "properties", "violations");
    Set<String> violated = new HashSet<>();
    return new Expected(
        fields.get("distinct").whole(),
        fields.get("transitions").whole(),
        fields.get("depth").count(),
        fields.get("graphHash").string(),
        fields.has("hashBy") && fields.get("hashBy").oneOf(HashBy.values()) == HashBy.EVALUATOR,
        fields.list("properties", LocatedJson::string),
        fields.get("violations").array().stream()
            .map(each -> readViolation(each, violated))
            .toList());
  }

  private static Violation readViolation(LocatedJson json, Set<String> violated) {
    LocatedJson.Fields fields = json.object("property", "steps", "seedLines", "repair");
    return new Violation(
        readNewName(fields.get("property"), violated),
        fields.get("steps").count(),
        fields.has("seedLines") ? fields.get("seedLines").string() : "",
        fields.has("repair") ? readKnownName(fields.get("repair"), Repairs.NAMES, "repair") : "");
  }

  private static String readKnownName(LocatedJson json, Collection<String> names, String what) {
    String name = json.string();
    if (!names.contains(name)) {
      throw json.error(name + " is not a known " + what + Suggestions.suggestion(name, names));
    }
    return name;
  }
}
