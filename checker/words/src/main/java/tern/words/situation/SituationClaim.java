package tern.words.situation;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tern.checker.value.Value;
import tern.harness.OneLine;
import tern.words.story.Claims;
import tern.words.story.Node;
import tern.words.story.Story;

/// Reads a single claim of the language of [Situation].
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

  /// The same as `aborted`.
  private static final String DIED = "died";

  private final SituationWords words;
  private final SituationNames names;
  private final Vocabulary vocabulary;

  SituationClaim(SituationWords words, Vocabulary vocabulary) {
    this.words = words;
    this.names = new SituationNames(words, vocabulary.names());
    this.vocabulary = vocabulary;
  }

  Predicate<View> parse() {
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
      // Of any rank or client it can be said that it has aborted.
      List<Node> more = names.isAny() ? names.clients() : List.of();
      return ofRank(names.ranks(), more);
    }
    if (names.isClient()) {
      return ofClient(names.client());
    }
    if (first.endsWith("Prop")) {
      throw words.wrong(
          words.peek(),
          OneLine.name(first) + " is about steps, not states: tern explore shows where it fails");
    }
    throw words.expected(
        names.expected() + "a directory, message or a property",
        words.suggestion(vocabulary.properties()));
  }

  private Predicate<View> ofClient(Node client) {
    if (words.accept(DIED) || words.oneOf(List.of("is", "aborted"), "").equals("aborted")) {
      return aborted(List.of(client));
    }
    words.expect("gone");
    return view -> Claims.isGone(Story.client(view.state(), client));
  }

  private Predicate<View> property(String name) {
    Predicate<View> holds = view -> view.holds(name);
    return words.oneOf(List.of("fails", "holds"), name + " to be followed by").equals("fails")
        ? holds.negate()
        : holds;
  }

  private Predicate<View> ofRank(List<Node> ranks, List<Node> more) {
    String verb = words.accept(DIED) ? DIED : words.oneOf(VERBS, "");
    return switch (verb) {
      case "not" -> migration(ranks, words.oneOf(List.of("exporting", "importing"), "")).negate();
      case "exporting", "importing" -> migration(ranks, verb);
      case "sees" -> sees(ranks);
      case "aborted", DIED -> aborted(Stream.concat(ranks.stream(), more.stream()).toList());
      case "is" -> {
        String state = words.oneOf(Vocabulary.RANK_STATES, "");
        yield any(ranks, (rank, mds) -> Claims.isInState(mds, rank, state));
      }
      case "holds" -> {
        String dir = names.dir();
        yield any(ranks, (_, mds) -> Claims.dirfrag(mds, dir).isPresent());
      }
      case "owns" -> {
        String dir = names.dir();
        yield any(ranks, (_, mds) -> Claims.owns(mds, dir));
      }
      case "works" -> {
        words.expect("in");
        String dir = names.dir();
        yield any(ranks, (_, mds) -> Claims.works(mds, dir));
      }
      case "doubts" -> {
        String dir = names.dir();
        yield any(ranks, (_, mds) -> Claims.doubts(mds, dir));
      }
      default -> throw new IllegalStateException(verb);
    };
  }

  private Predicate<View> migration(List<Node> ranks, String verb) {
    boolean export = verb.equals("exporting");
    String dir = names.dir();
    List<Node> peers = words.accept(export ? "to" : "from") ? names.ranks() : List.of();
    String phase =
        words.accept("is")
            ? words.oneOf(
                export ? Vocabulary.EXPORT_PHASES : Vocabulary.IMPORT_PHASES,
                "a phase of an " + (export ? "export" : "import") + ":")
            : "";
    return any(
        ranks, (_, mds) -> Claims.migrates(mds, export ? "exports" : "imports", dir, peers, phase));
  }

  private Predicate<View> sees(List<Node> ranks) {
    String dir = names.dir();
    words.expect("as");
    String auth;
    if (words.accept("inherited")) {
      auth = Claims.INHERITED;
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
    return any(ranks, (_, mds) -> Claims.sees(mds, dir, auth));
  }

  private Predicate<View> aborted(List<Node> nodes) {
    if (!words.accept("on") && !words.accept("of")) {
      return aborted(nodes, assertion -> !assertion.isEmpty());
    }
    SituationWords.Word name = words.peek();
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
                    "no assertion is called "
                        + OneLine.name(name.text())
                        + words.suggestion(vocabulary.assertions())));
    words.take();
    return aborted(nodes, assertion::equals);
  }

  private static Predicate<View> aborted(List<Node> nodes, Predicate<String> assertion) {
    return view ->
        nodes.stream().anyMatch(node -> assertion.test(Claims.assertion(view.state(), node)));
  }

  private Predicate<View> freeze(String dir) {
    words.expect("is");
    boolean frozen = words.oneOf(List.of("frozen", "freezing"), "").equals("frozen");
    words.expect("at");
    return any(names.ranks(), (_, mds) -> Claims.freezes(mds, dir, frozen));
  }

  private Predicate<View> message() {
    SituationWords.Word first = words.peek();
    SituationMessage type = SituationMessage.named(words.oneOf(Vocabulary.MESSAGES, "a message:"));
    if (type.isOfClients() && names.clients().isEmpty()) {
      throw words.wrong(first, "no client in this model, so no " + type.name() + " either");
    }
    SituationWords.Word saying = words.peek();
    String answer = words.accept("saying") ? words.oneOf(List.of("yes", "no"), "") : "";
    if (!answer.isEmpty() && !type.answers()) {
      throw words.wrong(saying, type.name() + " says neither yes nor no");
    }
    SituationWords.Word about = words.peek();
    String dir = words.accept("about") ? names.dir() : "";
    if (!dir.isEmpty() && type.subjects().isEmpty()) {
      throw words.wrong(about, type.name() + " is about no directory");
    }
    List<Node> from = ends("from", type, type.fromClient());
    SituationWords.Word to = words.peek();
    List<Node> receivers = ends("to", type, type.toClient());
    if (from.size() == 1 && from.equals(receivers) && names.allRanks().size() > 1) {
      throw words.wrong(to, "no rank sends a message to itself");
    }
    return view ->
        type.underWay(view.state(), from, receivers)
            .filter(message -> answer.isEmpty() || type.says(message, answer.equals("yes")))
            .anyMatch(message -> dir.isEmpty() || type.isAbout(message, dir));
  }

  /// Who sends or gets a message of a type: those that are named, which must be of the right kind,
  /// or whoever can.
  private List<Node> ends(String word, SituationMessage type, boolean client) {
    if (!words.accept(word)) {
      return client ? names.clients() : names.allRanks();
    }
    SituationWords.Word named = words.peek();
    List<Node> nodes = names.nodes();
    if (nodes.getFirst().isClient() != client) {
      throw words.wrong(named, type.name() + " goes " + type.way());
    }
    return nodes;
  }

  private static Predicate<View> any(List<Node> ranks, BiPredicate<Node, Value> claim) {
    return view ->
        ranks.stream().anyMatch(rank -> claim.test(rank, Story.rank(view.state(), rank)));
  }
}
