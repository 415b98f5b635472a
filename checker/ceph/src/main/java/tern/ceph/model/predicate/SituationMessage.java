package tern.ceph.model.predicate;

import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;
import io.vavr.collection.Vector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tern.ceph.codec.JavaType;
import tern.ceph.codec.KernelReflection;
import tern.ceph.codec.KernelReflection.Component;
import tern.ceph.trace.describe.Participant;
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Network;
import tern.kernel.session.Call;

/// A message type, as the predicates of `tern find` can refer to it. Everything here is derived
/// from the kernel's record type, so this class needs no change for a new message.
///
/// @param name the name of the type
/// @param fromClient whether the sender is a client rather than a rank
/// @param toClient whether the receiver is a client rather than a rank
/// @param answer the field that the clause `saying yes` tests; null if there is none
/// @param subjects the fields that the clause `about DIR` tests; empty if the message names no
///   directory
public record SituationMessage(
    String name,
    boolean fromClient,
    boolean toClient,
    @Nullable Component answer,
    List<Component> subjects) {
  private static final Set<String> ANSWERS = Set.of("success", "pinned");

  /// The message fields that a predicate's clause `about DIR` tests, if the message has a field
  /// named `dir`. The other directories in such a message, such as the roots of nested subtrees,
  /// are ignored because they only describe the subtree.
  private static final Set<String> SUBJECTS = Set.of("dir", "want", "wants", "pinned");

  private static final Map<String, SituationMessage> ALL = all();

  private static Map<String, SituationMessage> all() {
    Map<String, SituationMessage> all = new LinkedHashMap<>();
    Stream.of(Message.class, Call.class)
        .flatMap(type -> KernelReflection.alternatives(type).stream())
        .map(SituationMessage::of)
        .forEach(type -> all.put(type.name(), type));
    return all;
  }

  private static SituationMessage of(Class<?> type) {
    List<Component> fields = KernelReflection.parts(type).components();
    List<String> names = fields.stream().map(Component::name).toList();
    boolean fromClient = Call.FromClient.class.isAssignableFrom(type);
    return new SituationMessage(
        type.getSimpleName(),
        fromClient,
        Call.class.isAssignableFrom(type) && !fromClient,
        fields.stream().filter(field -> ANSWERS.contains(field.name())).findFirst().orElse(null),
        fields.stream()
            .filter(field -> isOfDirs(field.type()))
            .filter(field -> !names.contains("dir") || SUBJECTS.contains(field.name()))
            .toList());
  }

  /// Whether a type is a directory, a set of directories, or a map keyed by directory.
  private static boolean isOfDirs(JavaType type) {
    return type.raw() == Dir.class
        || (!type.arguments().isEmpty() && type.arguments().getFirst().raw() == Dir.class);
  }

  /// Returns the names of all message types.
  public static List<String> names() {
    return List.copyOf(ALL.keySet());
  }

  /// Returns the type with the given name, which must exist.
  static SituationMessage named(String name) {
    return Optional.ofNullable(ALL.get(name)).orElseThrow();
  }

  /// Whether the message travels between a rank and a client.
  boolean isOfClients() {
    return fromClient || toClient;
  }

  /// Describes who sends this type of message to whom, such as `from a client to a rank`.
  String direction() {
    return "from a " + kind(fromClient) + " to a " + kind(toClient);
  }

  private static String kind(boolean client) {
    return client ? "client" : "rank";
  }

  /// Returns the messages of this type that are in flight on the channel between two participants.
  Vector<?> inFlight(Cluster state, Participant from, Participant to) {
    Vector<?> channel;
    if (isOfClients()) {
      var client = (fromClient ? from : to).asClient();
      var line = Calls.line(state.calls(), client, (fromClient ? to : from).asRank());
      channel = fromClient ? line.up() : line.down();
    } else {
      channel = Network.channel(state.net(), from.asRank(), to.asRank());
    }
    return channel.filter(message -> message.getClass().getSimpleName().equals(name));
  }

  /// Whether a message is a positive reply. A reply to a request for auth pins is positive if it
  /// grants at least one pin.
  boolean saysYes(Object message) {
    var value = Objects.requireNonNull(answer).accessor().apply(message);
    return value instanceof TreeSet<?> pins ? !pins.isEmpty() : Boolean.TRUE.equals(value);
  }

  /// Whether a message concerns a directory, possibly among others.
  boolean isAbout(Object message, Dir dir) {
    return subjects.stream()
        .anyMatch(field ->
            switch (field.accessor().apply(message)) {
              case TreeSet<?> dirs -> dirs.exists(dir::equals);
              case TreeMap<?, ?> map -> map.keysIterator().exists(dir::equals);
              case Object one -> one.equals(dir);
              case null -> false;
            });
  }
}
