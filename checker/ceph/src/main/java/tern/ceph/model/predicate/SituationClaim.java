package tern.ceph.model.predicate;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.ceph.trace.describe.MigrationSide;
import tern.ceph.trace.describe.Participant;
import tern.ceph.trace.describe.Phrases;
import tern.ceph.trace.describe.RankQueries;
import tern.engine.text.OneLine;
import tern.kernel.Dir;
import tern.kernel.Mds;

/// Parses one atomic condition, called a claim, of a state predicate ([Situation]). A predicate
/// combines claims with `and`, `or` and `not`.
///
/// A claim begins with its subject: the word `message`, a directory, a property, a rank or a
/// client. Each private method consumes the rest of one form of claim, and returns its test.
final class SituationClaim {
  private static final String ABORTED = "aborted";

  /// The words that may follow a rank, in the order in which an error lists them.
  private static final List<String> VERBS =
      List.of(
          "exporting",
          "importing",
          "not",
          "sees",
          "holds",
          "owns",
          "doubts",
          "works",
          "is",
          ABORTED);

  /// A word that a predicate may use in place of the keyword `aborted`.
  private static final String DIED = "died";

  private final SituationLexer lexer;
  private final SituationNames names;
  private final Vocabulary vocabulary;

  SituationClaim(SituationLexer lexer, Vocabulary vocabulary) {
    this.lexer = lexer;
    this.names = new SituationNames(lexer, vocabulary.names());
    this.vocabulary = vocabulary;
  }

  Predicate<PredicateInput> parse() {
    String first = lexer.peek().text();
    names.addRankCompletions();
    names.addDirCompletions();
    if (lexer.accept("message")) {
      return new MessageClaim(lexer, names).parse();
    }
    if (first.startsWith("/")) {
      return freeze(names.dir());
    }
    Optional<String> property = lexer.among(vocabulary.properties());
    if (property.isPresent()) {
      lexer.take();
      return property(property.get());
    }
    if (names.isRank()) {
      // In "any aborted", "any" also matches the clients.
      List<Participant> clients = names.isAny() ? names.clients() : List.of();
      return ofRank(names.ranks(), clients);
    }
    if (names.isClient()) {
      return ofClient(names.client());
    }
    if (first.endsWith("Prop")) {
      throw lexer.errorAt(
          lexer.peek(),
          OneLine.name(first)
              + " is a property of steps, not of states; use tern explore to find a violation");
    }
    throw lexer.expected(
        names.expected() + "a directory, message or a property",
        lexer.suggestion(vocabulary.properties()));
  }

  /// Parses one of `verbs`. Reads [#DIED] as [#ABORTED].
  private String verb(List<String> verbs) {
    return lexer.accept(DIED) ? ABORTED : lexer.oneOf(verbs);
  }

  /// Parses `is gone` or `aborted ...` after a client.
  private Predicate<PredicateInput> ofClient(Participant client) {
    if (verb(List.of("is", ABORTED)).equals(ABORTED)) {
      return aborted(List.of(client));
    }
    lexer.expect("gone");
    return input -> client.isHalted(input.state());
  }

  /// Parses `holds` or `fails` after the name of a property.
  private Predicate<PredicateInput> property(String name) {
    String meant = vocabulary.aliases().getOrDefault(name, name);
    Predicate<PredicateInput> holds = input -> input.holds().test(meant);
    return lexer.oneOf(List.of("fails", "holds"), name + " to be followed by").equals("fails")
        ? holds.negate()
        : holds;
  }

  /// Parses the rest of a claim about one of `ranks`.
  ///
  /// @param clients the clients to which the verb `aborted` also applies
  private Predicate<PredicateInput> ofRank(List<Participant> ranks, List<Participant> clients) {
    String verb = verb(VERBS);
    return switch (verb) {
      case "not" -> migration(ranks, lexer.oneOf(List.of("exporting", "importing"))).negate();
      case "exporting", "importing" -> migration(ranks, verb);
      case "sees" -> sees(ranks);
      case ABORTED -> aborted(Stream.concat(ranks.stream(), clients.stream()).toList());
      case "is" -> {
        String state = lexer.oneOf(Vocabulary.RANK_STATES);
        yield any(ranks, mds -> RankQueries.state(mds).equals(state));
      }
      case "holds" -> ofDir(ranks, Mds::holds);
      case "owns" -> ofDir(ranks, RankQueries::owns);
      case "works" -> {
        lexer.expect("in");
        yield ofDir(ranks, RankQueries::works);
      }
      case "doubts" -> ofDir(ranks, (mds, dir) -> mds.ambiguousImports().containsKey(dir));
      default -> throw new IllegalStateException(verb);
    };
  }

  /// Parses a directory name. Returns a predicate that is true if `test` holds for that directory
  /// at one or more of `ranks`.
  private Predicate<PredicateInput> ofDir(List<Participant> ranks, BiPredicate<Mds, Dir> test) {
    Dir dir = names.dir();
    return any(ranks, mds -> test.test(mds, dir));
  }

  /// Parses `DIR [to|from RANK] [is PHASE]` after the verb `exporting` or `importing`.
  private Predicate<PredicateInput> migration(List<Participant> ranks, String verb) {
    boolean export = verb.equals("exporting");
    MigrationSide side = export ? MigrationSide.EXPORT : MigrationSide.IMPORT;
    Dir dir = names.dir();
    Optional<List<Participant>> peers =
        lexer.accept(export ? "to" : "from") ? Optional.of(names.ranks()) : Optional.empty();
    List<String> phases = export ? Vocabulary.EXPORT_PHASES : Vocabulary.IMPORT_PHASES;
    Optional<String> phase =
        lexer.accept("is")
            ? Optional.of(lexer.oneOf(phases, "a phase of an " + side + ":"))
            : Optional.empty();
    return any(
        ranks,
        mds ->
            side.of(mds, dir)
                .filter(it -> peers.isEmpty() || peers.get().contains(Participant.of(it.peer())))
                .filter(it -> phase.isEmpty() || it.phase().equals(phase.get()))
                .isPresent());
  }

  /// Parses `DIR as AUTHORITY` after the verb `sees`.
  private Predicate<PredicateInput> sees(List<Participant> ranks) {
    Dir dir = names.dir();
    lexer.expect("as");
    String auth = authority();
    return any(
        ranks,
        mds ->
            RankQueries.dirAuth(mds, dir).equals(Optional.of(auth))
                || RankQueries.authority(mds, dir).equals(auth));
  }

  /// Parses an authority, and returns it in the form of [Phrases#auth].
  private String authority() {
    if (lexer.accept("inherited")) {
      return Phrases.INHERITED;
    }
    if (!lexer.accept("(")) {
      throw lexer.expected("the authority: (0), (0,1), (?) or inherited");
    }
    StringBuilder pair = new StringBuilder("(");
    if (lexer.accept("?")) {
      pair.append('?');
    } else {
      pair.append(names.number());
      if (lexer.accept(",")) {
        pair.append(',').append(names.number());
      }
    }
    lexer.expect(")");
    return pair.append(')').toString();
  }

  /// Parses the optional `on ASSERTION` or `of ASSERTION` after the verb `aborted`.
  private Predicate<PredicateInput> aborted(List<Participant> participants) {
    if (!lexer.accept("on") && !lexer.accept("of")) {
      return hasAborted(participants, _ -> true);
    }
    SituationLexer.Word name = lexer.peek();
    if (name.text().isEmpty()) {
      lexer.addCompletions(vocabulary.assertions());
      throw lexer.expected("a name");
    }
    String assertion =
        lexer
            .among(vocabulary.assertions())
            .orElseThrow(() ->
                lexer.errorAt(
                    name,
                    "unknown assertion "
                        + OneLine.name(name.text())
                        + lexer.suggestion(vocabulary.assertions())));
    lexer.take();
    return hasAborted(participants, assertion::equals);
  }

  /// Returns a predicate that is true if a participant has failed an assertion with a wanted name.
  private static Predicate<PredicateInput> hasAborted(
      List<Participant> participants, Predicate<String> wanted) {
    return input ->
        participants.stream()
            .anyMatch(participant -> {
              var assertion = participant.assertion(input.state());
              return assertion != null && wanted.test(assertion.toString());
            });
  }

  /// Parses `is frozen at RANK` or `is freezing at RANK` after a directory.
  private Predicate<PredicateInput> freeze(Dir dir) {
    lexer.expect("is");
    String freeze = lexer.oneOf(List.of("frozen", "freezing"));
    lexer.expect("at");
    return any(names.ranks(), mds -> RankQueries.freeze(mds, dir).equals(freeze));
  }

  private static Predicate<PredicateInput> any(List<Participant> ranks, Predicate<Mds> claim) {
    return input -> ranks.stream().anyMatch(rank -> claim.test(rank.mds(input.state())));
  }
}
