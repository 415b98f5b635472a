package tern.checker.ceph.situation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import tern.checker.engine.Text;

/// Parses the boolean operators and parentheses of a [Situation] by recursive descent.
final class SituationParser {
  private static final int MAX_DEPTH = 200;
  private static final int MAX_CLAIMS = 10_000;

  private final SituationLexer lexer;
  private final SituationClaim claim;
  private int depth;
  private int claims;

  SituationParser(SituationLexer lexer, Vocabulary vocabulary) {
    this.lexer = lexer;
    this.claim = new SituationClaim(lexer, vocabulary);
  }

  Predicate<PredicateInput> parse() {
    Predicate<PredicateInput> situation = disjunction();
    if (!lexer.peek().text().isEmpty()) {
      throw lexer.expected("\"and\", \"or\" or the end of the predicate");
    }
    return situation;
  }

  private Predicate<PredicateInput> disjunction() {
    List<Predicate<PredicateInput>> parts = new ArrayList<>();
    do {
      parts.add(conjunction());
    } while (lexer.accept("or"));
    return parts.size() == 1
        ? parts.getFirst()
        : input -> parts.stream().anyMatch(part -> part.test(input));
  }

  private Predicate<PredicateInput> conjunction() {
    List<Predicate<PredicateInput>> parts = new ArrayList<>();
    do {
      parts.add(negation());
    } while (lexer.accept("and"));
    return parts.size() == 1
        ? parts.getFirst()
        : input -> parts.stream().allMatch(part -> part.test(input));
  }

  private Predicate<PredicateInput> negation() {
    if (++depth > MAX_DEPTH) {
      throw lexer.errorAt(lexer.peek(), "nested more than " + MAX_DEPTH + " levels deep");
    }
    Predicate<PredicateInput> situation;
    if (lexer.accept("not")) {
      situation = negation().negate();
    } else if (lexer.accept("(")) {
      situation = disjunction();
      lexer.expect(")");
    } else {
      if (++claims > MAX_CLAIMS) {
        throw lexer.errorAt(lexer.peek(), Text.format("more than %,d claims", MAX_CLAIMS));
      }
      situation = claim.parse();
    }
    depth--;
    return situation;
  }
}
