package tern.checker.conform;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import tern.harness.Assumes;
import tern.harness.Fairness;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.tla.config.AssignedConstants;
import tern.tla.config.ConfigFile;
import tern.tla.config.ConfigToken;
import tern.tla.syntax.Declaration;
import tern.tla.syntax.ParsedSpec;
import tern.tla.tlc.Levels;
import tern.tla.tlc.SpecOutline;
import tern.tla.tlc.SpecRemarks;
import tern.tla.tlc.TlcJar;
import tern.tla.translate.Constants;
import tern.tla.wire.Remark;

/// Works out the [ComparisonScope] of a user's protocol from its spec and the spec's configuration.
record ScopeFinder(
    Object protocol, Path module, ParsedSpec spec, ConfigFile config, SpecOutline outline) {
  /// Whether the spec defines a property's name as a formula that can be evaluated in one state,
  /// and the property's test stands for that formula.
  static boolean isPredicate(SpecOutline outline, Property<?> property) {
    var operator = outline.operators().get(property.name());
    return property.kind() != Kind.LEADS_TO
        && property.kind() != Kind.NO_DEADLOCK
        && property.kind() != Kind.EVERY_STEP
        && operator != null
        && operator.arity() == 0
        && operator.level() <= Levels.STATE;
  }

  /// Returns the scope of a comparison.
  ///
  /// @param properties the protocol's properties
  /// @param sideNotes the notes on the protocol's side of the comparison, and on the library
  /// @param sideWarnings the warnings about the protocol
  /// @param graphs the outcome of comparing the state graphs
  /// @param holds whether the properties of the configuration are known to hold
  ComparisonScope scope(
      List<? extends Property<?>> properties,
      List<String> sideNotes,
      List<String> sideWarnings,
      Outcome graphs,
      TlcJar tlc,
      boolean holds,
      SpecRemarks remarks) {
    var names = properties.stream().map(Property::name).distinct().toList();
    var compared = new ArrayList<String>();
    var temporal = new ArrayList<String>();
    var javaOnly = new ArrayList<String>();
    for (var name : names) {
      boolean shared =
          properties.stream().anyMatch(it -> it.name().equals(name) && isPredicate(outline, it));
      if (shared) {
        compared.add(name);
      } else if (defines(name, Levels.TEMPORAL)) {
        temporal.add(name);
      } else {
        javaOnly.add(name);
      }
    }
    var specOnly = new TreeSet<>(config.names(ConfigFile.CHECKS));
    specOnly.addAll(unusedFormulas());
    names.forEach(specOnly::remove);
    var notes = new ArrayList<>(configNotes());
    notes.addAll(sideNotes);
    var warnings = new ArrayList<>(sideWarnings);
    remarks.all().forEach(it -> warnings.add(it.text()));
    if (graphs instanceof Outcome.Equal) {
      fairnessNote(properties).ifPresent(notes::add);
    }
    return new ComparisonScope(
        tlc.version(),
        compared,
        javaOnly,
        List.copyOf(specOnly),
        temporal,
        holds ? checks() : List.of(),
        notes,
        remarks.texts(Remark.Kind.TLC_WARNING),
        warnings);
  }

  /// Returns a note if the class's liveness rests on fairness that the spec lacks.
  private Optional<String> fairnessNote(List<? extends Property<?>> properties) {
    var fairness =
        protocol instanceof Assumes<?> own ? own.fairness() : List.of(Fairness.byDefault());
    if (outline.fairness()
        || properties.stream().noneMatch(it -> it.kind().isLiveness())
        || fairness.stream().allMatch(Fairness.none()::equals)) {
      return Optional.empty();
    }
    return Optional.of(
        "the class's liveness properties assume %s fairness, but the spec has no fairness"
            .formatted(fairness.equals(List.of(Fairness.byDefault())) ? "weak" : "its declared"));
  }

  /// Whether the spec has a parameterless operator of this name and level.
  private boolean defines(String name, int level) {
    var operator = outline.operators().get(name);
    return operator != null && operator.arity() == 0 && operator.level() == level;
  }

  private List<String> checks() {
    var checks = new ArrayList<>(config.names(ConfigFile.CHECKS));
    if (config.checksDeadlock()) {
      checks.add("no deadlock");
    }
    return checks;
  }

  /// Returns the state and temporal formulas that neither the spec nor its configuration uses. TLA+
  /// does not mark properties, but such a formula has no other purpose.
  private List<String> unusedFormulas() {
    return spec.unused().stream()
        .filter(
            it -> Objects.equals(it.file().getParent(), module.getParent())) // not the library's
        .map(Declaration::name)
        .filter(name ->
            (defines(name, Levels.STATE) || defines(name, Levels.TEMPORAL))
                && !config.mentions(name))
        .toList();
  }

  /// Returns the notes on the configuration, in the order of its lines.
  private List<String> configNotes() {
    var notes = new TreeMap<ConfigToken, String>(Comparator.comparingInt(ConfigToken::start));
    for (var entry : config.entries(ConfigFile.IGNORED)) {
      var effect =
          switch (entry.keyword().text()) {
            case "VIEW" -> "left out: states were compared and checked by all their variables";
            case "SYMMETRY" ->
                "left out: all states were compared and checked, also symmetric ones";
            default -> "ignored";
          };
      notes.put(entry.keyword(), entry + " was " + effect);
    }
    for (var entry : config.entries(ConfigFile.CONSTRAINTS)) {
      notes.put(entry.keyword(), entry + " bounds both sides: steps beyond it were not compared");
    }
    for (var it : new AssignedConstants(config).effective()) {
      var name = it.name().text();
      if (outline.operators().containsKey(name) || it.sign().is("!")) {
        notes.put(
            it.name(), "the spec was compared with its definition of %s replaced".formatted(name));
      } else if (it.isSubstitution() && Constants.hasComponent(protocol, name)) {
        notes.put(it.name(), "the value of %s was not compared with the class's".formatted(name));
      }
    }
    return notes.entrySet().stream()
        .map(note -> config.place(note.getKey().line()) + ": " + note.getValue())
        .toList();
  }
}
