package tern.checker.ceph.situation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import tern.checker.engine.Text;

/// Parses the boolean operators and parentheses of a [Situation] by recursive descent.
final class SituationParser {
  private static final int MAX_DEPTH = 200;
  private static final int MAX_CLAIMS = 10_000;

  private final SituationLexer words;
  private final SituationClaim claim;
  private int depth;
  private int claims;

  SituationParser(SituationLexer words, Vocabulary vocabulary) {
    this.words = words;
    this.claim = new SituationClaim(words, vocabulary);
  }

  Predicate<PredicateInput> parse() {
    Predicate<PredicateInput> situation = disjunction();
    if (!words.peek().text().isEmpty()) {
      throw words.expected("\"and\", \"or\" or the end of the predicate");
    }
    return situation;
  }

  private Predicate<PredicateInput> disjunction() {
    List<Predicate<PredicateInput>> parts = new ArrayList<>();
    do {
      parts.add(conjunction());
    } while (words.accept("or"));
    return parts.size() == 1
        ? parts.getFirst()
        : view -> parts.stream().anyMatch(part -> part.test(view));
  }

  private Predicate<PredicateInput> conjunction() {
    List<Predicate<PredicateInput>> parts = new ArrayList<>();
    do {
      parts.add(negation());
    } while (words.accept("and"));
    return parts.size() == 1
        ? parts.getFirst()
        : view -> parts.stream().allMatch(part -> part.test(view));
  }

  private Predicate<PredicateInput> negation() {
    if (++depth > MAX_DEPTH) {
      throw words.wrong(words.peek(), "nested more than " + MAX_DEPTH + " levels deep");
    }
    Predicate<PredicateInput> situation;
    if (words.accept("not")) {
      situation = negation().negate();
    } else if (words.accept("(")) {
      situation = disjunction();
      words.expect(")");
    } else {
      if (++claims > MAX_CLAIMS) {
        throw words.wrong(words.peek(), Text.format("more than %,d claims", MAX_CLAIMS));
      }
      situation = claim.parse();
    }
    depth--;
    return situation;
  }
}
