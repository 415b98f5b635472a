package tern.tla.child.explain;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tern.tla.child.tree.Formulas;
import tla2sany.semantic.SemanticNode;
import tlc2.value.impl.Value;

/// Builds the line for a [FailingPart]. A formula or value that is too long is left out, since a
/// piece of it could mislead.
final class PartLine {
  private static final int MAX_LENGTH = 160;
  private static final int MAX_VALUES = 12;

  /// Matches an expression without names, whose value is plain to see.
  private static final Pattern LITERAL =
      Pattern.compile("(?:\"[^\"]*\"|TRUE|FALSE|BOOLEAN|[^A-Za-z\"])*+");

  /// An equation for each bound name and parameter.
  private final Map<String, String> names = new LinkedHashMap<>();

  /// An equation for each other expression, by its source.
  private final Map<String, String> values = new LinkedHashMap<>();

  private final Map<String, Object> referents = new HashMap<>();

  /// Whether a name has two meanings, as it may if the formula joins text from two definitions.
  private boolean isAmbiguous;

  /// Notes the meaning of a name that the line may contain.
  @SuppressWarnings("ReferenceEquality") // comparing TLC's values may fail, or list them
  void declare(String name, Object referent) {
    var earlier = referents.putIfAbsent(name, referent);
    isAmbiguous |= earlier != null && earlier != referent;
  }

  void addName(SemanticNode name, Value value, @Nullable SemanticNode set) {
    addName(Formulas.source(name), value, set == null ? "" : Formulas.source(set));
  }

  /// Adds a bound name or a parameter, with the source of its set unless that is empty.
  void addName(String name, Value value, String set) {
    var origin = set.isEmpty() || !fits(set) ? "" : " in " + set;
    text(value).ifPresent(it -> names.putIfAbsent(name, name + " = " + it + origin));
  }

  void addValue(String source, Value value) {
    if (fits(source) && !LITERAL.matcher(source).matches()) {
      text(value)
          .filter(it -> !it.equals(source))
          .ifPresent(it -> values.putIfAbsent(source, source + " = " + it));
    }
  }

  private static Optional<String> text(Value value) {
    return Optional.of(value)
        .filter(PartScope::isListed)
        .map(Value::toString)
        .filter(PartLine::fits);
  }

  private static boolean fits(String text) {
    return text.length() <= MAX_LENGTH;
  }

  /// Returns the line for a false formula.
  String describe(SemanticNode place, String formula) {
    var start =
        "%s.tla:%s  ".formatted(place.getLocation().source(), place.getLocation().beginLine());
    if (isAmbiguous) {
      return start + "the part that begins here fails";
    }
    values.keySet().removeAll(names.keySet());
    var clauses = new ArrayList<String>();
    if (!names.isEmpty()) {
      clauses.add(" for " + String.join(", ", names.values()));
    }
    if (!values.isEmpty()) {
      clauses.add(" where " + values.values().stream().limit(MAX_VALUES).collect(joining(", ")));
    }
    return start
        + (fits(formula) ? formula + "  is false" : "the part that begins here fails")
        + String.join(",", clauses);
  }
}
