package tern.ceph.model.predicate;

import java.util.function.Predicate;
import tern.binding.BooleanParser;
import tern.engine.text.Text;

/// Parses a [Situation], whose atoms are [claims][SituationClaim].
final class SituationParser extends BooleanParser<PredicateInput> {
  private static final int MAX_CLAIMS = 10_000;

  private final SituationLexer lexer;
  private final SituationClaim claim;
  private int claims;

  SituationParser(SituationLexer lexer, Vocabulary vocabulary) {
    this.lexer = lexer;
    this.claim = new SituationClaim(lexer, vocabulary);
  }

  Predicate<PredicateInput> parse() {
    Predicate<PredicateInput> situation = disjunction(/* depth= */ 0);
    if (!lexer.peek().text().isEmpty()) {
      throw lexer.expected("\"and\", \"or\" or the end of the predicate");
    }
    return situation;
  }

  @Override
  protected Predicate<PredicateInput> atom(int depth) {
    if (++claims > MAX_CLAIMS) {
      throw error(Text.format("more than %,d claims", MAX_CLAIMS));
    }
    return claim.parse();
  }

  @Override
  protected boolean acceptOperator(String word, String symbol) {
    return lexer.accept(word) || lexer.acceptSymbol(symbol);
  }

  @Override
  protected boolean accept(String token) {
    return lexer.accept(token);
  }

  @Override
  protected void expect(String token) {
    lexer.expect(token);
  }

  @Override
  protected RuntimeException error(String problem) {
    return lexer.errorAt(lexer.peek(), problem);
  }
}
