package tern.tla.eval;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Rules that generate TLA+ text of a given type. The file `formulas.grammar` explains their form.
record Grammar(List<Rule> rules) {
  private static final Pattern RULE = Pattern.compile("(.+?) +(:?=) (.+)");
  private static final Pattern HOLE = Pattern.compile("«(.+?)»");
  private static final List<String> ATOMS =
      List.of("Int", "Int", "Int", "Int", "Bool", "Str", "Model", "Message", "Bag");
  private static final List<String> CONSTRUCTORS =
      List.of("Set", "Set", "Seq", "Seq", "Fn", "Array", "Rec", "Pair");

  /// @param isLeaf whether the rule also applies at the greatest depth
  /// @param isLocal whether it stands for a name that an enclosing formula binds
  record Rule(String type, String text, boolean isLeaf, boolean isLocal) {
    static Rule parse(String line, boolean isLocal) {
      var parts = RULE.matcher(line.strip());
      if (!parts.matches()) {
        throw new IllegalArgumentException("not a rule: " + line);
      }
      return new Rule(parts.group(1), parts.group(3), parts.group(2).equals("="), isLocal);
    }

    boolean gives(String wanted) {
      return type.equals("T")
          ? isOfValues(wanted)
          : type.endsWith(" T") ? wanted.startsWith(prefix()) : type.equals(wanted);
    }

    private String prefix() {
      return type.substring(0, type.length() - 1);
    }

    /// Returns the type for which `T` stands if the rule gives `wanted`.
    String argument(String wanted) {
      return type.endsWith("T") ? wanted.substring(prefix().length()) : wanted;
    }
  }

  /// Reads some sections of a grammar's text.
  static Grammar of(String text, String... sections) {
    var rules = new ArrayList<Rule>();
    boolean isWanted = false;
    for (var line : text.lines().filter(it -> !it.isBlank() && !it.startsWith("#")).toList()) {
      if (line.startsWith("[")) {
        isWanted = List.of(sections).contains(line.substring(1, line.length() - 1));
      } else if (isWanted) {
        rules.add(Rule.parse(line, /* isLocal= */ false));
      }
    }
    return new Grammar(rules);
  }

  /// Returns this grammar with a further rule, which hides any other with the same text.
  Grammar with(Rule rule) {
    var others = rules.stream().filter(it -> !it.isLocal || !it.text.equals(rule.text));
    return new Grammar(Stream.concat(others, Stream.of(rule)).toList());
  }

  private static boolean isOfValues(String type) {
    var first = type.split(" ", 2)[0];
    return ATOMS.contains(first) || CONSTRUCTORS.contains(first);
  }

  /// Draws texts from grammars.
  static final class Writer {
    private final RandomGenerator random;

    /// The grammar for a hole that is marked with `!`.
    private final Grammar ofStates;

    private final Set<Rule> used = new HashSet<>();
    private int names;

    /// The probability that a hole gets a text of another type.
    double mistakes;

    Writer(RandomGenerator random, Grammar ofStates) {
      this.random = random;
      this.ofStates = ofStates;
    }

    String anyType() {
      var type = pick(ATOMS);
      for (int i = 0; i < 2 && random.nextInt(5) < 2; i++) {
        type = pick(CONSTRUCTORS) + " " + type;
      }
      return type;
    }

    String write(Grammar grammar, String type, int depth) {
      var rule = choose(grammar, type, depth);
      used.add(rule);
      var text =
          rule.text
              .replaceAll("\\bT\\b", rule.argument(type))
              .replaceAll("\\bU\\b", anyType())
              .replaceAll("\\$(\\w+)", "$1_" + names++);
      var filled =
          HOLE.matcher(text)
              .replaceAll(it -> Matcher.quoteReplacement(fill(grammar, it.group(1), depth - 1)));
      return filled.matches("[a-zA-Z@]\\w*") ? filled : "(" + filled + ")";
    }

    private String fill(Grammar outer, String hole, int depth) {
      var parts = hole.split("; ", -1);
      var grammar = parts[0].endsWith("!") ? ofStates : outer;
      for (int i = 1; i < parts.length; i++) {
        var line = parts[i].replace('‹', '«').replace('›', '»');
        grammar = grammar.with(Rule.parse(line, /* isLocal= */ true));
      }
      var type = parts[0].replace("!", "");
      boolean isMistaken = isOfValues(type) && random.nextDouble() < mistakes;
      return write(grammar, isMistaken ? anyType() : type, depth);
    }

    /// Prefers the rules that it has not used yet, then local names, and then the rules that are
    /// special to the type.
    private Rule choose(Grammar grammar, String type, int depth) {
      var all = grammar.rules.stream().filter(it -> it.gives(type)).toList();
      var unused = all.stream().filter(it -> !it.isLocal && !used.contains(it)).toList();
      if (depth > 0 && !unused.isEmpty()) {
        return pick(unused);
      }
      boolean isLeaf = depth <= 0 || random.nextInt(6) == 0;
      var fitting = some(all, all.stream().filter(it -> it.isLeaf == isLeaf));
      if (random.nextInt(3) < (isLeaf ? 2 : 1)) {
        var local = all.stream().filter(it -> it.isLocal && it.isLeaf == isLeaf).toList();
        fitting = some(fitting, local.stream());
      }
      var special = some(fitting, fitting.stream().filter(it -> !it.type.equals("T")));
      if (all.isEmpty()) {
        throw new IllegalArgumentException("no rule gives " + type);
      }
      return pick(random.nextInt(3) == 0 ? fitting : special);
    }

    private static List<Rule> some(List<Rule> all, Stream<Rule> preferred) {
      var chosen = preferred.toList();
      return chosen.isEmpty() ? all : chosen;
    }

    private <T> T pick(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }
  }
}
