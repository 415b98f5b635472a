package tern.binding;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import tern.engine.text.Text;

/// Parses the Boolean operators and parentheses of a predicate. Each language of predicates adds
/// its own tokens, atoms and errors.
///
/// ```text
/// disjunction = conjunction { ( "or" | "\/" ) conjunction }
/// conjunction = operand { ( "and" | "/\" ) operand }
/// operand     = { "not" | "~" } ( "(" disjunction ")" | atom )
/// ```
///
/// Only brackets make the parser and its result recurse, so a chain of operators may have any
/// length.
public abstract class BooleanParser<T> {
  private static final String OR = "\\/";
  private static final String AND = "/\\";
  private static final String NOT = "~";

  /// The operators in the spelling of TLA+.
  public static final List<String> SYMBOLS = List.of(OR, AND, NOT);

  private static final int MAX_DEPTH = 1_000;

  /// Reads an operator in either of its spellings, if it follows.
  protected abstract boolean acceptOperator(String word, String symbol);

  /// Reads a token, if it follows.
  protected abstract boolean accept(String token);

  /// Reads a token, which must follow.
  protected abstract void expect(String token);

  /// Reads an atom that stands inside `depth` brackets.
  protected abstract Predicate<T> atom(int depth);

  /// Returns the exception for a problem at the current position.
  protected abstract RuntimeException error(String problem);

  /// Returns the depth inside a bracket that opens at `depth`, or throws if that is too deep.
  protected final int deeper(int depth) {
    if (depth == MAX_DEPTH) {
      throw error(Text.format("nested more than %,d levels deep", MAX_DEPTH));
    }
    return depth + 1;
  }

  /// Reads a predicate that stands inside `depth` brackets.
  protected final Predicate<T> disjunction(int depth) {
    var parts = new ArrayList<Predicate<T>>();
    do {
      parts.add(conjunction(depth));
    } while (acceptOperator("or", OR));
    return chain(parts, /* decisive= */ true);
  }

  private Predicate<T> conjunction(int depth) {
    var parts = new ArrayList<Predicate<T>>();
    do {
      parts.add(operand(depth));
    } while (acceptOperator("and", AND));
    return chain(parts, /* decisive= */ false);
  }

  private Predicate<T> operand(int depth) {
    boolean isNegated = false;
    while (acceptOperator("not", NOT)) {
      isNegated = !isNegated;
    }
    Predicate<T> operand;
    if (accept("(")) {
      operand = disjunction(deeper(depth));
      expect(")");
    } else {
      operand = atom(depth);
    }
    return isNegated ? operand.negate() : operand;
  }

  /// Returns a predicate that tests the parts in order, until one has the `decisive` value.
  private static <T> Predicate<T> chain(List<Predicate<T>> parts, boolean decisive) {
    if (parts.size() == 1) {
      return parts.getFirst();
    }
    return input -> {
      for (var part : parts) { // a stream would take much more stack for each level
        if (part.test(input) == decisive) {
          return decisive;
        }
      }
      return !decisive;
    };
  }
}
