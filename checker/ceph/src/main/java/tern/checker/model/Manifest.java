package tern.checker.model;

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
import tern.kernel.invariant.Invariants;
import tern.kernel.invariant.Property;
import tern.tla.UserError;
import tern.tla.config.Nearest;
import tern.words.codec.EventCodec;

/// What is known of the models. It is written by hand and only ever read here: a number that drifts
/// is a finding, not an update.
public record Manifest(List<Entry> models) {
  private static final List<String> REACHABLE =
      Stream.concat(
              new EventCodec().names().keySet().stream(),
              Invariants.all().toJavaStream().map(Property::name))
          .toList();

  /// A protocol that a model is checked under.
  public enum Protocol {
    /// As the seed does it, wrong steps included.
    SEED,
    /// With all repairs.
    SOUND;

    /// Replaces the alias `nautilus` or `repaired` at the start of `text` by the protocol's name.
    public static String withoutAlias(String text) {
      return text.replaceFirst("(?i)^nautilus\\b", "seed")
          .replaceFirst("(?i)^repaired\\b", "sound");
    }

    /// Returns the protocol with this name or alias, ignoring case.
    public static Protocol of(String word) {
      return Arrays.stream(values())
          .filter(protocol -> protocol.name().equalsIgnoreCase(withoutAlias(word)))
          .findFirst()
          .orElseThrow(() -> new UserError("no protocol " + word + "; valid names: seed, sound"));
    }

    /// As the manifest and the command line write it.
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// How large a model is, and so what is done with it.
  public enum Size {
    /// Checked when nothing in particular is asked for.
    DEFAULT,
    /// Checked when all are asked for.
    ALL,
    /// The same, but too large for the spec: the kernel alone is explored.
    LARGE;

    /// As the manifest writes it.
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// One model.
  ///
  /// @param name of its file, without the suffix
  /// @param reaches the actions that are taken, and the situations that are found, under each
  ///   protocol; what else is reached is not said
  /// @param protocols what is expected, under each protocol that it is checked under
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

  /// What is expected of a model under a protocol.
  ///
  /// @param depth states on the longest shortest path
  /// @param graphHash empty for a large model
  /// @param properties the temporal properties that hold
  public record Expected(
      long distinct,
      long transitions,
      int depth,
      String graphHash,
      List<String> properties,
      List<Violation> violations) {
    public Expected {
      properties = List.copyOf(properties);
      violations = List.copyOf(violations);
    }
  }

  /// A property that the model violates.
  ///
  /// @param steps on a shortest way there
  /// @param seedLines where the seed does it
  /// @param repair what removes it
  public record Violation(String property, int steps, String seedLines, String repair) {}

  public Manifest {
    models = List.copyOf(models);
  }

  /// What is known of a model.
  public Optional<Entry> entry(String name) {
    return models.stream().filter(entry -> entry.name().equals(name)).findFirst();
  }

  /// Reads a manifest; a [UserError] says `file:line:column:` what is wrong.
  public static Manifest read(Path file) {
    List<LocatedJson> models = LocatedJson.read(file).object("models").get("models").array();
    Set<String> names = new HashSet<>();
    return new Manifest(models.stream().map(json -> entry(json, names)).toList());
  }

  /// One of a list, in which no name may be there twice.
  private static String unique(LocatedJson json, Set<String> before) {
    String name = json.string();
    if (!before.add(name)) {
      throw json.error(name + " is listed twice");
    }
    return name;
  }

  private static Entry entry(LocatedJson json, Set<String> names) {
    LocatedJson.Fields fields =
        json.object("name", "theme", "purpose", "set", "reaches", "seed", "sound");
    Map<Protocol, Expected> protocols = new EnumMap<>(Protocol.class);
    for (Protocol protocol : Protocol.values()) {
      if (fields.has(protocol.toString())) {
        protocols.put(protocol, expected(fields.get(protocol.toString())));
      }
    }
    if (protocols.isEmpty()) {
      throw json.error("expected seed or sound");
    }
    return new Entry(
        unique(fields.get("name"), names),
        fields.get("theme").string(),
        fields.get("purpose").string(),
        fields.get("set").oneOf(Size.values()),
        fields.list("reaches", it -> known(it, REACHABLE, "action or property")),
        protocols);
  }

  private static Expected expected(LocatedJson json) {
    LocatedJson.Fields fields =
        json.object("distinct", "transitions", "depth", "graphHash", "properties", "violations");
    Set<String> violated = new HashSet<>();
    return new Expected(
        fields.get("distinct").whole(),
        fields.get("transitions").whole(),
        fields.get("depth").count(),
        fields.get("graphHash").string(),
        fields.list("properties", LocatedJson::string),
        fields.get("violations").array().stream().map(each -> violation(each, violated)).toList());
  }

  private static Violation violation(LocatedJson json, Set<String> violated) {
    LocatedJson.Fields fields = json.object("property", "steps", "seedLines", "repair");
    return new Violation(
        unique(fields.get("property"), violated),
        fields.get("steps").count(),
        fields.get("seedLines").string(),
        known(fields.get("repair"), Repairs.NAMES, "repair"));
  }

  private static String known(LocatedJson json, Collection<String> names, String what) {
    String name = json.string();
    if (!names.contains(name)) {
      throw json.error(name + " is not a known " + what + Nearest.suggestion(name, names));
    }
    return name;
  }
}
