package tern.ceph.model.predicate;

import java.util.List;
import java.util.function.Predicate;
import tern.ceph.trace.describe.Participant;
import tern.kernel.Dir;

/// Parses the rest of a claim that begins with the word `message`, such as `message
/// MExportDirPrepAck saying no about /a from r1`.
record MessageClaim(SituationLexer lexer, SituationNames names) {
  Predicate<PredicateInput> parse() {
    SituationMessage type = type();
    Predicate<Object> wanted = saying(type).and(about(type));
    List<Participant> senders = ends("from", type, type.fromClient());
    SituationLexer.Word to = lexer.peek();
    List<Participant> receivers = ends("to", type, type.toClient());
    if (senders.size() == 1 && senders.equals(receivers) && names.allRanks().size() > 1) {
      throw lexer.errorAt(to, "no rank sends a message to itself");
    }
    return input ->
        senders.stream()
            .anyMatch(sender ->
                receivers.stream()
                    .anyMatch(
                        receiver -> type.inFlight(input.state(), sender, receiver).exists(wanted)));
  }

  private SituationMessage type() {
    SituationLexer.Word word = lexer.peek();
    SituationMessage type = SituationMessage.named(lexer.oneOf(Vocabulary.MESSAGES, "a message:"));
    if (type.isOfClients() && names.clients().isEmpty()) {
      throw lexer.errorAt(word, type.name() + " needs a client, and this model has none");
    }
    return type;
  }

  /// Parses an optional clause `saying yes` or `saying no`, and returns its test of a message.
  private Predicate<Object> saying(SituationMessage type) {
    SituationLexer.Word word = lexer.peek();
    if (!lexer.accept("saying")) {
      return _ -> true;
    }
    boolean yes = lexer.oneOf(List.of("yes", "no")).equals("yes");
    if (type.answer() == null) {
      throw lexer.errorAt(word, type.name() + " has no yes or no answer; remove \"saying\"");
    }
    return message -> type.saysYes(message) == yes;
  }

  /// Parses an optional clause `about DIR`, and returns its test of a message.
  private Predicate<Object> about(SituationMessage type) {
    SituationLexer.Word word = lexer.peek();
    if (!lexer.accept("about")) {
      return _ -> true;
    }
    Dir dir = names.dir();
    if (type.subjects().isEmpty()) {
      throw lexer.errorAt(word, type.name() + " names no directory; remove \"about\"");
    }
    return message -> type.isAbout(message, dir);
  }

  /// Parses an optional `from` or `to` clause, and returns the participants that it names. Without
  /// the clause, returns all participants that can send or receive this type of message.
  private List<Participant> ends(String word, SituationMessage type, boolean client) {
    if (!lexer.accept(word)) {
      return client ? names.clients() : names.allRanks();
    }
    SituationLexer.Word named = lexer.peek();
    List<Participant> participants = names.participants();
    if (participants.getFirst().isClient() != client) {
      throw lexer.errorAt(named, type.name() + " is only sent " + type.direction());
    }
    return participants;
  }
}
