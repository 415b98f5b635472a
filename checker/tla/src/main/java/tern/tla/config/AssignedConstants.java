package tern.tla.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tern.checker.value.Value;
import tern.tla.config.ConfigFile.Assignment;
import tern.tla.trace.ValueReader;

/// The meaning of a configuration's assignments: which of them count, and what the names in their
/// values stand for.
///
/// In a value that TLC can read, every name is a model value. In any [other
/// value][Assignment#needsOperator], a name that the file assigns stands for its value, and the
/// remaining names are model values.
public final class AssignedConstants {
  private final ConfigFile file;

  /// The assignment that counts, for each name that has a [whole one][Assignment#isWhole].
  private final Map<String, Assignment> counting = new HashMap<>();

  private final Set<String> assigned = new HashSet<>();

  public AssignedConstants(ConfigFile file) {
    this.file = file;
    for (var it : file.assignments()) {
      assigned.add(it.name().text());
      if (it.isWhole()) {
        counting.merge(it.name().text(), it, AssignedConstants::prevailing);
      }
    }
  }

  /// Returns the later of two assignments, unless TLC itself would take the earlier one.
  private static Assignment prevailing(Assignment earlier, Assignment later) {
    return earlier.isSubstitution() && later.isLiteral() ? earlier : later;
  }

  /// Returns the assignments that count, in the order of the file.
  public List<Assignment> effective() {
    return file.assignments().stream().filter(it -> !isOverruled(it)).toList();
  }

  /// Returns the assignments that do not count, since the constant has another one.
  public List<Assignment> overruled() {
    return file.assignments().stream().filter(this::isOverruled).toList();
  }

  private boolean isOverruled(Assignment it) {
    return it.isWhole() && !it.equals(counting.get(it.name().text()));
  }

  /// Returns the assignment that gives a name its value.
  public Optional<Assignment> of(String name) {
    return Optional.ofNullable(counting.get(name));
  }

  /// Whether a name in the value of an assignment is a model value.
  public boolean isModelValue(String name, Assignment in) {
    return in.isLiteral() || !assigned.contains(name);
  }

  /// Returns an assignment's value, in which a model value is the string of its name. Empty if only
  /// TLC can compute the value.
  public Optional<Value> value(Assignment assignment) {
    try {
      return text(assignment, new HashSet<>()).map(ValueReader::parse);
    } catch (ValueReader.BadText ignored) {
      return Optional.empty();
    }
  }

  /// Returns the text of a value, with the values of the constants in place of their names.
  ///
  /// @param enclosing the names whose values are being replaced, so that a cycle ends
  private Optional<String> text(Assignment assignment, Set<String> enclosing) {
    if (assignment.isSubstitution() || !enclosing.add(assignment.name().text())) {
      return Optional.empty();
    }
    var texts = new HashMap<String, String>();
    for (var name : assignment.names()) {
      var text =
          isModelValue(name, assignment)
              ? Optional.of(name)
              : of(name).flatMap(it -> text(it, enclosing));
      if (text.isEmpty()) {
        return text;
      }
      texts.put(name, text.get());
    }
    enclosing.remove(assignment.name().text());
    return Optional.of(assignment.valueText(name -> texts.getOrDefault(name, name)));
  }

  /// Returns a sentence for each assignment that does not count.
  public List<String> repetitions() {
    var sentences = new ArrayList<String>();
    for (var lost : overruled()) {
      var kept = of(lost.name().text()).orElseThrow();
      boolean isLast = kept.name().start() > lost.name().start();
      int first = Math.min(kept.name().line(), lost.name().line());
      int second = Math.max(kept.name().line(), lost.name().line());
      var lines = first == second ? "line " + first : "lines " + first + " and " + second;
      sentences.add(
          "%s: %s is assigned twice, in %s; as in TLC, %s counts: remove the other"
              .formatted(
                  file.place(second),
                  kept.name().shown(),
                  lines,
                  isLast ? "the last value" : "the one with <-"));
    }
    return sentences;
  }

  /// Returns a sentence for each model value whose name has another meaning in the spec. An
  /// assignment such as `Nil = Nil` declares that this is intended.
  ///
  /// @param isInSpec tests whether the spec declares or defines a name
  public List<String> mistakenModelValues(Predicate<String> isInSpec) {
    var sentences = new ArrayList<String>();
    for (var assignment : effective()) {
      var constant = assignment.name();
      for (var name : assignment.isSubstitution() ? List.<String>of() : assignment.names()) {
        boolean isIntended = constant.is(name) || isAssignedItself(name);
        if (isModelValue(name, assignment) && !isIntended && isInSpec.test(name)) {
          sentences.add(
              "%s: in the value of %s, %s is a model value, and not the spec's %3$s: rename it, or %s"
                  .formatted(
                      file.place(constant.line()),
                      constant.shown(),
                      name,
                      ConfigFile.remedy(constant)));
        }
      }
    }
    return sentences;
  }

  private boolean isAssignedItself(String name) {
    return of(name).filter(it -> it.isLiteral() && it.value().getFirst().is(name)).isPresent();
  }
}
