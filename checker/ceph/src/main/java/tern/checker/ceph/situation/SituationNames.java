package tern.checker.ceph.situation;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tern.checker.ceph.codec.ModelIdentifiers;
import tern.checker.ceph.describe.Participant;
import tern.harness.OneLine;
import tern.kernel.Dir;

/// Parses the names of ranks, clients and directories in a [Situation], and checks that the model
/// has them.
final class SituationNames {
  private static final String ANY = "any";
  private static final Pattern RANK = Pattern.compile("[rR]\\d{1,4}");
  private static final Pattern NUMBER = Pattern.compile("\\d{1,4}");

  private final SituationLexer words;
  private final ModelIdentifiers names;
  private final List<Participant> ranks;
  private final List<Participant> clients;

  SituationNames(SituationLexer words, ModelIdentifiers names) {
    this.words = words;
    this.names = names;
    this.ranks = IntStream.range(0, names.ranks()).mapToObj(Participant::new).toList();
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
  void offerRanks() {
    words.offer(ranks.stream().map(Participant::toString).toList());
    words.offer(List.of(ANY));
  }

  /// Suggests the paths of the directories for auto-completing the next word of the predicate.
  void offerDirs() {
    words.offer(names.dirs());
  }

  Dir dir() {
    offerDirs();
    SituationLexer.Word word = words.peek();
    if (!word.text().startsWith("/")) {
      throw words.expected("a directory: " + String.join(", ", names.dirs()));
    }
    if (!names.dirs().contains(word.text())) {
      throw words.wrong(word, names.noDir(OneLine.name(word.text())));
    }
    return new Dir(words.take().text());
  }

  boolean isRank() {
    offerRanks();
    String text = words.peek().text();
    return text.equalsIgnoreCase(ANY) || RANK.matcher(text).matches();
  }

  boolean isAny() {
    return words.peek().text().equalsIgnoreCase(ANY);
  }

  /// Parses a rank. Returns all ranks for `any`.
  List<Participant> ranks() {
    if (!isRank()) {
      throw words.expected("a rank: " + names.allRanks() + ", any");
    }
    return words.accept(ANY) ? ranks : List.of(ranks.get(existing(1)));
  }

  boolean isClient() {
    return words.among(names.clients()).isPresent();
  }

  Participant client() {
    return Participant.ofClient(words.oneOf(names.clients(), "a client:"));
  }

  /// Parses the name of a rank or a client, and returns that node. Returns all ranks for the word
  /// `any`.
  List<Participant> nodes() {
    if (isClient()) {
      return List.of(client());
    }
    if (!isRank() && !clients.isEmpty()) {
      throw words.expected(
          "a rank or a client: %s, any, %s".formatted(names.allRanks(), clientNames()));
    }
    return ranks();
  }

  /// Parses a rank that is written as a plain number, such as `0` rather than `r0`.
  int number() {
    if (!NUMBER.matcher(words.peek().text()).matches()) {
      throw words.expected("a rank's number");
    }
    return existing(0);
  }

  /// Consumes a word that names a rank, checks that the rank exists, and returns its number.
  /// `digits` is the index in the word at which the number begins.
  private int existing(int digits) {
    SituationLexer.Word word = words.peek();
    int rank = Integer.parseInt(word.text().substring(digits));
    if (rank >= names.ranks()) {
      throw words.wrong(word, names.noRank(word.text()));
    }
    words.take();
    return rank;
  }

  private String clientNames() {
    return String.join(", ", names.clients());
  }
}
