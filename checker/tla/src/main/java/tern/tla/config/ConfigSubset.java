package tern.tla.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import tern.checker.value.Value;
import tern.support.UserError;
import tern.tla.config.Config.Behaviours;
import tern.tla.config.ConfigFile.Assignment;
import tern.tla.config.ConfigToken.Kind;
import tern.tla.trace.ValueReader;

/// Restricts a configuration to the part of TLC's language that Tern's models need.
public final class ConfigSubset {
  private static final List<String> SINGLE =
      List.of("SPECIFICATION", "INIT", "NEXT", "ALIAS", "CHECK_DEADLOCK");

  private ConfigSubset() {}

  /// Converts a file, or throws a [UserError] if it has anything else.
  ///
  /// @param operators maps the operator of `Constant <- Operator` to its value, or to null if the
  ///   substitution is not supported
  public static Config of(ConfigFile file, Function<ConfigToken, @Nullable Value> operators) {
    for (var entry : file.entries()) {
      var keyword = entry.keyword();
      var refusal = Keywords.refusal(keyword.text());
      if (refusal != null) {
        throw file.error(keyword, refusal);
      }
      if (SINGLE.contains(keyword.text())
          && file.entries(Set.of(keyword.text())).indexOf(entry) > 0) {
        throw file.error(keyword, keyword.text() + " occurs twice");
      }
    }
    var constants = new LinkedHashMap<String, Value>();
    for (var assignment : file.assignments()) {
      var name = assignment.name();
      if (constants.putIfAbsent(name.text(), value(file, assignment, operators)) != null) {
        throw file.error(name, name.shown() + " occurs twice");
      }
    }
    return new Config(
        behaviours(file),
        constants,
        file.names(ConfigFile.INVARIANTS),
        file.names(ConfigFile.PROPERTIES),
        !file.names(ConfigFile.CHECK_DEADLOCK).contains("FALSE"));
  }

  private static Behaviours behaviours(ConfigFile file) {
    var formula = file.after("SPECIFICATION");
    var first = file.after("INIT");
    var step = file.after("NEXT");
    if (!formula.isEmpty() && first.isEmpty() && step.isEmpty()) {
      return new Behaviours.Specification(formula.getFirst().text());
    }
    if (formula.isEmpty() && !first.isEmpty() && !step.isEmpty()) {
      return new Behaviours.InitNext(first.getFirst().text(), step.getFirst().text());
    }
    throw new UserError(
        file.place(ConfigFile.WHOLE_FILE) + ": expected either SPECIFICATION, or INIT and NEXT");
  }

  private static Value value(
      ConfigFile file, Assignment assignment, Function<ConfigToken, @Nullable Value> operators) {
    var name = assignment.name();
    var first = assignment.value().getFirst();
    if (assignment.isSubstitution()) {
      var value = first.isName() ? operators.apply(first) : null;
      if (value == null) {
        throw file.error(
            first, "cannot substitute an operator for " + name.shown() + ": write = and a value");
      }
      return value;
    }
    if (!assignment.sign().is("=")) {
      throw file.missingSign(name, assignment.sign());
    }
    if (first.is(name.text())) {
      throw file.error(
          first, name.shown() + " is a model value, which Tern does not support: remove the line");
    }
    return literalOf(file::place, assignment.value());
  }

  /// Parses a number, a string, a boolean or a set of them, or throws a [UserError].
  public static Value literal(String place, String text) {
    return literalOf(line -> place, new ConfigLexer(line -> place, text).tokens());
  }

  private static Value literalOf(IntFunction<String> place, List<ConfigToken> tokens) {
    var kept = new ArrayList<ConfigToken>();
    for (var token : tokens) {
      boolean literal = token.kind() != Kind.WORD && token.kind() != Kind.OPERATOR;
      if (!literal && !token.is("TRUE") && !token.is("FALSE")) {
        throw new UserError(
            "%s: expected a number, a string, TRUE, FALSE or a set of them, not %s%s"
                .formatted(
                    place.apply(token.line()),
                    token.shown(),
                    token.isName() ? "; put a string in quotes" : ""));
      }
      if (token.is("}") && !kept.isEmpty() && kept.getLast().is(",")) {
        kept.removeLast(); // a set may end with a comma
      }
      kept.add(token);
    }
    try {
      return ConfigFile.value(kept);
    } catch (ValueReader.BadText e) {
      throw new UserError(place.apply(tokens.getFirst().line()) + ": " + e.getMessage(), e);
    }
  }
}
