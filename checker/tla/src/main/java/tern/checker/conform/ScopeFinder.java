package tern.checker.conform;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import tern.checker.tlc.SpecOutline;
import tern.checker.tlc.TlcJar;
import tern.checker.tlc.TlcResult;
import tern.checker.tlc.Verdict;
import tern.harness.Assumes;
import tern.harness.Fairness;
import tern.harness.Property;
import tern.harness.Property.Kind;
import tern.tla.config.ConfigFile;
import tern.tla.config.ConfigToken;
import tern.tla.syntax.Declaration;
import tern.tla.syntax.ParsedSpec;

/// Works out the [ComparisonScope] of a user's protocol from its spec and the spec's configuration.
record ScopeFinder(
    Object protocol, Path module, ParsedSpec spec, ConfigFile config, SpecOutline outline) {
  // The levels of TLA+ formulas. Level 0 is a constant, and level 2 an action.
  private static final int STATE = 1;
  private static final int TEMPORAL = 3;

  /// The operators of the standard modules whose results TLC draws at random.
  static final List<String> RANDOM =
      List.of("RandomElement", "RandomSubset", "RandomSetOfSubsets", "RandomSubsetSet");

  /// Whether the spec defines a property's name as a formula that can be evaluated in one state,
  /// and the property's test stands for that formula.
  static boolean isPredicate(SpecOutline outline, Property<?> property) {
    var operator = outline.operators().get(property.name());
    return property.kind() != Kind.LEADS_TO
        && property.kind() != Kind.NO_DEADLOCK
        && property.kind() != Kind.EVERY_STEP
        && operator != null
        && operator.arity() == 0
        && operator.level() <= STATE;
  }

  /// Returns the scope of a comparison.
  ///
  /// @param properties the protocol's properties
  /// @param sideNotes the notes on the protocol's side of the comparison, and on the library
  /// @param equal whether the graphs are equal
  /// @param run the run of TLC that checked the properties of the configuration
  ComparisonScope scope(
      List<? extends Property<?>> properties,
      List<String> sideNotes,
      boolean equal,
      TlcJar tlc,
      TlcResult run) {
    var names = properties.stream().map(Property::name).distinct().toList();
    var compared = new ArrayList<String>();
    var temporal = new ArrayList<String>();
    var javaOnly = new ArrayList<String>();
    for (var name : names) {
      boolean shared =
          properties.stream().anyMatch(it -> it.name().equals(name) && isPredicate(outline, it));
      (shared ? compared : has(name, TEMPORAL) ? temporal : javaOnly).add(name);
    }
    var specOnly = new TreeSet<>(config.names(ConfigFile.CHECKS));
    specOnly.addAll(unusedFormulas());
    names.forEach(specOnly::remove);
    var notes = new ArrayList<>(notes());
    notes.addAll(sideNotes);
    for (var operator : RANDOM.stream().filter(spec.tokens()::contains).toList()) {
      if (spec.declarations(operator).isEmpty()) {
        notes.add(
            ComparisonScope.WARNING
                + "TLC tries only some results of %s, so the spec may have steps that were not compared: use \\E"
                    .formatted(operator));
      }
    }
    for (var it : config.after("PROPERTY", "PROPERTIES")) {
      if (has(it.text(), STATE)) {
        notes.add(
            ComparisonScope.WARNING
                + "%s: %s is a state predicate, so TLC tests it only in the initial states: use INVARIANT"
                    .formatted(config.place(it.line()), it.text()));
      }
    }
    var fairness =
        protocol instanceof Assumes<?> own ? own.fairness() : List.of(Fairness.byDefault());
    if (equal
        && !outline.fairness()
        && properties.stream().anyMatch(it -> it.kind().isLiveness())
        && !fairness.stream().allMatch(Fairness.none()::equals)) {
      notes.add(
          "the class's liveness properties assume %s fairness, but the spec has no fairness"
              .formatted(fairness.equals(List.of(Fairness.byDefault())) ? "weak" : "its declared"));
    }
    return new ComparisonScope(
        tlc.version(),
        compared,
        javaOnly,
        List.copyOf(specOnly),
        temporal,
        run.verdict() instanceof Verdict.Holds ? checks() : List.of(),
        notes,
        run.warnings());
  }

  private boolean has(String name, int level) {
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
        .filter(name -> (has(name, STATE) || has(name, TEMPORAL)) && !config.mentions(name))
        .toList();
  }

  /// Returns the notes on the configuration, in the order of its lines.
  private List<String> notes() {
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
    for (var it : config.assignments()) {
      var name = it.name().text();
      if (outline.operators().containsKey(name) || it.sign().is("!")) {
        notes.put(
            it.name(), "the spec was compared with its definition of %s replaced".formatted(name));
      } else if (it.isSubstitution() && ByName.hasComponent(protocol, name)) {
        notes.put(it.name(), "the value of %s was not compared with the class's".formatted(name));
      }
    }
    return notes.entrySet().stream()
        .map(note -> config.place(note.getKey().line()) + ": " + note.getValue())
        .toList();
  }
}
