package tern.ceph.model.predicate;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tern.ceph.codec.ModelIdentifiers;
import tern.ceph.trace.describe.Participant;
import tern.engine.text.OneLine;
import tern.kernel.Dir;

/// Parses the names of ranks, clients and directories in a [Situation], and checks that the model
/// has them.
final class SituationNames {
  private static final String ANY = "any";
  private static final Pattern RANK = Pattern.compile("[rR]\\d{1,4}");
  private static final Pattern NUMBER = Pattern.compile("\\d{1,4}");

  private final SituationLexer lexer;
  private final ModelIdentifiers names;
  private final List<Participant> ranks;
  private final List<Participant> clients;

  SituationNames(SituationLexer lexer, ModelIdentifiers names) {
    this.lexer = lexer;
    this.names = names;
    this.ranks = IntStream.range(0, names.ranks()).mapToObj(Participant::ofRank).toList();
    this.clients = names.clients().stream().map(Participant::ofClient).toList();
  }

  List<Participant> allRanks() {
    return ranks;
  }

  List<Participant> clients() {
    return clients;
  }

  /// Returns the part of a syntax error message that lists the valid ranks and clients, such as `a
  /// rank (r0, r1, any), `. The caller appends the other words that were expected.
  String expected() {
    return "a rank ("
        + names.allRanks()
        + ", any), "
        + (clients.isEmpty() ? "" : "a client (" + clientNames() + "), ");
  }

  /// Suggests the names of the ranks, and `any`, for auto-completing the next word of the
  /// predicate.
  void addRankCompletions() {
    lexer.addCompletions(ranks.stream().map(Participant::toString).toList());
    lexer.addCompletions(List.of(ANY));
  }

  /// Suggests the paths of the directories for auto-completing the next word of the predicate.
  void addDirCompletions() {
    lexer.addCompletions(names.dirs());
  }

  Dir dir() {
    addDirCompletions();
    SituationLexer.Word word = lexer.peek();
    if (!word.text().startsWith("/")) {
      throw lexer.expected("a directory: " + String.join(", ", names.dirs()));
    }
    if (!names.dirs().contains(word.text())) {
      throw lexer.errorAt(word, names.noDir(OneLine.name(word.text())));
    }
    return new Dir(lexer.take().text());
  }

  boolean isRank() {
    addRankCompletions();
    String text = lexer.peek().text();
    return text.equalsIgnoreCase(ANY) || RANK.matcher(text).matches();
  }

  boolean isAny() {
    return lexer.peek().text().equalsIgnoreCase(ANY);
  }

  /// Parses a rank. Returns all ranks for `any`.
  List<Participant> ranks() {
    if (!isRank()) {
      throw lexer.expected("a rank: " + names.allRanks() + ", any");
    }
    return lexer.accept(ANY) ? ranks : List.of(ranks.get(existingRank("r")));
  }

  boolean isClient() {
    return lexer.among(names.clients()).isPresent();
  }

  Participant client() {
    return Participant.ofClient(lexer.oneOf(names.clients(), "a client:"));
  }

  /// Parses the name of a rank or a client, and returns that participant. Returns all ranks for the
  /// word `any`.
  List<Participant> participants() {
    if (isClient()) {
      return List.of(client());
    }
    if (!isRank() && !clients.isEmpty()) {
      throw lexer.expected(
          "a rank or a client: %s, any, %s".formatted(names.allRanks(), clientNames()));
    }
    return ranks();
  }

  /// Parses a rank that is written as a plain number, such as `0` rather than `r0`.
  int number() {
    if (!NUMBER.matcher(lexer.peek().text()).matches()) {
      throw lexer.expected("a rank's number");
    }
    return existingRank("");
  }

  /// Consumes a word that names a rank, checks that the rank exists, and returns its number. The
  /// number follows `prefix` in the word.
  private int existingRank(String prefix) {
    SituationLexer.Word word = lexer.peek();
    int rank = Integer.parseInt(word.text().substring(prefix.length()));
    if (rank >= names.ranks()) {
      throw lexer.errorAt(word, names.noRank(word.text()));
    }
    lexer.take();
    return rank;
  }

  private String clientNames() {
    return String.join(", ", names.clients());
  }
}
