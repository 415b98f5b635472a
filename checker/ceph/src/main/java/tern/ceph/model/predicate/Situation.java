package tern.ceph.model.predicate;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Model;
import tern.kernel.invariant.Property;

/// A predicate on states, written in the language of `tern find`.
///
/// @param test the compiled predicate
public record Situation(Predicate<PredicateInput> test) {

  /// The grammar of the language, for `--help`.
  public static final String GRAMMAR =
      """
      predicate = claim | ( predicate ) | not predicate
                | predicate and predicate | predicate or predicate
                  (precedence, highest first: not, and, or; also ~, /\\, \\/)
      claim     = RANK [not] exporting DIR [to RANK] [is PHASE]
                | RANK [not] importing DIR [from RANK] [is PHASE]
                | RANK sees DIR as (0) | (0,1) | inherited | (?)
                                               RANK's view of authority; (?): unknown
                | RANK holds DIR               RANK has DIR in its cache
                | RANK owns DIR                RANK has the auth bit of DIR
                | DIR is frozen | freezing at RANK
                | RANK works in DIR            a client's request auth-pins DIR
                | RANK doubts DIR              RANK has an ambiguous import of DIR
                | RANK is starting | replay | resolve | reconnect | rejoin
                        | active | stopping | stopped
                | RANK is halted
                | RANK aborted [on ASSERTION]    here, any also matches a client
                | CLIENT aborted [on ASSERTION]
                | CLIENT is gone
                | message TYPE [saying yes | no] [about DIR] [from NODE] [to NODE]
                                               such a message is in flight
                | PROPERTY fails | holds
      RANK      = r0 | r1 | ... | any          any: at least one rank;
                                               any not: no rank
      CLIENT    = c1 | c2 | ...                the clients of the model
      NODE      = RANK | CLIENT
      """;

  /// Parses `text`. Throws [BadSituation], with the position and the expected words, if it is
  /// invalid.
  public static Situation parse(String text, Vocabulary vocabulary) {
    var lexer = new SituationLexer(text, vocabulary.names());
    return new Situation(new SituationParser(lexer, vocabulary).parse());
  }

  /// Returns a thread-safe test that evaluates this predicate on a state of `model`.
  public Predicate<Cluster> in(Model model) {
    return in(model, /* own= */ List.of());
  }

  /// Like [#in(Model)], for a predicate that may name a user's `own` invariants.
  public Predicate<Cluster> in(Model model, List<Property> own) {
    var byName = own.stream().collect(Collectors.toMap(Property::name, it -> it));
    Function<String, Property> named =
        name -> Objects.requireNonNullElseGet(byName.get(name), () -> Vocabulary.property(name));
    return cluster ->
        test.test(new PredicateInput(cluster, name -> named.apply(name).holds(model, cluster)));
  }

  /// Thrown if a text is not a valid predicate.
  public static final class BadSituation extends RuntimeException {
    private static final long serialVersionUID = 1;

    /// Creates an exception whose message begins with the position of the error in the predicate.
    ///
    /// @param before the number of characters before the error
    BadSituation(int before, String message) {
      super("character " + (before + 1) + " of the predicate: " + message);
    }
  }
}
