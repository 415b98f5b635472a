package tern.proof;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static tern.proof.Symbolic.formula;

import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tern.proof.Symbolic.Fields;
import tern.proof.Symbolic.Members;
import tern.proof.Symbolic.PerRank;
import tern.proof.Symbolic.Term;
import tern.proof.Symbolic.Unsupported;

/// The sorts and symbols of SMT-LIB formulas, and the operations that need new variables.
final class Signature {
  static final Term ANY_RANK = new Term(Symbolic.RANK, "");

  private final String rankSort;
  private final Set<String> strings = new TreeSet<>(Set.of("text"));
  private final Set<String> functions = new LinkedHashSet<>();
  private int variables;

  /// Creates a signature with exactly these ranks. Without any, `Ranks` may be any set but `{}`.
  Signature(List<String> ranks) {
    rankSort =
        ranks.isEmpty()
            ? "(declare-sort " + Symbolic.RANK + " 0)"
            : enumeration(Symbolic.RANK, ranks);
  }

  private static String enumeration(String sort, Iterable<String> constants) {
    return "(declare-datatypes ((%s 0)) (((%s))))".formatted(sort, String.join(") (", constants));
  }

  /// Returns a script that asserts a formula.
  String script(Term formula) {
    return rankSort
        + enumeration(Symbolic.TEXT, strings)
        + String.join("", functions)
        + formula("assert", formula).smt();
  }

  Term string(String text) {
    var symbol = "text" + HexFormat.of().formatHex(text.getBytes(UTF_8));
    strings.add(symbol);
    return new Term(Symbolic.TEXT, symbol);
  }

  /// Declares a function about which nothing is known, and applies it.
  Term unknown(String sort, String name, List<Term> arguments) {
    var sorts = arguments.stream().map(Term::sort).collect(joining(" "));
    functions.add("(declare-fun %s (%s) %s)".formatted(name, sorts, sort));
    return Symbolic.apply(sort, name, arguments.stream());
  }

  /// Declares an arbitrary value of the same shape as `sample`.
  Symbolic witness(@Nullable Symbolic sample) {
    var witness = variable(sample);
    witness.terms().forEach(it -> unknown(it.sort(), it.smt(), List.of()));
    return witness;
  }

  private Symbolic variable(@Nullable Symbolic sample) {
    return switch (sample) {
      case Term term -> new Term(term.sort(), "x" + variables++);
      case Fields fields -> fields.map(this::variable);
      case null, default -> throw new Unsupported("a quantifier over sets, functions or {}");
    };
  }

  /// Quantifies over all values of the same shape as `sample`, with `forall` or `exists`.
  Term quantify(String quantifier, @Nullable Symbolic sample, Function<Symbolic, Term> body) {
    var x = variable(sample);
    var bindings = x.terms().map(it -> "(" + it.smt() + " " + it.sort() + ")").collect(joining());
    return formula(quantifier + " (" + bindings + ")", body.apply(x));
  }

  Term equal(Symbolic left, Symbolic right) {
    return switch (left) {
      case Term term -> formula("=", term, right.ofSort(term.sort()));
      case PerRank(var at) ->
          quantify(
              "forall",
              ANY_RANK,
              r -> equal(at.apply(r.term()), right.as(PerRank.class).at().apply(r.term())));
      case Members set -> {
        var other = right.as(Members.class);
        yield quantify(
            "forall", set.sampleOr(other), x -> formula("=", set.contains(x), other.contains(x)));
      }
      case Fields fields -> eachField(fields, right, this::equal);
    };
  }

  /// Returns the conjunction of a relation between the fields of two records with equal names.
  static Term eachField(
      Fields left, Symbolic right, BiFunction<Symbolic, Symbolic, Term> relation) {
    var names = left.byName().keySet();
    var other = right.as(Fields.class);
    if (!names.equals(other.byName().keySet())) {
      throw new Unsupported("a comparison of records with different fields");
    }
    return Symbolic.all(names.stream().map(it -> relation.apply(left.get(it), other.get(it))));
  }

  Members setOf(List<Symbolic> elements) {
    return new Members(
        elements.isEmpty() ? null : elements.getFirst(),
        x -> Symbolic.any(elements.stream().map(it -> equal(x, it))));
  }
}
