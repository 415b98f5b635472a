package tern.words.situation;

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
import tern.kernel.Dir;
import tern.kernel.Message;
import tern.kernel.Rank;
import tern.kernel.cluster.Calls;
import tern.kernel.cluster.Cluster;
import tern.kernel.cluster.Network;
import tern.kernel.session.Call;
import tern.kernel.session.Client;
import tern.words.codec.Anatomy;
import tern.words.codec.Anatomy.Component;
import tern.words.codec.JavaType;
import tern.words.story.Node;

/// A type of message and what a predicate can say of it, which follows from the kernel's type.
///
/// @param name the type's name
/// @param fromClient whether a client sends it, else a rank
/// @param toClient whether a client gets it, else a rank
/// @param answer the field that says yes or no; null if there is none
/// @param subjects the fields with the directories that it is about; none if it is about none
public record SituationMessage(
    String name,
    boolean fromClient,
    boolean toClient,
    @Nullable Component answer,
    List<Component> subjects) {
  private static final Set<String> ANSWERS = Set.of("success", "pinned");

  /// Of a message about one directory, the fields with others that it is about, too. What else it
  /// names belongs to the tree: bounds, replicas, caps.
  private static final Set<String> MORE = Set.of("dir", "want", "wants", "pinned");

  private static final Map<String, SituationMessage> ALL = all();

  private static Map<String, SituationMessage> all() {
    Map<String, SituationMessage> all = new LinkedHashMap<>();
    Stream.of(Message.class, Call.class)
        .flatMap(type -> Anatomy.alternatives(type).stream())
        .map(SituationMessage::of)
        .forEach(type -> all.put(type.name(), type));
    return all;
  }

  private static SituationMessage of(Class<?> type) {
    List<Component> fields = Anatomy.parts(type).components();
    List<String> names = fields.stream().map(Component::name).toList();
    boolean fromClient = Call.FromClient.class.isAssignableFrom(type);
    return new SituationMessage(
        type.getSimpleName(),
        fromClient,
        Call.class.isAssignableFrom(type) && !fromClient,
        fields.stream().filter(field -> ANSWERS.contains(field.name())).findFirst().orElse(null),
        fields.stream()
            .filter(field -> isOfDirs(field.type()))
            .filter(field -> !names.contains("dir") || MORE.contains(field.name()))
            .toList());
  }

  /// Whether a field is a directory, a set of them, or a map from them.
  private static boolean isOfDirs(JavaType type) {
    return type.raw() == Dir.class
        || (!type.arguments().isEmpty() && type.arguments().getFirst().raw() == Dir.class);
  }

  /// The names of all types.
  public static List<String> names() {
    return List.copyOf(ALL.keySet());
  }

  /// The type with this name, which there is.
  static SituationMessage named(String name) {
    return Optional.ofNullable(ALL.get(name)).orElseThrow();
  }

  /// Whether it is on the connection of a client.
  boolean isOfClients() {
    return fromClient || toClient;
  }

  /// From whom to whom it goes.
  String way() {
    return "from a " + kind(fromClient) + " to a " + kind(toClient);
  }

  private static String kind(boolean client) {
    return client ? "client" : "rank";
  }

  /// Returns the messages of this type that are in flight on the channel between two nodes.
  Vector<?> inFlight(Cluster state, Node from, Node to) {
    Vector<?> channel;
    if (isOfClients()) {
      var client = new Client(from.client() + to.client());
      var line = Calls.line(state.calls(), client, new Rank((fromClient ? to : from).rank()));
      channel = fromClient ? line.up() : line.down();
    } else {
      channel = Network.channel(state.net(), new Rank(from.rank()), new Rank(to.rank()));
    }
    return channel.filter(message -> message.getClass().getSimpleName().equals(name));
  }

  /// Whether a message says yes. The answer to a request for pins says yes if it grants any.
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
