package tern.tla.load;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.engine.text.Warning;
import tern.engine.usercode.OptionalWork;
import tern.tla.config.ConfigFile;
import tern.tla.syntax.Declaration;
import tern.tla.syntax.ParsedSpec;
import tern.tla.tlc.Levels;
import tern.tla.tlc.SpecOutline;
import tern.tla.wire.PropertyShape;

/// Lists the parts of a spec and of its configuration that Tern does not check.
public record LeftOutParts(SpecEvaluator spec) {
  /// Returns the parts that random walks miss.
  public List<String> ofWalks() {
    var parts = new ArrayList<String>();
    if (namesInBehaviour(spec.parsed()).stream().anyMatch(it -> it.matches("[WS]F_.*"))) {
      parts.add("fairness");
    }
    parts.addAll(ofSearch());
    return parts;
  }

  /// Returns a doubt for each safety property, `POSTCONDITION` and `_POSSIBLE` that a check of
  /// single states and steps misses.
  public List<Warning> safetyDoubts() {
    var reason =
        " has a safety condition that no single state or step decides; write it as []P or [][A]_v, or check it with tern explore";
    var properties =
        spec.shapes().stream()
            .filter(PropertyShape::hasOtherSafety)
            .map(it -> Warning.doubtAbout(List.of(it.name()), it.name() + reason));
    return Stream.concat(spec.config().postconditions().stream(), properties).toList();
  }

  /// Returns the parts that even a complete search misses.
  public List<String> ofSearch() {
    var parts = new ArrayList<>(entries(ConfigFile.IGNORED));
    spec.service().skippedAssumptions().forEach(it -> parts.add("the ASSUME at " + it));
    spec.config()
        .names(Set.of("ACTION_CONSTRAINT", "ACTION_CONSTRAINTS"))
        .forEach(it -> parts.add("the steps that violate " + it));
    return parts;
  }

  /// Returns the entries by which TLC would visit fewer states than Tern does.
  public List<String> reductions() {
    return entries(Set.of("SYMMETRY", "VIEW"));
  }

  /// Returns the actions and the parameterless state formulas that neither the spec nor its
  /// configuration uses, such as an action that `Next` lacks, or an invariant that is not listed.
  public List<String> unusedFormulas() {
    return OptionalWork.attempt(this::findUnusedFormulas).orElse(List.of());
  }

  private List<String> findUnusedFormulas() {
    var operators = spec.service().outline().operators();
    return spec.parsed().unused().stream()
        .filter(it -> Objects.equals(it.file().getParent(), spec.module().getParent()))
        .filter(it -> !it.body().matches("<<[^<>]*>>")) // the tuple of all variables
        .map(Declaration::name)
        .filter(name -> !spec.config().mentions(name) && isActionOrOfState(operators.get(name)))
        .toList();
  }

  private static boolean isActionOrOfState(SpecOutline.@Nullable Operator it) {
    return it != null
        && (it.level() == Levels.ACTION || (it.level() == Levels.STATE && it.arity() == 0));
  }

  private List<String> entries(Set<String> keywords) {
    return spec.config().entries(keywords).stream()
        .filter(it -> !it.tokens().isEmpty())
        .map(Object::toString)
        .toList();
  }

  /// Returns the names that the behaviour of the spec uses.
  private Set<String> namesInBehaviour(ParsedSpec parsed) {
    var used = new HashSet<String>();
    spec.config()
        .names(Set.of("SPECIFICATION", "INIT", "NEXT"))
        .forEach(it -> used.addAll(parsed.usedBy(it)));
    return used;
  }
}
