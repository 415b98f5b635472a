package tern.proof;

import static java.util.stream.Collectors.joining;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A TLA+ value that is made of SMT-LIB terms. The solver sees no sets, functions or records: a set
/// becomes its test of membership, a function its application, and a record its fields.
sealed interface Symbolic {
  String RANK = "Rank";
  String TEXT = "Text";
  String INT = "Int";
  String BOOL = "Bool";

  /// A rank, a string, an integer or a truth value.
  record Term(String sort, String smt) implements Symbolic {}

  /// A function whose domain is `Ranks`.
  record PerRank(Function<Term, Symbolic> at) implements Symbolic {}

  /// A record, or a tuple with its positions as names.
  record Fields(SortedMap<String, Symbolic> byName) implements Symbolic {
    Symbolic get(String name) {
      var field = byName.get(name);
      if (field == null) {
        throw new Unsupported("the missing field " + name);
      }
      return field;
    }

    Fields map(Function<Symbolic, Symbolic> change) {
      var changed = new TreeMap<>(byName);
      changed.replaceAll((_, it) -> change.apply(it));
      return new Fields(changed);
    }
  }

  /// A set.
  ///
  /// @param sample a value of the same shape as the elements; null if that is unknown, as for `{}`
  record Members(@Nullable Symbolic sample, Function<Symbolic, Term> has) implements Symbolic {
    Term contains(Symbolic element) {
      return has.apply(element);
    }

    /// Returns the sample of this set or of another one with the same kind of elements.
    @Nullable Symbolic sampleOr(Members other) {
      return sample != null ? sample : other.sample;
    }
  }

  /// The refusal of a construct that has no translation.
  final class Unsupported extends RuntimeException {
    private static final long serialVersionUID = 1;

    Unsupported(String construct) {
      super("cannot translate " + construct);
    }
  }

  default <T extends Symbolic> T as(Class<T> kind) {
    if (!kind.isInstance(this)) {
      throw new Unsupported(getClass().getSimpleName() + " in place of " + kind.getSimpleName());
    }
    return kind.cast(this);
  }

  default Term term() {
    return as(Term.class);
  }

  /// Returns this value as a term of a sort. z3 itself would take a truth value for a number.
  default Term ofSort(String sort) {
    if (!term().sort().equals(sort)) {
      throw new Unsupported(term().sort() + " in place of " + sort);
    }
    return term();
  }

  /// Returns the terms of which a term or a record consists.
  default Stream<Term> terms() {
    return this instanceof Fields(var fields)
        ? fields.values().stream().flatMap(Symbolic::terms)
        : Stream.of(term());
  }

  /// Applies an SMT-LIB function, whose result has the given sort.
  static Term apply(String sort, String function, Stream<? extends Symbolic> arguments) {
    var text = arguments.map(it -> " " + it.term().smt()).collect(joining());
    return new Term(sort, text.isEmpty() ? function : "(" + function + text + ")");
  }

  static Term formula(String operator, Symbolic... operands) {
    return apply(BOOL, operator, Stream.of(operands));
  }

  static Term all(Stream<? extends Symbolic> formulas) {
    return apply(BOOL, "and", Stream.concat(Stream.of(formula("true")), formulas));
  }

  static Term any(Stream<? extends Symbolic> formulas) {
    return apply(BOOL, "or", Stream.concat(Stream.of(formula("false")), formulas));
  }

  static Symbolic choose(Term condition, Symbolic then, Symbolic otherwise) {
    return switch (then) {
      case Term term ->
          apply(term.sort(), "ite", Stream.of(condition, term, otherwise.ofSort(term.sort())));
      case PerRank(var at) ->
          new PerRank(r -> choose(condition, at.apply(r), otherwise.as(PerRank.class).at.apply(r)));
      case Members set -> {
        var other = otherwise.as(Members.class);
        yield new Members(
            set.sampleOr(other),
            x -> formula("ite", condition, set.contains(x), other.contains(x)));
      }
      case Fields _ -> throw new Unsupported("a choice between records");
    };
  }
}
