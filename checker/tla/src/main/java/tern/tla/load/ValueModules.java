package tern.tla.load;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tern.checker.value.Int;
import tern.support.OutputFile;
import tern.tla.config.AssignedConstants;
import tern.tla.config.ConfigFile;
import tern.tla.config.ConfigFile.Assignment;
import tern.tla.config.ConfigToken;
import tern.tla.wire.Fault;
import tern.tla.wire.SpecLocation;

/// The generated modules for the [values][Assignment#needsOperator] that TLC cannot read in a
/// configuration. Each such value becomes an operator of a root module that extends the user's.
final class ValueModules {
  /// The module of the values. It is separate, since `Integers` may clash with the user's names.
  private static final String VALUES = "TernValues";

  private static final String OPERATOR = "TernValue";

  /// The prefix of a name in a value, which may otherwise be a reserved word such as `IN`.
  private static final String PREFIX = "Tern_";

  /// The line of the first value in both modules. Each value has one line.
  private static final int FIRST_LINE = 3;

  private static final Pattern NAMED_OPERATOR = Pattern.compile("\\b" + OPERATOR + "(\\d{1,9})\\b");
  private static final Pattern TOO_BIG =
      Pattern.compile("(?:number this big\\.\\s+|^For input string: \")(\\d+)");
  private static final Pattern SYNTAX =
      Pattern.compile("configuration file at line (\\d{1,9})\\s+It was expecting (.+?), but");

  private final ConfigFile config;
  private final AssignedConstants constants;
  private final List<Assignment> assignments;

  /// The text of each model value or literal that the values name, by that name. It reaches the
  /// root module through a generated constant, since the spec need not declare the name.
  private final Map<String, String> literals = new LinkedHashMap<>();

  ValueModules(ConfigFile file) {
    this.config = file.withoutOverruled();
    this.constants = new AssignedConstants(config);
    this.assignments = config.assignments().stream().filter(Assignment::needsOperator).toList();
    for (var assignment : assignments) {
      for (var name : assignment.names()) {
        if (constants.isModelValue(name, assignment)) {
          literals.put(name, name);
        }
        constants
            .of(name)
            .filter(Assignment::isLiteral)
            .ifPresent(it -> literals.put(name, it.valueText(same -> same)));
      }
    }
  }

  boolean areNeeded() {
    return !assignments.isEmpty();
  }

  /// Returns the configuration that TLC reads.
  String configText() {
    var changed = config;
    // The last assignment is replaced first, so that the positions of the others stay valid.
    for (int i = assignments.size() - 1; i >= 0; i--) {
      changed = changed.substituting(assignments.get(i), OPERATOR + i);
    }
    return changed.text()
        + literals.entrySet().stream()
            .map(it -> "\nCONSTANT " + PREFIX + it.getKey() + " = " + it.getValue())
            .collect(joining());
  }

  /// Writes the modules for the user's root module, and returns the file of the new root.
  Path write(Path directory, Path module) {
    var name = String.valueOf(module.getFileName()).replaceFirst("\\.tla$", "");
    var declarations = literals.keySet().stream().map(it -> " CONSTANT " + PREFIX + it);
    var values = new ArrayList<>(List.of("EXTENDS Integers"));
    var root = new ArrayList<String>();
    root.add(
        "EXTENDS %s%s LOCAL %s == INSTANCE %3$s"
            .formatted(name, declarations.collect(joining()), VALUES));
    for (int i = 0; i < assignments.size(); i++) {
      var names = assignments.get(i).names();
      var parameters = names.stream().map(it -> PREFIX + it).toList();
      var arguments = names.stream().map(it -> literals.containsKey(it) ? PREFIX + it : it);
      values.add(call(i, parameters) + " == " + assignments.get(i).valueText(it -> PREFIX + it));
      root.add(OPERATOR + i + " == " + VALUES + "!" + call(i, arguments.toList()));
    }
    var _ = write(directory, VALUES, values);
    return write(directory, SpecLocation.GENERATED_ROOT + name, root);
  }

  private static String call(int index, List<String> arguments) {
    return OPERATOR + index + (arguments.isEmpty() ? "" : "(" + String.join(", ", arguments) + ")");
  }

  private static Path write(Path directory, String module, List<String> lines) {
    var file = directory.resolve(module + ".tla");
    OutputFile.renew(
        file, "---- MODULE %s ----\n%s\n====\n".formatted(module, String.join("\n", lines)));
    return file;
  }

  /// Returns a fault of TLC in terms of the user's files. If a value has caused it, the result
  /// names the constant and its line.
  Fault translate(Fault fault) {
    return causeOf(fault)
        .map(it -> new Fault(Fault.Kind.CONFIG, describe(it, fault), List.of()))
        .orElseGet(() ->
            new Fault(
                fault.kind(),
                fault.message().replace(SpecLocation.GENERATED_ROOT, ""),
                fault.spots().stream().filter(it -> !isGenerated(it)).toList()));
  }

  private static boolean isGenerated(Fault.Spot spot) {
    return spot.module().equals(VALUES) || spot.module().startsWith(SpecLocation.GENERATED_ROOT);
  }

  private Optional<Assignment> causeOf(Fault fault) {
    if (fault.message().startsWith("stack overflow")) {
      return assignments.stream().filter(this::dependsOnItself).findFirst();
    }
    var number = TOO_BIG.matcher(fault.message());
    if (number.find()) {
      return only(token -> token.text().matches("-?" + number.group(1)));
    }
    var syntax = SYNTAX.matcher(fault.message());
    if (syntax.find()) {
      return only(token -> token.line() == Integer.parseInt(syntax.group(1)));
    }
    var operator = NAMED_OPERATOR.matcher(fault.message());
    return fault.spots().reversed().stream()
        .filter(ValueModules::isGenerated)
        .map(it -> it.line() - FIRST_LINE)
        .findFirst()
        .or(() -> operator.results().map(it -> Integer.parseInt(it.group(1))).findFirst())
        .filter(index -> index >= 0 && index < assignments.size())
        .map(assignments::get)
        .map(this::firstBrokenPart);
  }

  /// Returns the assignment whose value has such a token, unless there are none or several.
  private Optional<Assignment> only(Predicate<ConfigToken> test) {
    var all =
        config.assignments().stream().filter(it -> it.value().stream().anyMatch(test)).toList();
    return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
  }

  /// Returns the assignment with a wrong bound that a value uses, or else the value's own.
  private Assignment firstBrokenPart(Assignment assignment) {
    return usedBy(assignment).stream()
        .filter(it -> wrongNumber(it).isPresent())
        .findFirst()
        .orElse(assignment);
  }

  private boolean dependsOnItself(Assignment assignment) {
    return usedBy(assignment).contains(assignment);
  }

  /// Returns the assignments whose operators a value calls, directly or through others.
  private List<Assignment> usedBy(Assignment assignment) {
    var used = new ArrayList<Assignment>();
    var seen = new HashSet<String>();
    for (var open = new ArrayDeque<>(assignment.names()); !open.isEmpty(); ) {
      var next = constants.of(open.remove()).filter(Assignment::needsOperator);
      if (next.isPresent() && seen.add(next.get().name().text())) {
        used.add(next.get());
        open.addAll(next.get().names());
      }
    }
    return used;
  }

  private String describe(Assignment assignment, Fault fault) {
    var reason =
        dependsOnItself(assignment)
            ? Optional.of("it depends on itself")
            : wrongNumber(assignment).or(() -> reasonIn(fault.message()));
    return config.unreadable(assignment.name(), reason.map(it -> ", since " + it).orElse(""));
  }

  /// Says which bound or negated name of a value is no number.
  private Optional<String> wrongNumber(Assignment assignment) {
    return assignment.namesOfNumbers().stream()
        .filter(name ->
            constants.isModelValue(name, assignment)
                || constants
                    .of(name)
                    .flatMap(constants::value)
                    .filter(it -> !(it instanceof Int))
                    .isPresent())
        .findFirst()
        .map(name -> "this file assigns no number to " + name);
  }

  /// Returns the cause in a message of TLC, if it makes sense without the generated modules.
  private static Optional<String> reasonIn(String message) {
    if (TOO_BIG.matcher(message).find()) {
      return Optional.of("a number does not fit in 32 bits");
    }
    var syntax = SYNTAX.matcher(message);
    if (syntax.find()) {
      return Optional.of("TLC expects " + syntax.group(2));
    }
    return message.contains("Attempted to compare")
        ? Optional.of("TLC cannot compare the elements of a set")
        : Optional.empty();
  }
}
