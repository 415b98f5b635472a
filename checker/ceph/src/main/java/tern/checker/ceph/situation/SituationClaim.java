package tern.checker.ceph.situation;

import io.vavr.collection.Vector;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.checker.ceph.describe.MigrationSide;
import tern.checker.ceph.describe.Participant;
import tern.checker.ceph.describe.Phrases;
import tern.checker.ceph.describe.RankQueries;
import tern.harness.OneLine;
import tern.kernel.Dir;
import tern.kernel.Mds;

/// Parses one atomic condition, called a claim, of a state predicate ([Situation]). A predicate
/// combines claims with `and`, `or` and `not`.
final class SituationClaim {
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
          "aborted");

  /// A word that a predicate may use in place of the keyword `aborted`.
  private static final String DIED = "died";

  private final SituationLexer words;
  private final SituationNames names;
  private final Vocabulary vocabulary;

  SituationClaim(SituationLexer words, Vocabulary vocabulary) {
    this.words = words;
    this.names = new SituationNames(words, vocabulary.names());
    this.vocabulary = vocabulary;
  }

  Predicate<PredicateInput> parse() {
    String first = words.peek().text();
    names.offerRanks();
    names.offerDirs();
    if (words.accept("message")) {
      return message();
    }
    if (first.startsWith("/")) {
      return freeze(names.dir());
    }
    Optional<String> property = words.among(vocabulary.properties());
    if (property.isPresent()) {
      words.take();
      return property(property.get());
    }
    if (names.isRank()) {
      // In "any aborted", "any" also matches the clients.
      List<Participant> more = names.isAny() ? names.clients() : List.of();
      return ofRank(names.ranks(), more);
    }
    if (names.isClient()) {
      return ofClient(names.client());
    }
    if (first.endsWith("Prop")) {
      throw words.wrong(
          words.peek(),
          OneLine.name(first)
              + " is a property of steps, not of states; use tern explore to find a violation");
    }
    throw words.expected(
        names.expected() + "a directory, message or a property",
        words.suggestion(vocabulary.properties()));
  }

  private Predicate<PredicateInput> ofClient(Participant client) {
    if (words.accept(DIED) || words.oneOf(List.of("is", "aborted"), "").equals("aborted")) {
      return aborted(List.of(client));
    }
    words.expect("gone");
    return view -> client.isHalted(view.state());
  }

  private Predicate<PredicateInput> property(String name) {
    Predicate<PredicateInput> holds = view -> view.holds().test(name);
    return words.oneOf(List.of("fails", "holds"), name + " to be followed by").equals("fails")
        ? holds.negate()
        : holds;
  }

  private Predicate<PredicateInput> ofRank(List<Participant> ranks, List<Participant> more) {
    String verb = words.accept(DIED) ? DIED : words.oneOf(VERBS, "");
    return switch (verb) {
      case "not" -> migration(ranks, words.oneOf(List.of("exporting", "importing"), "")).negate();
      case "exporting", "importing" -> migration(ranks, verb);
      case "sees" -> sees(ranks);
      case "aborted", DIED -> aborted(Stream.concat(ranks.stream(), more.stream()).toList());
      case "is" -> {
        String state = words.oneOf(Vocabulary.RANK_STATES, "");
        yield any(ranks, mds -> RankQueries.state(mds).equals(state));
      }
      case "holds" -> ofDir(ranks, Mds::holds);
      case "owns" -> ofDir(ranks, RankQueries::owns);
      case "works" -> {
        words.expect("in");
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

  private Predicate<PredicateInput> migration(List<Participant> ranks, String verb) {
    boolean export = verb.equals("exporting");
    Dir dir = names.dir();
    List<Participant> peers = words.accept(export ? "to" : "from") ? names.ranks() : List.of();
    String phase =
        words.accept("is")
            ? words.oneOf(
                export ? Vocabulary.EXPORT_PHASES : Vocabulary.IMPORT_PHASES,
                "a phase of an " + (export ? "export" : "import") + ":")
            : "";
    MigrationSide side = export ? MigrationSide.EXPORT : MigrationSide.IMPORT;
    return any(
        ranks,
        mds ->
            side.of(mds, dir)
                .filter(it -> peers.isEmpty() || peers.contains(Participant.of(it.peer())))
                .filter(it -> phase.isEmpty() || it.phase().equals(phase))
                .isPresent());
  }

  private Predicate<PredicateInput> sees(List<Participant> ranks) {
    Dir dir = names.dir();
    words.expect("as");
    String auth;
    if (words.accept("inherited")) {
      auth = Phrases.INHERITED;
    } else if (words.accept("(")) {
      StringBuilder pair = new StringBuilder("(");
      if (words.accept("?")) {
        pair.append('?');
      } else {
        pair.append(names.number());
        if (words.accept(",")) {
          pair.append(',').append(names.number());
        }
      }
      words.expect(")");
      auth = pair.append(')').toString();
    } else {
      throw words.expected("the authority: (0), (0,1), (?) or inherited");
    }
    return any(
        ranks,
        mds ->
            RankQueries.dirAuth(mds, dir).equals(Optional.of(auth))
                || RankQueries.authority(mds, dir).equals(auth));
  }

  private Predicate<PredicateInput> aborted(List<Participant> nodes) {
    if (!words.accept("on") && !words.accept("of")) {
      return aborted(nodes, assertion -> !assertion.isEmpty());
    }
    SituationLexer.Word name = words.peek();
    if (name.text().isEmpty()) {
      words.offer(vocabulary.assertions());
      throw words.expected("a name");
    }
    String assertion =
        words
            .among(vocabulary.assertions())
            .orElseThrow(() ->
                words.wrong(
                    name,
                    "unknown assertion "
                        + OneLine.name(name.text())
                        + words.suggestion(vocabulary.assertions())));
    words.take();
    return aborted(nodes, assertion::equals);
  }

  private static Predicate<PredicateInput> aborted(
      List<Participant> nodes, Predicate<String> assertion) {
    return view ->
        nodes.stream()
            .anyMatch(node -> assertion.test(Objects.toString(node.assertion(view.state()), "")));
  }

  private Predicate<PredicateInput> freeze(Dir dir) {
    words.expect("is");
    String freeze = words.oneOf(List.of("frozen", "freezing"), "");
    words.expect("at");
    return any(names.ranks(), mds -> RankQueries.freeze(mds, dir).equals(freeze));
  }

  private Predicate<PredicateInput> message() {
    SituationLexer.Word first = words.peek();
    SituationMessage type = SituationMessage.named(words.oneOf(Vocabulary.MESSAGES, "a message:"));
    if (type.isOfClients() && names.clients().isEmpty()) {
      throw words.wrong(first, type.name() + " needs a client, and this model has none");
    }
    SituationLexer.Word saying = words.peek();
    String answer = words.accept("saying") ? words.oneOf(List.of("yes", "no"), "") : "";
    if (!answer.isEmpty() && type.answer() == null) {
      throw words.wrong(saying, type.name() + " has no yes or no answer; remove \"saying\"");
    }
    SituationLexer.Word about = words.peek();
    Dir dir = words.accept("about") ? names.dir() : null;
    if (dir != null && type.subjects().isEmpty()) {
      throw words.wrong(about, type.name() + " names no directory; remove \"about\"");
    }
    List<Participant> from = ends("from", type, type.fromClient());
    SituationLexer.Word to = words.peek();
    List<Participant> receivers = ends("to", type, type.toClient());
    if (from.size() == 1 && from.equals(receivers) && names.allRanks().size() > 1) {
      throw words.wrong(to, "no rank sends a message to itself");
    }
    Predicate<Object> wanted =
        message ->
            (answer.isEmpty() || type.saysYes(message) == answer.equals("yes"))
                && (dir == null || type.isAbout(message, dir));
    var channels = Vector.ofAll(from).crossProduct(receivers).toVector();
    return view -> channels.exists(it -> type.inFlight(view.state(), it._1, it._2).exists(wanted));
  }

  /// Parses an optional `from` or `to` clause, and returns the nodes that it names. Without the
  /// clause, returns all nodes that can send or receive this type of message.
  private List<Participant> ends(String word, SituationMessage type, boolean client) {
    if (!words.accept(word)) {
      return client ? names.clients() : names.allRanks();
    }
    SituationLexer.Word named = words.peek();
    List<Participant> nodes = names.nodes();
    if (nodes.getFirst().isClient() != client) {
      throw words.wrong(named, type.name() + " is only sent " + type.direction());
    }
    return nodes;
  }

  private static Predicate<PredicateInput> any(List<Participant> ranks, Predicate<Mds> claim) {
    return view -> ranks.stream().anyMatch(rank -> claim.test(rank.mds(view.state())));
  }
}
